/**
 * Cluster-wide state: the feature level, settings, retired processes and the progress of erasures.
 */
package grapevine.ordering.cluster;

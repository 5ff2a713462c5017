/** Operations on the cluster itself: the feature level, and processes that were shut out. */
package grapevine.ordering.cluster;

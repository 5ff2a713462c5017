/**
 * Connects the front end to the cluster: the event loop that runs the gossip protocol, and the
 * connections to the replica managers.
 */
package grapevine.frontend.cluster;

/** Addresses on the network, and which of them the cluster may call for its users. */
package grapevine.common.net;

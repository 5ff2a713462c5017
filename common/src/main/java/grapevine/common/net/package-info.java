/** IP addresses, and the rules for which user-supplied URLs the cluster may call. */
package grapevine.common.net;

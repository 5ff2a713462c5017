/**
 * The network interface of a replica manager: its HTTP paths, the messages on its links, its
 * status.
 */
package grapevine.replica.endpoint;

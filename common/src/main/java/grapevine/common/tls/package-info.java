/**
 * Encrypted connections between the processes of a cluster. Each process has a certificate with its
 * role and name, signed by an authority whose key is derived from the cluster key.
 */
package grapevine.common.tls;

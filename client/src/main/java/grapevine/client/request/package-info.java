/** Sends requests to front ends, through the public library {@code grapevine-api}. */
package grapevine.client.request;

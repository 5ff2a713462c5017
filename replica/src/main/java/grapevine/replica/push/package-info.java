/** Sends push messages to browsers, through their push services (RFC 8030). */
package grapevine.replica.push;

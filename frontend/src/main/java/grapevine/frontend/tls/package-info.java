/** Loads the TLS certificate of the public API from files in the common formats. */
package grapevine.frontend.tls;

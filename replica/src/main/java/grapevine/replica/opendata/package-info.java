/**
 * Decides when open data about restaurants and postcodes is fetched, and turns the responses into
 * updates. {@link grapevine.replica.provider} has the HTTP clients.
 */
package grapevine.replica.opendata;

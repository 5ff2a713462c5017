/**
 * The answers of the API as records, and the only code that reads or writes JSON. A record has only
 * the fields that the client shows.
 */
package grapevine.client.json;

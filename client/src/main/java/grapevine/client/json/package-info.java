/**
 * The API's responses as records, and the only code in the client that reads or writes JSON. A
 * record has only the fields that the client shows.
 *
 * <p>The client does not use the library's own types, such as {@code grapevine.api.Order}, because
 * they expose fewer fields and do not sanitize text for a terminal.
 */
package grapevine.client.json;

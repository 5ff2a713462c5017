/** Formats API responses for a terminal. */
package grapevine.client.text;

/** Formats answers for a terminal. */
package grapevine.client.text;

/**
 * Parses what people type: notes, names, postcodes, opening hours and searches. It depends on no
 * other package, so the API, the terminal client and the state can all use it.
 */
package grapevine.ordering.text;

/**
 * Describes what event streams can watch, and the query that reads many watched things from one
 * state.
 */
package grapevine.ordering.watch;

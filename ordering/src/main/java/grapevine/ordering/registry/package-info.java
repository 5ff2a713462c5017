/**
 * Lists the operations, queries and outbox triggers of all features. No other package of this
 * module imports it.
 */
package grapevine.ordering.registry;

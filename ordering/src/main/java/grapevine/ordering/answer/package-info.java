/**
 * What the readers of all features share. {@link grapevine.ordering.answer.QueryEngine} is the
 * entry point for a query.
 */
package grapevine.ordering.answer;

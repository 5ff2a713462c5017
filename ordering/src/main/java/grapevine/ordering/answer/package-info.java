/**
 * Routes each query to the feature that answers it. {@link grapevine.ordering.answer.QueryEngine}
 * is the entry point.
 */
package grapevine.ordering.answer;

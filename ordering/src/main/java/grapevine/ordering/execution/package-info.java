/**
 * Applies the operations of all features to the replicated state. {@link
 * grapevine.ordering.execution.OrderingState} is the entry point.
 */
package grapevine.ordering.execution;

/**
 * Stores the replicated state as rows, and knows no feature. {@link
 * grapevine.ordering.state.CommittedState} reads the rows of one commit.
 */
package grapevine.ordering.state;

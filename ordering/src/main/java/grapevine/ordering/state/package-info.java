/**
 * The replicated state, as rows. {@link grapevine.ordering.state.OrderingState} executes
 * operations, {@link grapevine.ordering.state.IndexEntry} derives the index entries of their rows,
 * and {@link grapevine.ordering.state.CommittedState} reads the rows of one commit.
 */
package grapevine.ordering.state;

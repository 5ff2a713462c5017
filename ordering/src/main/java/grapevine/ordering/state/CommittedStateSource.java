package grapevine.ordering.state;

/** Gives access to the newest committed state. Not thread-safe. */
public interface CommittedStateSource extends AutoCloseable {
  <T> T newest(Reading<T> reading);

  /** A function that reads from a committed state. It may be retried with a newer state. */
  interface Reading<T> {
    T of(CommittedState state) throws CommittedState.Outdated;
  }

  @Override
  void close();
}

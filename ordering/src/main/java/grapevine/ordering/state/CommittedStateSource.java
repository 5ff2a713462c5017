package grapevine.ordering.state;


/** Gives access to the newest committed state. Used by one thread. */
public interface CommittedStateSource extends AutoCloseable {
  <T> T newest(Reading<T> reading);

  /** Can be called again with a newer state. */
  interface Reading<T> {
    T of(CommittedState state) throws CommittedState.Outdated;
  }

  @Override
  void close();
}

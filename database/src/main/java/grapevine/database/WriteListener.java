package grapevine.database;

/**
 * Is notified of each write of a {@link ReplicaDatabase}. The listener runs on the writer's thread,
 * so it must not block or throw.
 */
public interface WriteListener {
  WriteListener NONE =
      new WriteListener() {
        @Override
        public void committed(long tookNanos, int records) {}

        @Override
        public void tablesWritten(long tookNanos, int rows) {}

        @Override
        public void repaired(int operations, boolean isLogRewritten) {}
      };

  /**
   * Everything since the last commit is on the disk.
   *
   * @param records the number of records appended to the log
   */
  void committed(long tookNanos, int records);

  /** The tables of the value were written, in the commit that is reported next. */
  void tablesWritten(long tookNanos, int rows);

  /** The repairs in the commit that is reported next. Usually there are none. */
  void repaired(int operations, boolean isLogRewritten);
}

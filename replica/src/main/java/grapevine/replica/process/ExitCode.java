package grapevine.replica.process;

/**
 * The exit codes of the replica manager process, for scripts and operators. The numbers are
 * documented and never change their meaning.
 */
public enum ExitCode {
  STOPPED(0),
  /** The port is taken, the key file cannot be read, or a defect broke an invariant. */
  FAILED(1),
  WRONG_ARGUMENTS(2),
  /** The disk is not the one that the peers know under this name (R16). */
  WRONG_DISK(3),
  /** A sync failed, so only a restart can tell what the disk holds. */
  STORAGE_FAILED(4),
  /** The database is damaged, of another replica manager, or of a newer version. */
  DATABASE_REFUSED(5),
  /** The database is damaged, and no peer's snapshot could replace it. */
  DATABASE_DAMAGED(6),
  /** The next start fetches a peer's snapshot (R13). */
  SNAPSHOT_NEEDED(7),
  /** The other members have retired it; after the next start it returns as a new member (R17). */
  RETIRED(8),
  /** It could not join a cluster: refused, or no answer in time. The next start tries again. */
  NOT_JOINED(9),
  /**
   * Its votes or acknowledgements in the forced log cannot be read: it must be retired, and returns
   * as a new member (R17).
   */
  FORCED_LOG_DAMAGED(10),
  /** Killed on request, where --chaos allows it. Shells report the same code after kill -9. */
  KILLED(137);

  private final int number;

  ExitCode(int number) {
    this.number = number;
  }

  public int number() {
    return number;
  }
}

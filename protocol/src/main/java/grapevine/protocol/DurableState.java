package grapevine.protocol;

import java.util.List;

/**
 * What a replica manager finds on its disk when it starts, in addition to the value and the
 * executed operations: what {@link Effect.Save} wrote, and the log. A new database starts from
 * {@link #empty}.
 *
 * @param members the agreed members, including retired ones; a founding member appears only after
 *     this member has heard from it (R16)
 * @param replica timestamps and counters
 * @param log all records that are not discarded, by origin and number
 */
public record DurableState(
    MemberId me, List<Member> members, Timestamps replica, List<LogRecord> log) {
  public DurableState {
    members = List.copyOf(members);
    log = List.copyOf(log);
  }

  public static DurableState empty(MemberId me) {
    return new DurableState(me, List.of(), Timestamps.ZERO, List.of());
  }

  /**
   * The timestamps and counters, saved in the same transaction as the records that changed them.
   *
   * @param value the value timestamp: what is executed (R2)
   * @param floor the newest discarded record of each origin
   * @param settled what every member has executed; it advances when this member has executed
   *     everything that the others had logged by then
   * @param released the newest own record that may be shown (R6a)
   * @param confirmed the newest own record that another member holds: everything shown up to here
   *     is on two disks
   * @param lamport the highest lamport executed
   * @param forcedIndex the index in the forced log up to which everything is executed; what the log
   *     delivers again up to here is ignored. Not the same as F, which counts commands only (R20)
   */
  public record Timestamps(
      VectorTimestamp value,
      VectorTimestamp floor,
      VectorTimestamp settled,
      long released,
      long confirmed,
      long lamport,
      long forcedIndex) {
    public static final Timestamps ZERO =
        new Timestamps(VectorTimestamp.ZERO, VectorTimestamp.ZERO, VectorTimestamp.ZERO, 0, 0, 0);

    /** Without any forced command. */
    public Timestamps(
        VectorTimestamp value,
        VectorTimestamp floor,
        VectorTimestamp settled,
        long released,
        long confirmed,
        long lamport) {
      this(value, floor, settled, released, confirmed, lamport, 0);
    }
  }
}

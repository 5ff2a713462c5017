package grapevine.replica.loop;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.protocol.Dot;
import grapevine.protocol.Gossip;
import grapevine.protocol.GossipRecord;
import grapevine.protocol.HeldCall;
import grapevine.protocol.LogRecord;
import grapevine.protocol.ReplicaCall;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Remembers the newest messages and records, which the live view draws as a space-time diagram. The
 * diagram leaves out gossip messages that carry no records. The event loop records steps only while
 * the live view is open; {@link #page} can be called on any thread.
 */
public final class DiagramStepRecorder {
  static final int STEPS_MAX = 128;

  /** The records that are shown of a message; under load there can be a hundred. */
  static final int RECORDS_MAX = 8;

  private final LongSupplier nowMicros;
  private final ArrayDeque<Step> newest = new ArrayDeque<>();
  // Used only by the event loop.
  private List<Entry> awaited = List.of();
  private long last;

  /**
   * @param nowMicros microseconds since 1970
   */
  DiagramStepRecorder(LongSupplier nowMicros) {
    this.nowMicros = nowMicros;
  }

  /** What happened. */
  public enum Kind {
    /** A call arrived from a front end. */
    CALLED,
    /** A call of a front end was answered. */
    ANSWERED,
    /** Gossip left for a peer. */
    SENT,
    /** Gossip arrived from a peer. */
    HEARD,
    /** A record is on the disk. */
    LOGGED,
    /** An update is part of the state. */
    APPLIED,
    /** Calls wait for these records from now on; without records, none waits any more. */
    WAITING
  }

  /**
   * @param number grows by one with each step, and begins again with the process
   * @param with the front end or peer; null if there is none
   * @param message the number of the call or of the gossip message; both ends use the same
   * @param update the call id of the update that a call asks for; else null
   * @param timestamp the replica timestamp in a gossip message; else null
   */
  public record Step(
      long number,
      long atMicros,
      Kind kind,
      @JsonInclude(JsonInclude.Include.NON_NULL) String with,
      @JsonInclude(JsonInclude.Include.NON_NULL) String message,
      @JsonInclude(JsonInclude.Include.NON_NULL) String update,
      @JsonInclude(JsonInclude.Include.NON_NULL) Map<String, Long> timestamp,
      List<Entry> records) {}

  /**
   * A record.
   *
   * @param origin F stands for the forced sequence
   * @param update its call id; null if it is not known here
   */
  public record Entry(
      String origin, long number, @JsonInclude(JsonInclude.Include.NON_NULL) String update) {}

  /** The answer to {@code GET /internal/steps}. */
  public record Page(String name, List<Step> steps) {}

  /** The steps that are remembered, the oldest first. */
  public synchronized Page page(String name) {
    return new Page(name, List.copyOf(newest));
  }

  void called(String frontEnd, ReplicaCall call) {
    String update =
        call instanceof ReplicaCall.UpdateCall causal
            ? causal.update().callId().toString()
            : call instanceof ReplicaCall.ForcedCall forced
                ? forced.update().callId().toString()
                : null;
    add(Kind.CALLED, frontEnd, Long.toString(call.call()), update, List.of());
  }

  void answered(String frontEnd, long call) {
    add(Kind.ANSWERED, frontEnd, Long.toString(call), null, List.of());
  }

  void sent(String peer, Gossip gossip) {
    passed(Kind.SENT, peer, gossip);
  }

  void heard(Gossip gossip) {
    passed(Kind.HEARD, gossip.sender().name(), gossip);
  }

  private void passed(Kind kind, String peer, Gossip gossip) {
    if (!gossip.records().isEmpty()) {
      String message = gossip.kind() + " " + gossip.sequence();
      List<Entry> records =
          gossip.records().stream().limit(RECORDS_MAX).map(DiagramStepRecorder::entry).toList();
      Map<String, Long> timestamp = new TreeMap<>();
      gossip.replicaTimestamp().asMap().forEach((origin, n) -> timestamp.put(origin.name(), n));
      add(kind, peer, message, null, timestamp, records);
    }
  }

  void logged(LogRecord record) {
    add(Kind.LOGGED, null, null, null, List.of(entry(record)));
  }

  void applied(LogRecord record) {
    add(Kind.APPLIED, null, null, null, List.of(entry(record)));
  }

  /** Notes what the held calls wait for, if that has changed. */
  void waiting(List<HeldCall> held) {
    List<Entry> now =
        held.stream()
            .flatMap(call -> call.awaited().stream())
            .map(each -> new Entry(each.origin().component(), each.wanted(), null))
            .distinct()
            .limit(RECORDS_MAX)
            .toList();
    if (!now.equals(awaited)) {
      awaited = now;
      add(Kind.WAITING, null, null, null, now);
    }
  }

  private static Entry entry(GossipRecord record) {
    Dot dot = record.dot();
    return new Entry(dot.origin().component(), dot.n(), record.callId().toString());
  }

  private void add(Kind kind, String with, String message, String update, List<Entry> records) {
    add(kind, with, message, update, null, records);
  }

  private synchronized void add(
      Kind kind,
      String with,
      String message,
      String update,
      Map<String, Long> timestamp,
      List<Entry> records) {
    if (newest.size() == STEPS_MAX) {
      newest.removeFirst();
    }
    newest.addLast(
        new Step(++last, nowMicros.getAsLong(), kind, with, message, update, timestamp, records));
  }
}

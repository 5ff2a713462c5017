package grapevine.faults;

import grapevine.simulator.history.HistoryEvent;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;

/**
 * Collects the consistency violations found in a run, and counts the successful operations. All
 * client sessions of the run share one instance.
 */
final class Findings {
  static final int LISTED_MAX = 50;

  /** Acknowledged writes that must never be lost. */
  final LongAdder acknowledged = new LongAdder();

  /** Writes acknowledged on one disk only, which may be missing. */
  final LongAdder onOneDisk = new LongAdder();

  /** Writes whose outcome was still unknown after all retries. */
  final LongAdder unknown = new LongAdder();

  final LongAdder reads = new LongAdder();
  final LongAdder handedOver = new LongAdder();
  final LongAdder violationCount = new LongAdder();
  final Set<String> lost = new ConcurrentSkipListSet<>();
  final Set<String> missing = new ConcurrentSkipListSet<>();
  final Set<String> duplicated = new ConcurrentSkipListSet<>();

  /** The first violations. */
  final BlockingQueue<String> violations = new ArrayBlockingQueue<>(LISTED_MAX);

  /** Gets every event that a customer's checker gets, with the customer's name. */
  final BiConsumer<String, HistoryEvent> onEvent;

  private final boolean doDisksFail;

  /**
   * @param doDisksFail whether a write that was acknowledged on one disk only may be missing
   */
  Findings(boolean doDisksFail, BiConsumer<String, HistoryEvent> onEvent) {
    this.onEvent = onEvent;
    this.doDisksFail = doDisksFail;
  }

  /** Whether a write that was acknowledged on this many disks must never be lost. */
  boolean isPromised(int durability) {
    return durability > 1 || !doDisksFail;
  }

  String lastLine() {
    return "%s acknowledged, %s lost, %s duplicated"
        .formatted(acknowledged.sum(), lost.size(), duplicated.size());
  }

  void violation(String what) {
    violationCount.increment();
    violations.offer(what);
  }
}

package grapevine.benchmark.compare;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The time in which one system ran with this number of machines. It includes its beginning but not
 * its end, both in milliseconds since 1970.
 */
@NullMarked
record FailoverPhase(String system, int machines, long beganMillis, long endedMillis) {
  static final String WORD = "phase";
  static final int ALL_MACHINES = 3;

  /**
   * What the customers noticed in a phase.
   *
   * @param longestGapSeconds the longest time without a confirmed order
   * @param gapLastedToTheEnd whether that gap was still going on when the phase ended
   * @param refused orders that the client gave up, although the system may have stored them
   * @param lost confirmed orders that the last machine does not have
   * @param medianMillis how long a confirmed order took; null if there was none
   */
  record Result(
      String system,
      int machines,
      double seconds,
      double longestGapSeconds,
      boolean gapLastedToTheEnd,
      long confirmed,
      long confirmedWithOneCopy,
      long refused,
      long lost,
      @Nullable Double medianMillis) {

    /** A system that fails with all its machines shows nothing about losing one. */
    boolean failsWithAllMachines() {
      return machines == ALL_MACHINES && (refused > 0 || confirmed == 0);
    }
  }

  static FailoverPhase parse(String line) {
    String[] fields = line.split(" ", -1);
    return new FailoverPhase(
        fields[1],
        Integer.parseInt(fields[2]),
        Long.parseLong(fields[3]),
        Long.parseLong(fields[4]));
  }

  /** The orders may be of any system and time. The ids are those that this system is missing. */
  Result result(List<OrderOutcome> orders, Set<String> missingIds) {
    List<OrderOutcome> own = orders.stream().filter(this::includes).toList();
    List<OrderOutcome> confirmed = own.stream().filter(OrderOutcome::isConfirmed).toList();
    long lastMillis = beganMillis;
    long longestGapMillis = 0;
    for (long millis : confirmed.stream().map(OrderOutcome::endedMillis).sorted().toList()) {
      if (millis < endedMillis) {
        longestGapMillis = Math.max(longestGapMillis, millis - lastMillis);
        lastMillis = millis;
      }
    }
    long lastGapMillis = endedMillis - lastMillis;
    List<Double> waitsMillis =
        confirmed.stream()
            .map(order -> (double) (order.endedMillis() - order.sentMillis()))
            .toList();
    return new Result(
        system,
        machines,
        (endedMillis - beganMillis) / 1e3,
        Math.max(longestGapMillis, lastGapMillis) / 1e3,
        lastGapMillis > longestGapMillis,
        confirmed.size(),
        confirmed.stream().filter(order -> order.copies() == 1).count(),
        own.size() - confirmed.size(),
        confirmed.stream().map(OrderOutcome::id).distinct().filter(missingIds::contains).count(),
        waitsMillis.isEmpty() ? null : MedianAndRange.of(waitsMillis).median());
  }

  /**
   * An order counts in the phase in which it ends, so that a kill is blamed for the orders that it
   * interrupts. Those that are still waiting at the end of the last phase count in that one.
   */
  private boolean includes(OrderOutcome order) {
    long decidingMillis = machines == 1 ? order.sentMillis() : order.endedMillis();
    return order.system().equals(system)
        && order.endedMillis() >= beganMillis
        && decidingMillis < endedMillis;
  }
}

package grapevine.benchmark.evening;

import grapevine.benchmark.load.LatencyHistogram;
import java.util.Map;
import java.util.TreeMap;

/** Counts the outcomes and records the latencies of the orders in one load step. */
final class StepStatistics {
  static final int KITCHEN_MILLIS_MAX = 1_000;
  static final int PAGE_MILLIS_MAX = 2_000;

  final LatencyHistogram calls = new LatencyHistogram();
  final LatencyHistogram kitchens = new LatencyHistogram();
  final LatencyHistogram couriers = new LatencyHistogram();
  final LatencyHistogram customers = new LatencyHistogram();
  final LatencyHistogram pages = new LatencyHistogram();
  final LatencyHistogram webhooks = new LatencyHistogram();
  final LatencyHistogram late = new LatencyHistogram();
  final Map<String, Integer> failures = new TreeMap<>();
  final Map<String, Integer> refusals = new TreeMap<>();
  int orders;
  int online;
  int webhooksDue;
  int webhooksAwaited;
  int done;
  int running;
  int confirmed;

  /** Confirmed orders that their kitchen has seen in time, and whose payment page was in time. */
  int servedInTime;

  double deliveredPerSecond;
  long streamsOpen;
  long switchesPerOrder;

  void failed(String why) {
    failures.merge(why, 1, Integer::sum);
  }

  void refused(String why) {
    refusals.merge(why, 1, Integer::sum);
  }

  /**
   * The share of orders that were delivered, of calls under 0.5 s and of orders seen within 1 s.
   * With payments, also of payment pages within 2 s and of webhooks within 5 s.
   */
  boolean holds() {
    return orders > 0
        && isNearlyAll(done, orders)
        && isNearlyAll(calls.countUnder(500), calls.count())
        && isNearlyAll(kitchens.countUnder(KITCHEN_MILLIS_MAX), orders)
        && isNearlyAll(pages.countUnder(PAGE_MILLIS_MAX), online)
        && isNearlyAll(webhooks.countUnder(5000), webhooksDue);
  }

  private static boolean isNearlyAll(long count, long all) {
    return 100 * count >= 99 * all;
  }
}

package grapevine.benchmark.evening;

import java.util.Map;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/** Counts what happens to the orders of one step. */
final class Tally {
  final Histogram calls = new Histogram(3);
  final Histogram kitchens = new Histogram(3);
  final Histogram couriers = new Histogram(3);
  final Histogram customers = new Histogram(3);
  final Histogram pages = new Histogram(3);
  final Histogram webhooks = new Histogram(3);
  final Histogram late = new Histogram(3);
  final Map<String, Integer> failures = new TreeMap<>();
  final Map<String, Integer> refusals = new TreeMap<>();
  int orders;
  int online;
  int webhooksDue;
  int webhooksAwaited;
  int done;
  int running;
  long streamsOpen;

  static void since(long nanos, Histogram micros) {
    micros.recordValue(Math.max(0, System.nanoTime() - nanos) / 1000);
  }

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
        && isNearlyAll(under(500, calls), calls.getTotalCount())
        && isNearlyAll(under(1000, kitchens), orders)
        && isNearlyAll(under(2000, pages), online)
        && isNearlyAll(under(5000, webhooks), webhooksDue);
  }

  private static long under(long millis, Histogram micros) {
    long limit = micros.lowestEquivalentValue(1000 * millis) - 1;
    return micros.getCountBetweenValues(0, Math.min(limit, micros.getMaxValue()));
  }

  private static boolean isNearlyAll(long count, long all) {
    return 100 * count >= 99 * all;
  }
}

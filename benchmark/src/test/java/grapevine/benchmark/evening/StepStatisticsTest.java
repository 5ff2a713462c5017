package grapevine.benchmark.evening;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.benchmark.load.LatencyHistogram;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StepStatisticsTest {
  @Test
  void a_step_holds_with_one_in_a_hundred_failed_slow_and_seen_late() {
    assertThat(ofHundred(1, 1, 1, 0).holds()).isTrue();
  }

  @Test
  void a_step_does_not_hold_with_two_in_a_hundred_of_any_of_them() {
    assertThat(ofHundred(2, 0, 0, 0).holds()).isFalse();
    assertThat(ofHundred(0, 2, 0, 0).holds()).isFalse();
    assertThat(ofHundred(0, 0, 2, 0).holds()).isFalse();
  }

  @Test
  void an_order_that_no_kitchen_has_seen_counts_as_seen_late() {
    assertThat(ofHundred(0, 0, 1, 1).holds()).isFalse();
  }

  @Test
  void neither_the_warm_up_nor_a_miss_is_the_highest_rate_that_held() {
    List<StepResult> steps =
        List.of(
            StepResult.of(200, true, ofHundred(0, 0, 0, 0), Map.of(), null),
            StepResult.of(50, false, ofHundred(0, 0, 0, 0), Map.of(), null),
            StepResult.of(100, false, ofHundred(2, 0, 0, 0), Map.of(), null),
            StepResult.of(150, false, new StepStatistics(), Map.of(), null));
    assertThat(EveningMain.highestHeld(steps)).isEqualTo(50);
  }

  @Test
  void with_payments_one_in_a_hundred_pages_and_webhooks_may_be_late_or_missing() {
    assertThat(withPayments(99, 99).holds()).isTrue();
    assertThat(withPayments(98, 99).holds()).isFalse();
    assertThat(withPayments(99, 98).holds()).isFalse();
  }

  /** One more of each comes late, and the rest never. */
  private static StepStatistics withPayments(int pagesInTime, int webhooksInTime) {
    StepStatistics statistics = ofHundred(0, 0, 0, 0);
    statistics.online = 100;
    statistics.webhooksDue = 100;
    record(statistics.pages, pagesInTime, 1_990);
    record(statistics.pages, 1, 2_000);
    record(statistics.webhooks, webhooksInTime, 4_990);
    record(statistics.webhooks, 1, 5_000);
    return statistics;
  }

  private static StepStatistics ofHundred(int failed, int slow, int seenLate, int unseen) {
    StepStatistics statistics = new StepStatistics();
    statistics.orders = 100;
    statistics.done = 100 - failed;
    record(statistics.calls, slow, 500);
    record(statistics.calls, 100 - slow, 499);
    record(statistics.kitchens, seenLate, 1_000);
    record(statistics.kitchens, 100 - unseen - seenLate, 999);
    return statistics;
  }

  private static void record(LatencyHistogram latencies, int count, long millis) {
    for (int i = 0; i < count; i++) {
      latencies.record(millis * 1_000_000);
    }
  }
}

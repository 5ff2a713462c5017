package grapevine.frontend.http;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.time.VirtualTime;
import grapevine.frontend.http.AdmissionControl.Verdict;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class AdmissionControlTest {
  private static final Reply OK = Reply.json(200, Map.of());

  private final VirtualTime time = new VirtualTime();
  private double lateness;
  private long lastOrder;
  private final AdmissionControl admission = new AdmissionControl(time, () -> 0, () -> lateness);

  @Test
  void orders_that_are_under_way_have_room_beyond_the_limit() {
    assertThat(fill(Priority.QUOTE)).isEqualTo(ConcurrencyLimit.REST);
    assertThat(fill(Priority.UNDER_WAY)).isEqualTo(AdmissionControl.RESERVE);
  }

  @Test
  void after_slow_answers_browsing_leaves_room_for_quotes_and_quotes_for_orders() {
    for (int i = 0; i < ConcurrencyLimit.SAMPLES_MIN; i++) {
      long admittedNanos = admission.nanos();
      enter(Priority.UNDER_WAY);
      time.advance(Duration.ofSeconds(1));
      admission.leave(admittedNanos, OK);
    }

    assertThat(fill(Priority.BROWSING)).isEqualTo(ConcurrencyLimit.REST / 4);
    assertThat(fill(Priority.QUOTE)).isEqualTo(ConcurrencyLimit.REST / 8);
    assertThat(fill(Priority.ORDER)).isEqualTo(ConcurrencyLimit.REST / 8);
  }

  @Test
  void while_orders_are_a_little_late_only_browsing_is_slowed() {
    lateness = 0.5;

    assertThat(admittedInLastSecond(Priority.BROWSING, 200, 5)).isLessThanOrEqualTo(11);
    assertThat(admittedInLastSecond(Priority.QUOTE, 200, 5)).isEqualTo(200);
  }

  @Test
  void quotes_are_refused_before_orders() {
    lateness = 0.7;

    assertThat(admittedInLastSecond(Priority.QUOTE, 200, 5)).isLessThanOrEqualTo(11);
    assertThat(admittedInLastSecond(Priority.ORDER, 200, 5)).isEqualTo(200);
  }

  @Test
  void while_orders_would_be_late_new_ones_are_refused_but_kitchens_are_not() {
    lateness = 1;

    assertThat(admittedInLastSecond(Priority.ORDER, 200, 5)).isLessThanOrEqualTo(11);
    assertThat(admittedInLastSecond(Priority.UNDER_WAY, 200, 5)).isEqualTo(200);
  }

  @Test
  void a_flood_of_quotes_takes_nothing_from_the_rate_of_orders() {
    lateness = 5;
    admittedInLastSecond(Priority.ORDER, 200, 5);
    int orders = 0;
    for (int i = 0; i < 1_000; i++) {
      time.advance(Duration.ofMillis(1));
      pass(Priority.QUOTE, "");
      orders += i % 125 == 124 && pass(Priority.ORDER, "") ? 1 : 0;
    }

    assertThat(orders).isEqualTo(8);
  }

  @Test
  void the_retry_of_an_admitted_order_passes_every_limit_for_new_ones() {
    assertThat(admission.enterOrder(-1, "ann")).isEqualTo(Verdict.ADMITTED);
    lateness = 5;
    admittedInLastSecond(Priority.ORDER, 1_000, 5);
    fill(Priority.ORDER);
    assertThat(enter(Priority.ORDER)).isFalse();

    for (int i = 0; i < 2 * AdaptiveRateLimit.CALLER_MIN; i++) {
      assertThat(admission.enterOrder(-1, "ann")).isEqualTo(Verdict.ADMITTED);
    }
  }

  @Test
  void an_order_beyond_the_limit_may_be_looked_up_but_its_retry_is_still_new() {
    fill(Priority.QUOTE);

    for (int i = 0; i < AdmissionControl.LOOKUPS_MAX; i++) {
      assertThat(admission.enterOrder(-1, "")).isEqualTo(Verdict.LOOK_UP_ONLY);
    }
    assertThat(admission.enterOrder(-1, "")).isEqualTo(Verdict.REFUSED);
  }

  @ParameterizedTest
  @EnumSource(names = {"BROWSING", "QUOTE", "ORDER"})
  void one_caller_cannot_use_up_a_limited_rate(Priority priority) {
    lateness = 5;
    admittedInLastSecond(priority, 200, 5);
    int greedy = 0;
    int others = 0;
    // In the first seconds, the burst that the others have used up returns.
    for (int i = 0; i < 15_000; i++) {
      time.advance(Duration.ofMillis(1));
      boolean isCounted = i >= 5_000;
      greedy += pass(priority, "greedy") && isCounted ? 1 : 0;
      others += i % 250 == 0 && pass(priority, "customer " + i) && isCounted ? 1 : 0;
    }

    assertThat(greedy).isLessThanOrEqualTo(11 * AdaptiveRateLimit.CALLER_MIN);
    assertThat(others).isEqualTo(40);
  }

  @Test
  void a_lone_customer_gets_a_whole_page_however_late_orders_are() {
    lateness = 5;
    admittedInLastSecond(Priority.BROWSING, 5, 10);

    for (int i = 0; i < 3 * AdaptiveRateLimit.CALLER_MIN; i++) {
      assertThat(pass(Priority.BROWSING, "ann")).isTrue();
    }
  }

  @Test
  void one_caller_may_use_all_of_a_machine_that_keeps_up() {
    for (int i = 0; i < 1_000; i++) {
      time.advance(Duration.ofMillis(1));
      assertThat(pass(Priority.ORDER, "a program")).isTrue();
    }
  }

  /** No limit can see the first second of a rush in time, because its work has not begun yet. */
  @ParameterizedTest
  @CsvSource({"200, 10", "500, 13", "1000, 16"})
  void after_the_first_seconds_of_a_sudden_rush_orders_are_not_late_and_the_machine_stays_busy(
      int offered, int lateSecondsMax) {
    Evening evening = new Evening();
    evening.run(20, 60);
    evening.run(offered, lateSecondsMax);
    Evening.Outcome rest = evening.run(offered, 120);

    assertThat(rest.worstLateness).isLessThan(1);
    assertThat(rest.admittedPerSecond).isGreaterThan(0.7 * Evening.CAPACITY);
  }

  @ParameterizedTest
  @CsvSource({"200, 10", "500, 13", "1000, 16"})
  void the_same_holds_for_a_rush_that_waits_when_the_process_starts(
      int offered, int lateSecondsMax) {
    Evening evening = new Evening();
    evening.run(offered, lateSecondsMax);
    Evening.Outcome rest = evening.run(offered, 120);

    assertThat(rest.worstLateness).isLessThan(1);
    assertThat(rest.admittedPerSecond).isGreaterThan(0.7 * Evening.CAPACITY);
  }

  @Test
  void nobody_is_refused_while_the_machine_keeps_up() {
    assertThat(new Evening().run(90, 60).admittedPerSecond).isEqualTo(90);
  }

  /** A slow disk or a cold process makes orders late too, and refusing a few would not help. */
  @Test
  void a_takeaways_customers_are_never_refused_for_lateness() {
    lateness = 5;

    assertThat(admittedInLastSecond(Priority.QUOTE, 5, 60)).isEqualTo(5);
  }

  @Test
  void it_recovers_within_ten_seconds_when_the_load_ends() {
    lateness = 5;
    admittedInLastSecond(Priority.BROWSING, 1_000, 10);
    lateness = 0;

    assertThat(admittedInLastSecond(Priority.BROWSING, 1_000, 10)).isEqualTo(1_000);
  }

  @Test
  void a_process_that_was_late_only_at_its_start_admits_everybody_again_at_once() {
    lateness = 5;
    admittedInLastSecond(Priority.BROWSING, 50, 1);
    lateness = 0.2;

    assertThat(admittedInLastSecond(Priority.BROWSING, 50, 2)).isEqualTo(50);
  }

  @Test
  void every_operation_with_a_lower_priority_is_in_the_contract() {
    assertThat(OpenApiRoute.ALL.keySet())
        .containsAll(Priority.OF_BROWSING)
        .contains(Priority.OF_QUOTE, Priority.OF_ORDER);
  }

  @Test
  void requests_are_admitted_up_to_the_limit() {
    for (int i = 0; i < ConcurrencyLimit.REST; i++) {
      assertThat(enter(Priority.QUOTE)).isTrue();
    }
    assertThat(enter(Priority.QUOTE)).isFalse();
    admission.leave(admission.nanos(), Reply.json(200, Map.of()));
    assertThat(enter(Priority.QUOTE)).isTrue();
  }

  @Test
  void one_customers_limit_does_not_affect_others() {
    for (int i = 0; i < AdmissionControl.CUSTOMER_MAX; i++) {
      assertThat(admission.enterCustomer("ann")).isTrue();
    }
    assertThat(admission.enterCustomer("ann")).isFalse();
    assertThat(admission.enterCustomer("bob")).isTrue();
    admission.leaveCustomer("ann");
    assertThat(admission.enterCustomer("ann")).isTrue();
  }

  private int fill(Priority priority) {
    int admitted = 0;
    while (enter(priority)) {
      admitted++;
      time.advance(Duration.ofMillis(1));
    }
    return admitted;
  }

  private int admittedInLastSecond(Priority priority, int perSecond, int seconds) {
    int admitted = 0;
    for (int i = 0; i < perSecond * seconds; i++) {
      admitted = i % perSecond == 0 ? 0 : admitted;
      time.advance(Duration.ofSeconds(1).dividedBy(perSecond));
      admitted += pass(priority, "") ? 1 : 0;
    }
    return admitted;
  }

  private boolean enter(Priority priority) {
    return enter(priority, "");
  }

  private boolean enter(Priority priority, String caller) {
    Verdict verdict =
        priority == Priority.ORDER
            ? admission.enterOrder(++lastOrder, caller)
            : admission.enter(priority, caller);
    if (verdict == Verdict.LOOK_UP_ONLY) {
      admission.leave(admission.nanos(), null);
    }
    return verdict == Verdict.ADMITTED;
  }

  /** A request that is answered at once, if it is admitted. */
  private boolean pass(Priority priority, String caller) {
    boolean isAdmitted = enter(priority, caller);
    if (isAdmitted) {
      admission.leave(admission.nanos(), OK);
    }
    return isAdmitted;
  }

  /** Each customer browses, asks for a price and orders. The order's work takes four seconds. */
  private final class Evening {
    static final int CAPACITY = 100;
    private static final int TICKS_PER_SECOND = 100;
    private static final int WORK_SECONDS = 4;

    private final int[] begun = new int[WORK_SECONDS * TICKS_PER_SECOND];
    private int tick;
    private double backlog;

    record Outcome(double worstLateness, double admittedPerSecond) {}

    Outcome run(int offered, int seconds) {
      double worst = 0;
      int admitted = 0;
      for (int i = 0; i < seconds * TICKS_PER_SECOND; i++) {
        time.advance(Duration.ofSeconds(1).dividedBy(TICKS_PER_SECOND));
        int orders = 0;
        for (int n = i * offered / TICKS_PER_SECOND;
            n < (i + 1) * offered / TICKS_PER_SECOND;
            n++) {
          boolean hasOrdered =
              pass(Priority.BROWSING, "") && pass(Priority.QUOTE, "") && pass(Priority.ORDER, "");
          orders += hasOrdered ? 1 : 0;
        }
        admitted += orders;
        begun[tick++ % begun.length] = orders;
        double work = (double) Arrays.stream(begun).sum() / WORK_SECONDS;
        backlog = Math.max(0, backlog + (work - CAPACITY) / TICKS_PER_SECOND);
        lateness = backlog / CAPACITY;
        worst = Math.max(worst, lateness);
      }
      return new Outcome(worst, (double) admitted / seconds);
    }
  }
}

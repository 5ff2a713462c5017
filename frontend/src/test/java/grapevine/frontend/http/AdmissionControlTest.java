package grapevine.frontend.http;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.time.VirtualTime;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AdmissionControlTest {
  private static final Reply OK = Reply.json(200, Map.of());

  private final VirtualTime time = new VirtualTime();
  private double lateness;
  private final AdmissionControl admission = new AdmissionControl(time, () -> lateness);

  @Test
  void orders_that_are_under_way_have_room_beyond_the_limit() {
    assertThat(fill(Priority.CHECKOUT)).isEqualTo(ConcurrencyLimit.REST);
    assertThat(fill(Priority.UNDER_WAY)).isEqualTo(AdmissionControl.RESERVE);
  }

  @Test
  void after_slow_answers_browsing_leaves_half_of_the_room_to_checkouts() {
    for (int i = 0; i < ConcurrencyLimit.SAMPLES_MIN; i++) {
      long admittedNanos = admission.nanos();
      admission.enter(Priority.UNDER_WAY);
      time.advance(Duration.ofSeconds(1));
      admission.leave(admittedNanos, OK);
    }

    assertThat(fill(Priority.BROWSING)).isEqualTo(ConcurrencyLimit.REST / 4);
    assertThat(fill(Priority.CHECKOUT)).isEqualTo(ConcurrencyLimit.REST / 4);
  }

  @Test
  void while_orders_are_a_little_late_only_browsing_is_slowed() {
    lateness = 0.5;

    assertThat(admittedInLastSecond(Priority.BROWSING, 200, 5)).isLessThan(100);
    assertThat(admittedInLastSecond(Priority.CHECKOUT, 200, 5)).isEqualTo(200);
  }

  @Test
  void while_orders_would_be_late_checkouts_are_refused_but_kitchens_are_not() {
    lateness = 1;

    assertThat(admittedInLastSecond(Priority.CHECKOUT, 200, 30)).isLessThanOrEqualTo(11);
    assertThat(admittedInLastSecond(Priority.UNDER_WAY, 200, 5)).isEqualTo(200);
  }

  /** The machine serves 100 orders a second. An order's work comes during its first 4 seconds. */
  @ParameterizedTest
  @ValueSource(ints = {200, 500, 1_000})
  void under_lasting_overload_orders_are_not_late_and_the_machine_stays_busy(int offered) {
    int ticksPerSecond = 100;
    int[] admitted = new int[120 * ticksPerSecond];
    int settled = 30 * ticksPerSecond;
    double underWay = 0;
    double backlog = 0;
    double worst = 0;
    for (int tick = 0; tick < admitted.length; tick++) {
      time.advance(Duration.ofSeconds(1).dividedBy(ticksPerSecond));
      for (int i = 0; i < offered / ticksPerSecond; i++) {
        if (admission.enter(Priority.BROWSING)) {
          admitted[tick]++;
          admission.leave(admission.nanos(), OK);
        }
      }
      int ended = tick - 4 * ticksPerSecond;
      underWay += admitted[tick] - (ended < 0 ? 0 : admitted[ended]);
      backlog = Math.max(0, backlog + (underWay / 4 - 100) / ticksPerSecond);
      lateness = backlog / 100;
      worst = tick < settled ? 0 : Math.max(worst, lateness);
    }

    assertThat(worst).isLessThan(1);
    assertThat(Arrays.stream(admitted, settled, admitted.length).average().orElseThrow())
        .isGreaterThan(0.7 * 100 / ticksPerSecond);
  }

  /** A slow disk or a cold process makes orders late too, and refusing a few would not help. */
  @Test
  void a_takeaways_customers_are_never_refused_for_lateness() {
    lateness = 5;

    assertThat(admittedInLastSecond(Priority.CHECKOUT, 5, 60)).isEqualTo(5);
  }

  @Test
  void it_recovers_within_ten_seconds_when_the_load_ends() {
    lateness = 5;
    admittedInLastSecond(Priority.BROWSING, 1_000, 10);
    lateness = 0;

    assertThat(admittedInLastSecond(Priority.BROWSING, 1_000, 10)).isEqualTo(1_000);
  }

  @Test
  void a_process_that_was_late_only_at_its_start_soon_admits_several_times_the_least_rate() {
    lateness = 5;
    admittedInLastSecond(Priority.BROWSING, 50, 1);
    lateness = 0.2;

    assertThat(admittedInLastSecond(Priority.BROWSING, 50, 10)).isGreaterThan(30);
  }

  @Test
  void every_operation_with_a_lower_priority_is_in_the_contract() {
    assertThat(OpenApiRoute.ALL.keySet())
        .containsAll(Priority.OF_BROWSING)
        .containsAll(Priority.OF_CHECKOUT);
  }

  @Test
  void requests_are_admitted_up_to_the_limit() {
    for (int i = 0; i < ConcurrencyLimit.REST; i++) {
      assertThat(admission.enter(Priority.CHECKOUT)).isTrue();
    }
    assertThat(admission.enter(Priority.CHECKOUT)).isFalse();
    admission.leave(admission.nanos(), Reply.json(200, Map.of()));
    assertThat(admission.enter(Priority.CHECKOUT)).isTrue();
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
    while (admission.enter(priority)) {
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
      if (admission.enter(priority)) {
        admitted++;
        admission.leave(admission.nanos(), OK);
      }
    }
    return admitted;
  }
}

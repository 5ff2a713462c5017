package grapevine.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.simulator.check.CoverageMark;
import grapevine.simulator.world.TraceListener;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs as many seeds as a build has time for. {@code ./grapevine simulate} runs any number. */
class SimulationTest {
  /** Enough to reach every coverage mark. */
  private static final long SEEDS = 320;

  /** {@link SimulatorMainTest} runs a few seeds with payments and with erasures. */
  @Test
  @Tag("slow")
  void a_seed_takes_the_same_steps_on_sqlite() {
    assertThat(SeedRunner.isOnSqlite(20)).isTrue();
    assertThat(new SeedCheck().apply(20)).isNull();
  }

  @Test
  @Tag("slow")
  void a_seed_with_a_restored_backup_keeps_every_promise() {
    assertThat(SeedRunner.restore(1, TraceListener.OFF).placed()).isPositive();
  }

  @Test
  @Tag("long")
  void seeds_keep_every_promise() throws InterruptedException {
    SeedCampaign.Result result = campaign(SeedCampaign.Runs.ALL);

    assertThat(result.violations()).isEmpty();
    assertThat(result.belowFloor()).isEmpty();
    assertThat(result.writes()).isGreaterThan(SEEDS * 20);
    assertThat(result.reads()).isGreaterThan(SEEDS * 20);
    assertThat(result.readsOfOthers()).isGreaterThan(SEEDS);
    // These seeds reach even the marks whose floors need a longer range.
    assertThat(result.marks())
        .containsOnlyKeys(
            Stream.of(CoverageMark.values()).filter(SeedCampaign.Runs.ALL::reaches).toList())
        .doesNotContainValue(0L);
    assertThat(result.seeds()).isEqualTo(SEEDS);
    assertThat(result.sqliteSeeds()).isEqualTo(SEEDS / 20);
  }

  @Test
  @Tag("long")
  void seeds_with_erasures_keep_every_promise() throws InterruptedException {
    SeedCampaign.Result result = campaign(SeedCampaign.Runs.ERASURES);

    assertThat(result.violations()).isEmpty();
    assertThat(result.belowFloor()).isEmpty();
    assertThat(result.seeds()).isEqualTo(SEEDS);
    assertThat(result.marks().get(CoverageMark.ERASURE_COMPLETE)).isPositive();
  }

  @Test
  @Tag("long")
  void no_confirmed_order_goes_unseen() throws InterruptedException {
    SeedCampaign.Result result = campaign(SeedCampaign.Runs.KITCHENS);

    assertThat(result.violations()).isEmpty();
    assertThat(result.belowFloor()).isEmpty();
    assertThat(result.marks().get(CoverageMark.SEEN_ON_ANOTHER_SIDE)).isPositive();
  }

  private static SeedCampaign.Result campaign(SeedCampaign.Runs runs) throws InterruptedException {
    int threads = Runtime.getRuntime().availableProcessors();
    return SeedCampaign.run(runs, 1, SEEDS, threads, progress -> {});
  }

  @Test
  void a_seed_with_erasures_takes_the_same_steps_on_sqlite() {
    assertThat(SeedRunner.erasesOnSqlite(100)).isTrue();
    assertThat(SeedRunner.runErasures(100).marks().counts())
        .containsKey(CoverageMark.CAUSAL_ORDER_ERASED);
  }

  /** Here a forced order is in the sequence twice, and is erased in between. */
  @Test
  void a_decision_keeps_its_result_when_it_is_erased() {
    assertThat(new SeedCheck.Erasures().apply(153)).isNull();
  }

  /** Here a guest orders again at a member that is retired while the erasure purges. */
  @Test
  void a_resubmitted_order_that_came_after_the_last_row_is_whole() {
    assertThat(new SeedCheck.Erasures().apply(405)).isNull();
  }

  /** Here a sale for a later day is handed over early, after a refund or a note that totals 0. */
  @ParameterizedTest
  @ValueSource(longs = {162, 279})
  void a_credit_note_keeps_its_date_when_its_sale_moves(long seed) {
    assertThat(new SeedCheck.Payments().apply(seed)).isNull();
  }

  @ParameterizedTest
  @ValueSource(longs = {9470043, 9470178})
  void a_credit_note_outlasts_a_later_cancellation_or_switch_to_the_door(long seed) {
    assertThat(new SeedCheck.Payments().apply(seed)).isNull();
  }

  @Test
  void a_credit_note_keeps_its_time_when_a_retried_order_is_merged() {
    assertThat(new SeedCheck.Payments().apply(11932953)).isNull();
  }

  @Test
  void a_cent_that_staff_record_as_unpaid_stays_sold_after_a_full_refund() {
    assertThat(new SeedCheck.Payments().apply(9801867L)).isNull();
  }

  @Test
  void the_credit_note_of_a_settlement_keeps_the_place_of_its_line() {
    assertThat(new SeedCheck.Payments().apply(13095129L)).isNull();
  }

  @Test
  void a_credit_note_with_a_total_of_0_keeps_its_number() {
    assertThat(new SeedCheck.Payments().apply(9701052L)).isNull();
  }

  @Test
  void after_a_switch_to_the_door_what_the_dashboard_has_returned_stays_sold() {
    assertThat(new SeedCheck.Payments().apply(12510456L)).isNull();
  }

  @ParameterizedTest
  @ValueSource(longs = {9510030, 9516630, 9600819, 12401925})
  void what_went_back_for_an_overruled_cancellation_stays_sold(long seed) {
    assertThat(new SeedCheck.Payments().apply(seed)).isNull();
  }

  @Test
  void a_surplus_that_was_repaid_at_the_door_during_the_charge_is_not_refunded_again() {
    assertThat(new SeedCheck.Payments().apply(9601653L)).isNull();
  }

  @Test
  void a_tip_stays_sold_as_far_as_an_earlier_excess_refund_has_used_up_its_money() {
    assertThat(new SeedCheck.Payments().apply(9606264L)).isNull();
  }

  @Test
  void a_dish_that_was_added_beside_a_full_refund_stays_due() {
    assertThat(new SeedCheck.Payments().apply(9607005L)).isNull();
  }

  @Test
  void a_dish_that_crosses_a_full_refund_stays_sold_with_its_added_tax() {
    assertThat(new SeedCheck.Payments().apply(10300449L)).isNull();
  }

  @Test
  @Tag("long")
  void a_penny_of_added_tax_that_moves_to_a_refunded_dish_is_not_due() {
    assertThat(new SeedCheck.Payments().apply(10301037L)).isNull();
  }

  @Test
  @Tag("long")
  void on_the_waiting_day_a_stopped_refund_of_a_reopened_order_shows_as_overpaid() {
    assertThat(new SeedCheck.Payments().apply(10501749L)).isNull();
  }

  @Test
  @Tag("long")
  void a_refund_that_has_seen_a_cancellation_follows_it_whatever_the_clocks_say() {
    assertThat(new SeedCheck.Payments().apply(10805085L)).isNull();
  }

  @Test
  @Tag("long")
  void a_stopped_refund_that_is_made_and_then_cancelled_shows_as_overpaid() {
    assertThat(new SeedCheck.Payments().apply(10805577L)).isNull();
  }

  @Test
  @Tag("long")
  void two_stopped_refunds_of_one_dish_restore_its_price_although_another_dish_is_unpaid() {
    assertThat(new SeedCheck.Payments().apply(10810152L)).isNull();
  }

  @Test
  void a_credit_note_outlasts_a_hold_whose_charge_fails() {
    assertThat(new SeedCheck.Payments().apply(9500529L)).isNull();
  }

  @ParameterizedTest
  @ValueSource(longs = {9501474, 9518445})
  void nothing_stays_sold_when_an_automatic_refund_grows_beyond_the_surplus(long seed) {
    assertThat(new SeedCheck.Payments().apply(seed)).isNull();
  }

  @Test
  void what_stripe_refunds_too_much_after_a_switch_to_the_door_does_not_lower_what_is_due() {
    assertThat(new SeedCheck.Payments().apply(9513474L)).isNull();
  }

  @ParameterizedTest
  @ValueSource(longs = {7, 20, 111})
  @Tag("long")
  void a_seed_run_twice_gives_the_same_trace(long seed) {
    List<String> first = new ArrayList<>();
    List<String> second = new ArrayList<>();

    SeedReplayResult.of(seed, first::add);
    SeedReplayResult.of(seed, second::add);

    assertThat(first).hasSizeGreaterThan(1000).isEqualTo(second);
  }

  @Test
  @Tag("slow")
  void another_seed_gives_another_trace() {
    List<String> first = new ArrayList<>();
    List<String> second = new ArrayList<>();

    SeedReplayResult.of(1, first::add);
    SeedReplayResult.of(2, second::add);

    assertThat(first).isNotEqualTo(second);
  }

  @Test
  @Tag("long")
  void no_call_takes_a_second_when_one_of_three_replica_managers_fails() {
    for (AvailabilityMeasurement.Failure failure : AvailabilityMeasurement.Failure.values()) {
      AvailabilityMeasurement.Share share = AvailabilityMeasurement.measure(3, failure, 2);

      assertThat(share.reads()).as(failure.name()).isGreaterThan(300);
      assertThat(share.readsInTime()).as(failure.name()).isEqualTo(share.reads());
      assertThat(share.updatesInTime()).as(failure.name()).isEqualTo(share.updates());
    }
  }
}

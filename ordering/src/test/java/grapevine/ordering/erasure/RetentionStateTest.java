package grapevine.ordering.erasure;

import static grapevine.ordering.erasure.ErasingMembers.ALL;
import static grapevine.ordering.erasure.ErasingMembers.millis;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Hash128;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ErasedValues;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedStorageSchema;
import grapevine.ordering.cluster.ChangeSettings;
import grapevine.ordering.contacts.SetEmail;
import grapevine.ordering.erasure.Erasure.Stage;
import grapevine.protocol.Update;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Old orders lose their personal data when it is due, and never earlier. */
class RetentionStateTest {
  private static final long DAY = RetentionState.DAY_MILLIS;
  private static final long OLD = millis("2029-01-01T12:00:00Z");
  private static final long LAST_YEAR = millis("2030-12-01T12:00:00Z");

  private final ErasingMembers members = new ErasingMembers();

  @ParameterizedTest
  @CsvSource({
    "2031-03-15T12:00:00Z, 13, 2030-02-15T12:00:00Z",
    "2031-03-31T12:00:00Z, 1, 2031-02-28T12:00:00Z",
    "2032-02-29T00:00:00Z, 120, 2022-02-28T00:00:00Z"
  })
  void months_are_those_of_the_calendar(String now, int months, String before) {
    assertThat(RetentionState.dueAt(millis(now), months))
        .isEqualTo(ErasureScope.before(millis(before)));
  }

  @Test
  void nothing_is_erased_until_a_retention_is_chosen() throws Exception {
    members.finished("Ann", "g-ann", OLD);
    members.run();
    assertThat(members.steps).isEmpty();

    keep(13);
    members.run();
    assertThat(members.held()).doesNotContain("Ann");
  }

  @Test
  void due_orders_go_with_their_reasons_and_messages_even_if_open_and_younger_ones_stay()
      throws Exception {
    long limit = RetentionState.dueAt(members.nowMillis, 13).beforeMillis();
    members.place("Cat", "g-cat", OLD);
    String young = members.place("Bob", "g-bob", limit);
    members.reject(young, "Sold out", OLD);
    members.write(young, "Use the gate", OLD);
    String due = members.place("Ann", "g-ann", limit - 1);
    members.reject(due, "Too far", LAST_YEAR);
    members.write(due, "Ring twice", LAST_YEAR);

    keep(13);
    members.run();

    assertThat(members.held())
        .doesNotContain("Ann", "g-ann", "Too far", "Ring twice", "Cat")
        .contains("Bob", "Sold out", "Use the gate");
    assertThat(members.erasures()).extracting(Erasure::stage).containsExactly(Stage.COMPLETE);
    assertThat(members.erasures().get(0).orders()).isEqualTo(2);
  }

  @Test
  void a_day_with_nothing_due_proposes_nothing() throws Exception {
    members.finished("Ann", "g-ann", LAST_YEAR);
    keep(13);
    members.run();
    nextDay();
    assertThat(members.steps).isEmpty();
  }

  @Test
  void what_comes_late_is_erased_the_next_day_and_not_sooner() throws Exception {
    String order = members.finished("Ann", "g-ann", OLD);
    keep(13);
    members.run();
    members.reject(order, "Too far", members.nowMillis);
    members.write(order, "Ring twice", members.nowMillis);
    members.nowMillis += DAY / 2;
    members.run();
    assertThat(members.erasures()).hasSize(1);

    nextDay();
    assertThat(members.held()).doesNotContain("Too far", "Ring twice");
    assertThat(members.erasures()).extracting(Erasure::orders).containsExactly(0L, 1L);
  }

  @Test
  void a_message_whose_order_never_came_ages_by_itself() throws Exception {
    String unknown = DerivedIds.orderId(new Hash128(1, 2));
    members.write(unknown, "Ring twice", OLD);
    members.write(unknown, "Use the gate", LAST_YEAR);
    keep(13);
    members.run();
    assertThat(members.held()).doesNotContain("Ring twice").contains("Use the gate");
  }

  @Test
  void the_address_of_a_guest_goes_with_the_last_order_and_that_of_an_account_stays()
      throws Exception {
    for (String person : List.of("g-ann", "g-bob", "a-cat")) {
      members.make(new SetEmail(person, person + "@example.org", null, OLD));
      members.finished("first", person, OLD);
    }
    members.finished("second", "g-bob", LAST_YEAR);
    keep(13);
    members.run();
    assertThat(members.held()).doesNotContain("g-ann@").contains("g-bob@", "a-cat@");
  }

  @Test
  void a_refused_order_loses_the_hash_of_its_request_when_it_is_due() throws Exception {
    List<String> decisions =
        List.of(members.refuse("a-ann", OLD), members.refuse("a-bob", LAST_YEAR));
    keep(13);
    members.run();
    List<Boolean> areErased = new ArrayList<>();
    for (String key : decisions) {
      areErased.add(
          members
                  .committed()
                  .fact(key, ForcedStorageSchema.DecisionFact.class)
                  .orElseThrow()
                  .requestHash()
              == ErasedValues.REQUEST_HASH);
    }
    assertThat(areErased).containsExactly(true, false);
    assertThat(members.held()).doesNotContain("a-ann").contains("a-bob");
  }

  @Test
  void a_shorter_retention_does_not_wait_for_the_next_day() throws Exception {
    members.finished("Ann", "g-ann", OLD);
    members.finished("Bob", "g-bob", LAST_YEAR);
    keep(13);
    members.run();
    keep(1);
    members.run();
    assertThat(members.held()).doesNotContain("Bob");
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "120, 0", "13, 1"})
  void a_longer_retention_stops_even_the_step_that_is_under_way(int months, int erased)
      throws Exception {
    members.finished("Ann", "g-ann", OLD);
    members.finished("Bob", "g-bob", LAST_YEAR);
    keep(1);
    members.runUntil(() -> isIn(Stage.ERASING));
    members.there.retainAll(List.of(ALL.get(0)));
    Update underWay = members.look(ALL.get(0)).orElseThrow();
    members.there.addAll(ALL.subList(1, 3));

    keep(months);
    assertThat(members.decide(underWay)).isEqualTo(ForcedResult.SUPERSEDED);
    members.run();

    assertThat(members.held()).contains("Bob");
    assertThat(members.erasures()).extracting(Erasure::stage).containsExactly(Stage.COMPLETE);
    assertThat(members.erasures().get(0).orders()).isEqualTo(erased);
    assertThat(members.erasures().get(0).scope().beforeMillis()).isLessThan(LAST_YEAR);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void one_clock_that_runs_ahead_erases_nothing_early(int wrong) throws Exception {
    members.aheadMillis.put(ALL.get(wrong), 3_000 * DAY);
    members.finished("Ann", "g-ann", OLD);
    members.finished("Bob", "g-bob", LAST_YEAR);
    keep(13);
    members.run();
    nextDay();
    assertThat(members.held()).doesNotContain("Ann").contains("Bob");
    assertThat(members.erasures()).hasSize(1);
  }

  @Test
  void nothing_is_erased_while_the_date_is_doubted_even_if_all_clocks_agree() throws Exception {
    members.isAheadDoubted = true;
    ALL.forEach(member -> members.aheadMillis.put(member, 730 * DAY));
    members.finished("Ann", "g-ann", OLD);
    members.finished("Bob", "g-bob", LAST_YEAR);
    keep(13);
    members.run();
    assertThat(members.steps).isEmpty();

    members.aheadMillis.clear();
    members.run();
    assertThat(members.held()).doesNotContain("Ann").contains("Bob");
  }

  @Test
  void a_person_is_erased_while_the_date_is_doubted_but_their_open_order_finishes_first()
      throws Exception {
    members.isAheadDoubted = true;
    ALL.forEach(member -> members.aheadMillis.put(member, 730 * DAY));
    String open = members.place("Ann", "g-ann", members.nowMillis);
    members.force(new RequestErasure("e", ErasureScope.ofGuest("g-ann"), members.nowMillis));
    members.run();
    assertThat(members.held()).contains("Ann");

    members.reject(open, null, members.nowMillis);
    members.run();
    assertThat(members.held()).doesNotContain("Ann");
  }

  @Test
  void an_erasure_that_a_wrong_clock_has_begun_takes_only_what_is_really_due() throws Exception {
    members.finished("Ann", "g-ann", OLD);
    members.finished("Bob", "g-bob", LAST_YEAR);
    keep(13);
    members.force(new RequestRetentionErasure("rm1", members.nowMillis + 730 * DAY, 1));
    members.run();
    assertThat(members.held()).doesNotContain("Ann").contains("Bob");
    assertThat(members.erasures()).extracting(Erasure::stage).containsExactly(Stage.COMPLETE);
  }

  @Test
  void a_restore_ends_the_retention_that_was_under_way_and_repeats_what_people_asked_for()
      throws Exception {
    members.finished("Ann", "g-ann", LAST_YEAR);
    members.finished("Bob", "g-bob", LAST_YEAR);
    keep(13);
    members.force(new RequestRetentionErasure("rm1", members.nowMillis + 730 * DAY, 1));
    ErasureList.Entry asked = new ErasureList.Entry("e", 1, ErasureScope.ofGuest("g-ann"));
    ErasureReplay replay = new ErasureReplay(new ErasureList(List.of(asked)));
    for (var step = replay.next(members.committed());
        step.isPresent();
        step = replay.next(members.committed())) {
      members.force(step.get());
    }
    assertThat(members.held()).doesNotContain("Ann").contains("Bob");
    assertThat(members.erasures()).extracting(Erasure::stage).containsOnly(Stage.COMPLETE);
  }

  @ParameterizedTest
  @ValueSource(ints = {-730, 730})
  void an_order_that_a_wrong_clock_has_dated_ages_from_its_arrival(int daysAhead) throws Exception {
    keep(1);
    members.run();
    members.place("Ann", "g-ann", members.nowMillis + daysAhead * DAY);
    for (int day = 0; day < 29; day++) {
      nextDay();
    }
    assertThat(members.held()).contains("Ann");

    members.nowMillis += 4 * DAY;
    members.run();
    assertThat(members.held()).doesNotContain("Ann");
  }

  @ParameterizedTest
  @ValueSource(ints = {-730, 730})
  void after_a_restore_or_a_join_such_an_order_ages_from_that_day(int daysAhead) throws Exception {
    members.finished("Old", "g-old", OLD);
    members.finished("Bob", "g-bob", members.nowMillis - 10 * DAY);
    members.place("Ann", "g-ann", members.nowMillis + daysAhead * DAY);
    members.finished("Cat", "g-cat", members.nowMillis - 9 * DAY);
    keep(1);
    for (int day = 0; day < 25; day++) {
      nextDay();
    }
    assertThat(members.held()).contains("g-ann").doesNotContain("g-old", "g-bob", "g-cat");

    members.nowMillis += 8 * DAY;
    members.run();
    assertThat(members.held()).doesNotContain("g-ann");
  }

  @Test
  void one_clock_that_runs_behind_delays_nothing() throws Exception {
    members.aheadMillis.put(ALL.get(0), -3_000 * DAY);
    members.finished("Ann", "g-ann", OLD);
    keep(13);
    members.run();
    assertThat(members.held()).doesNotContain("Ann");
  }

  @Test
  void a_person_is_erased_between_the_steps_of_retention_which_slows_for_the_purge()
      throws Exception {
    old(10 * EraseRows.ROWS_MAX);
    members.finished("Bob", "g-bob", LAST_YEAR);
    keep(13);
    members.runUntil(() -> isIn(Stage.ERASING));
    members.force(new RequestErasure("e", ErasureScope.ofGuest("g-bob"), members.nowMillis));
    members.runUntil(() -> members.erasure("e").stage() == Stage.PURGING);
    int before = members.steps.size();

    members.runUntil(() -> members.erasure("e").stage() == Stage.COMPLETE);
    assertThat(members.steps.subList(before, members.steps.size()))
        .noneMatch(EraseRows.class::isInstance);
    assertThat(members.held()).doesNotContain("Bob").contains("Ann");
  }

  @Test
  @Tag("slow")
  void restarts_repeat_no_step_and_steps_are_not_confirmed_one_by_one() throws Exception {
    old(8 * EraseRows.ROWS_MAX);
    keep(13);
    members.runUntil(() -> isIn(Stage.ERASING));
    members.round();
    int before = members.steps.size();
    while (isIn(Stage.ERASING) && members.steps.size() < 100) {
      members.restart();
      members.round();
    }
    assertThat(members.steps).filteredOn(EraseRows.class::isInstance).hasSize(8);
    assertThat(members.steps.size() - before).isLessThanOrEqualTo(8 + ALL.size());
    assertThat(members.held()).doesNotContain("Ann");
  }

  @Test
  void a_search_reads_a_bounded_part_and_later_ones_only_what_is_new_or_due() throws Exception {
    for (int i = 0; i < ErasureRowFinder.BLOCK * ErasureRowFinder.BLOCKS_MAX / 2; i++) {
      members.finished("Bob" + i, "g-bob" + i, LAST_YEAR);
    }
    ErasureRowFinder finder = new ErasureRowFinder();
    ErasureScope scope = ErasureScope.before(OLD + 1);
    assertThat(finder.next(scope, members.committed(), members.nowMillis).isNone()).isFalse();
    assertThat(finder.next(scope, members.committed(), members.nowMillis).isNone()).isTrue();

    members.finished("Ann", "g-ann", OLD);
    for (int lost = 0; lost < 2; lost++) {
      ErasureBatch remains = finder.next(scope, members.committed(), members.nowMillis);
      assertThat(remains.toStep("e", 1).orElseThrow().rows()).hasSize(1);
    }
  }

  @Test
  @Tag("slow")
  void a_search_after_a_restart_reads_only_what_is_new_or_due() throws Exception {
    members.finished("Ann", "g-ann", OLD);
    for (int i = 0; i < ErasureRowFinder.BLOCK * ErasureRowFinder.BLOCKS_MAX; i++) {
      members.finished("Bob" + i, "g-bob" + i, LAST_YEAR);
    }
    ErasureRowFinder first = new ErasureRowFinder();
    ErasureScope none = ErasureScope.before(OLD - DAY);
    int calls = 1;
    while (!first.next(none, members.committed(), members.nowMillis).isNone()) {
      calls++;
    }
    assertThat(calls).isGreaterThan(1);
    ErasureRowFinder second = new ErasureRowFinder();
    second.resume(first.takeNewAges().orElseThrow());
    assertThat(first.takeNewAges()).isEmpty();
    members.finished("Cy", "g-cy", OLD);

    ErasureBatch remains =
        second.next(ErasureScope.before(OLD + 1), members.committed(), members.nowMillis);

    assertThat(remains.toStep("e", 1).orElseThrow().rows()).hasSize(2);
  }

  private void old(int orders) {
    for (int i = 0; i < orders; i++) {
      members.finished("Ann" + i, "g-" + i, OLD);
    }
  }

  private void keep(int months) {
    members.force(ChangeSettings.ofRetention(months));
  }

  private void nextDay() throws Exception {
    members.nowMillis += DAY;
    members.run();
  }

  private boolean isIn(Stage stage) {
    return members.erasures().stream().anyMatch(erasure -> erasure.stage() == stage);
  }
}

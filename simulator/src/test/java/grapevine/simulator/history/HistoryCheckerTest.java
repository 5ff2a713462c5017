package grapevine.simulator.history;

import static grapevine.ordering.orders.OrderStatus.ACCEPTED;
import static grapevine.ordering.orders.OrderStatus.CANCELLED_BY_CUSTOMER;
import static grapevine.ordering.orders.OrderStatus.PLACED;
import static grapevine.ordering.orders.OrderStatus.PREPARING;
import static grapevine.simulator.history.HistoryScript.placed;
import static grapevine.simulator.history.HistoryScript.seen;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import grapevine.simulator.check.InvariantViolated;
import grapevine.simulator.history.HistoryEvent.Result;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/**
 * Checks each promise with a history that keeps it and one that breaks it. Anna and Ben are
 * customers, Rosa is the restaurant; x and y are orders, and w1, w2, ... are writes.
 */
class HistoryCheckerTest {
  private static final List<String> X = List.of("x");
  private static final List<String> Y = List.of("y");
  private static final List<String> BOTH = List.of("x", "y");

  private final HistoryScript script = new HistoryScript();

  @Test
  void a_session_reads_its_own_writes() {
    script.places("anna", "w1", "x").reads("anna", X, placed("x", "w1"));
    assertThat(script.finish()).isEqualTo(new HistoryCounts(1, 1, 0, 0));
  }

  @Test
  void a_session_that_misses_its_own_order_is_caught() {
    script.places("anna", "w1", "x");
    assertBroken("read-your-writes", () -> script.reads("anna", X));
  }

  @Test
  void a_session_that_misses_its_own_move_is_caught() {
    script.places("anna", "w1", "x").moves("anna", "w2", "x", CANCELLED_BY_CUSTOMER);
    assertBroken("read-your-writes", () -> script.reads("anna", List.of(), placed("x", "w1")));
  }

  @Test
  void the_read_before_a_write_is_checked_like_any_read() {
    script.places("anna", "w1", "x").moves("anna", "w2", "x", ACCEPTED, placed("x", "w1"));
    assertBroken(
        "read-your-writes",
        () -> script.moves("anna", "w3", "x", CANCELLED_BY_CUSTOMER, placed("x", "w1")));
  }

  @Test
  void a_read_need_not_show_writes_that_ended_after_it_began() {
    int reading = script.beginsToRead("anna", X);
    script.places("anna", "w1", "x").ends("anna", reading, Result.OK);
    assertThat(script.finish().okReads()).isEqualTo(1);
  }

  @Test
  void an_unanswered_read_does_not_mean_that_something_is_missing() {
    script.places("anna", "w1", "x");
    script.ends("anna", script.beginsToRead("anna", X), Result.INFO);
    assertThat(script.finish().okReads()).isZero();
  }

  @Test
  void orders_that_were_not_requested_may_be_missing() {
    script.places("anna", "w1", "x").reads("anna", Y);
    assertThat(script.finish().okReads()).isEqualTo(1);
  }

  @Test
  void another_sessions_write_may_be_missing_until_it_was_shown() {
    script.places("anna", "w1", "x").reads("ben", X).reads("ben", X, placed("x", "w1"));
    assertThat(script.finish().readsOfOthers()).isEqualTo(1);
  }

  @Test
  void a_write_that_was_shown_and_is_gone_is_caught() {
    script.places("anna", "w1", "x").reads("ben", X, placed("x", "w1"));
    assertBroken("monotonic-reads", () -> script.reads("ben", X));
  }

  @Test
  void a_write_of_unknown_outcome_may_be_absent_or_appear_late() {
    script
        .writes("anna", "w1", "x", PLACED, Result.INFO)
        .reads("anna", X)
        .reads("ben", X, placed("x", "w1"))
        .reads("anna", X)
        .reads("anna", X, placed("x", "w1"));
    assertThat(script.finish().okReads()).isEqualTo(4);
  }

  @Test
  void a_write_of_unknown_outcome_must_be_shown_again_once_it_was_shown() {
    script.writes("anna", "w1", "x", PLACED, Result.INFO).reads("anna", X, placed("x", "w1"));
    assertBroken("monotonic-reads", () -> script.reads("anna", X));
  }

  @Test
  void a_write_under_way_must_be_shown_again_once_it_was_shown() {
    script.begins("anna", "w1", "x", PLACED);
    script.reads("ben", X, placed("x", "w1"));
    assertBroken("monotonic-reads", () -> script.reads("ben", X));
  }

  @Test
  void a_cause_is_shown_with_its_effect() {
    causeAndEffect()
        .reads("ben", BOTH, placed("x", "w1"), placed("y", "w2"))
        .reads("carl", Y, placed("y", "w2"))
        .reads("carl", X, placed("x", "w1"));
    assertThat(script.finish().readsOfOthers()).isEqualTo(4);
  }

  @Test
  void an_effect_without_its_cause_in_one_answer_is_caught() {
    causeAndEffect();
    assertBroken("writes-follow-reads", () -> script.reads("ben", BOTH, placed("y", "w2")));
  }

  @Test
  void an_effect_without_its_cause_in_a_later_answer_is_caught() {
    causeAndEffect().reads("ben", Y, placed("y", "w2"));
    assertBroken("writes-follow-reads", () -> script.reads("ben", X));
  }

  @Test
  void a_cause_that_the_writer_read_just_before_must_be_shown_too() {
    script
        .places("anna", "w1", "x")
        .places("carl", "w2", "y")
        .moves("rosa", "w3", "y", ACCEPTED, placed("y", "w2"), placed("x", "w1"));
    assertBroken(
        "writes-follow-reads", () -> script.reads("ben", BOTH, seen("y", ACCEPTED, "w2", "w3")));
  }

  @Test
  void an_answer_that_shows_the_write_itself_is_not_its_cause() {
    int position = script.begins("anna", "w1", "x", PLACED);
    script
        .moves("rosa", "w2", "x", ACCEPTED, placed("x", "w1"))
        .ends("anna", position, Result.OK, seen("x", ACCEPTED, "w1", "w2"))
        .reads("ben", X, placed("x", "w1"));
    assertBroken("monotonic-reads", () -> script.reads("anna", X, placed("x", "w1")));
  }

  @Test
  void a_cause_learned_during_a_read_must_be_shown_only_with_its_effect() {
    int anna = script.beginsToRead("anna", BOTH);
    int ben = script.beginsToRead("ben", BOTH);
    causeAndEffect().reads("ben", X, placed("x", "w1"));
    assertBroken(
        "writes-follow-reads", () -> script.ends("anna", anna, Result.OK, placed("y", "w2")));
    assertBroken(
        "writes-follow-reads", () -> script.ends("ben", ben, Result.OK, placed("y", "w2")));
  }

  @Test
  void a_write_of_unknown_outcome_must_be_shown_with_writes_that_depend_on_it() {
    script
        .writes("anna", "w1", "x", PLACED, Result.INFO)
        .reads("rosa", X, placed("x", "w1"))
        .places("rosa", "w2", "y");
    assertBroken("writes-follow-reads", () -> script.reads("ben", BOTH, placed("y", "w2")));
  }

  @Test
  void writes_known_from_a_handed_over_token_must_be_shown() {
    script.places("anna", "w1", "x").handsOver("anna", "ben").handsOver("ben", "carl");
    assertBroken("writes-follow-reads", () -> script.reads("carl", X));
  }

  @Test
  void a_read_that_began_before_the_hand_over_need_not_show_them() {
    script.places("anna", "w1", "x");
    int reading = script.beginsToRead("ben", X);
    script.handsOver("anna", "ben").ends("ben", reading, Result.OK);
    assertBroken("writes-follow-reads", () -> script.reads("ben", X));
  }

  @Test
  void an_operation_under_way_is_not_handed_over() {
    int writing = script.begins("anna", "w1", "x", PLACED);
    script.handsOver("anna", "ben").ends("anna", writing, Result.OK).reads("ben", X);
    assertThat(script.finish().okReads()).isEqualTo(1);
  }

  @Test
  void a_later_write_without_the_earlier_one_on_another_order_is_caught() {
    script.places("anna", "w1", "x").places("anna", "w2", "y").reads("ben", Y, placed("y", "w2"));
    assertBroken("monotonic-writes", () -> script.reads("carl", BOTH, placed("y", "w2")));
  }

  @Test
  void a_later_write_without_the_earlier_one_on_the_same_order_is_caught() {
    script
        .places("anna", "w1", "x")
        .moves("rosa", "w2", "x", ACCEPTED, placed("x", "w1"))
        .moves("rosa", "w3", "x", PREPARING)
        .reads("ben", X, seen("x", ACCEPTED, "w1", "w2"));
    assertBroken(
        "monotonic-writes", () -> script.reads("carl", X, seen("x", PREPARING, "w1", "w3")));
  }

  @Test
  void an_earlier_write_that_failed_or_of_unknown_outcome_is_not_missed() {
    script
        .writes("anna", "w1", "x", PLACED, Result.INFO)
        .writes("anna", "w2", "z", PLACED, Result.FAIL)
        .places("anna", "w3", "y")
        .reads("ben", List.of("x", "y", "z"), placed("y", "w3"));
    assertThat(script.finish()).isEqualTo(new HistoryCounts(1, 1, 1, 0));
  }

  @Test
  void two_writes_of_a_session_under_way_at_once_do_not_depend_on_each_other() {
    int first = script.begins("anna", "w1", "x", PLACED);
    int second = script.begins("anna", "w2", "y", PLACED);
    script
        .ends("anna", first, Result.OK)
        .ends("anna", second, Result.OK)
        .reads("ben", BOTH, placed("y", "w2"))
        .reads("carl", BOTH, placed("x", "w1"));
    assertThat(script.finish().okWrites()).isEqualTo(2);
  }

  @Test
  void an_invented_write_is_caught() {
    script.places("anna", "w1", "x");
    assertBroken("thin-air", () -> script.reads("ben", X, seen("x", PLACED, "w1", "w7")));
  }

  @Test
  void an_order_that_nobody_placed_is_caught() {
    script.moves("rosa", "w1", "x", ACCEPTED);
    assertBroken("thin-air", () -> script.reads("ben", X, seen("x", ACCEPTED, "w1")));
    assertBroken("thin-air", () -> script.reads("ben", Y, seen("y", PLACED)));
  }

  @Test
  void a_write_shown_on_an_order_that_it_was_not_for_is_caught() {
    script.places("anna", "w1", "x").places("anna", "w2", "y");
    assertBroken("thin-air", () -> script.reads("ben", BOTH, placed("x", "w1"), placed("y", "w1")));
  }

  @Test
  void a_write_executed_twice_is_caught() {
    script.places("anna", "w1", "x").moves("rosa", "w2", "x", ACCEPTED);
    assertBroken("duplicate", () -> script.reads("ben", X, seen("x", ACCEPTED, "w1", "w2", "w2")));
  }

  @Test
  void an_order_twice_in_an_answer_is_caught() {
    script.places("anna", "w1", "x");
    assertBroken("duplicate", () -> script.reads("ben", X, placed("x", "w1"), placed("x", "w1")));
  }

  @Test
  void an_order_with_another_body_than_it_was_placed_with_is_caught() {
    script.places("anna", "w1", "x");
    ObservedOrder cheaper = new ObservedOrder("x", PLACED, "another price", List.of("w1"));
    assertBroken("wrong-body", () -> script.reads("ben", X, cheaper));
  }

  @Test
  void the_status_is_the_join_of_the_writes_in_whatever_order_they_came() {
    concurrentMoves()
        .reads("anna", X, seen("x", PREPARING, "w1", "w3", "w2"))
        .reads("rosa", X, seen("x", PREPARING, "w1", "w2", "w3"));
    assertThat(script.finish().readsOfOthers()).isEqualTo(2);
  }

  @Test
  void a_status_that_the_latest_write_set_is_caught() {
    concurrentMoves();
    assertBroken(
        "wrong-status",
        () -> script.reads("anna", X, seen("x", CANCELLED_BY_CUSTOMER, "w1", "w2", "w3")));
  }

  @Test
  void a_status_that_falls_is_caught_whether_or_not_its_writes_are_still_shown() {
    concurrentMoves().reads("ben", X, seen("x", PREPARING, "w1", "w2"));
    assertBroken("wrong-status", () -> script.reads("ben", X, seen("x", PLACED, "w1", "w2")));
    assertBroken(
        "monotonic-reads",
        () -> script.reads("ben", X, seen("x", CANCELLED_BY_CUSTOMER, "w1", "w3")));
  }

  @Test
  void a_failed_write_that_is_shown_is_caught() {
    script.writes("anna", "w1", "x", PLACED, Result.FAIL).reads("anna", X);
    assertBroken("no-effect", () -> script.reads("ben", X, placed("x", "w1")));
    assertBroken("no-effect", () -> script.holdsAtTheEnd("rm1", placed("x", "w1")));
  }

  @Test
  void a_write_that_was_shown_and_then_fails_is_caught() {
    int writing = script.begins("anna", "w1", "x", PLACED);
    script.reads("ben", X, placed("x", "w1"));
    assertBroken("no-effect", () -> script.ends("anna", writing, Result.FAIL));
  }

  @Test
  void at_the_end_all_replicas_have_all_writes() {
    script
        .places("anna", "w1", "x")
        .writes("anna", "w2", "y", PLACED, Result.INFO)
        .writes("anna", "w3", "z", PLACED, Result.INFO)
        .holdsAtTheEnd("rm1", placed("x", "w1"), placed("z", "w3"))
        .holdsAtTheEnd("rm2", placed("z", "w3"), placed("x", "w1"));
    assertThat(script.finish().finalStates()).isEqualTo(2);
  }

  @Test
  void an_acknowledged_write_missing_at_a_replica_at_the_end_is_caught() {
    script.places("anna", "w1", "x").holdsAtTheEnd("rm1", placed("x", "w1"));
    assertBroken("lost-write", () -> script.holdsAtTheEnd("rm2"));
  }

  @Test
  void a_write_of_unknown_outcome_that_was_shown_and_is_lost_is_caught() {
    script.writes("anna", "w1", "x", PLACED, Result.INFO).reads("ben", X, placed("x", "w1"));
    assertBroken("lost-write", () -> script.holdsAtTheEnd("rm1"));
  }

  @Test
  void replicas_that_differ_in_a_write_that_nobody_was_shown_are_caught() {
    script.writes("anna", "w1", "x", PLACED, Result.INFO).holdsAtTheEnd("rm1", placed("x", "w1"));
    assertBroken("divergence", () -> script.holdsAtTheEnd("rm2"));
  }

  @Test
  void replicas_with_a_different_sequence_of_writes_are_caught() {
    concurrentMoves().holdsAtTheEnd("rm1", seen("x", PREPARING, "w1", "w2", "w3"));
    assertBroken(
        "divergence", () -> script.holdsAtTheEnd("rm2", seen("x", PREPARING, "w1", "w3", "w2")));
  }

  @Test
  void an_operation_that_never_ends_is_caught() {
    script.beginsToRead("anna", X);
    assertBroken("unanswered", script::finish);
  }

  @Test
  void a_contradictory_history_is_reported_as_an_error_of_the_test() {
    script.places("anna", "w1", "x");
    assertBroken("bad-history", () -> script.ends("anna", 1, Result.OK));
    assertBroken("bad-history", () -> script.ends("ben", 1, Result.OK));
    assertBroken("bad-history", () -> script.places("anna", "w1", "y"));
    assertBroken("bad-history", () -> script.places("anna", "w2", "x"));
    assertBroken(
        "bad-history", () -> script.checker().add(new HistoryEvent.ReadInvoked("anna", 1, X)));
    script.holdsAtTheEnd("rm1", placed("x", "w1"));
    assertBroken("bad-history", () -> script.holdsAtTheEnd("rm1", placed("x", "w1")));
    assertBroken("bad-history", () -> script.places("anna", "w3", "z"));
  }

  /** Rosa had read x when she placed y, so whoever sees y must also see x. */
  private HistoryScript causeAndEffect() {
    return script
        .places("anna", "w1", "x")
        .reads("rosa", X, placed("x", "w1"))
        .places("rosa", "w2", "y");
  }

  private HistoryScript concurrentMoves() {
    return script
        .places("anna", "w1", "x")
        .moves("rosa", "w2", "x", PREPARING, placed("x", "w1"))
        .moves("anna", "w3", "x", CANCELLED_BY_CUSTOMER, placed("x", "w1"));
  }

  private static void assertBroken(String invariant, ThrowingCallable step) {
    assertThatExceptionOfType(InvariantViolated.class)
        .isThrownBy(step)
        .extracting(InvariantViolated::invariant)
        .isEqualTo(invariant);
  }
}

package grapevine.ordering.stories;

import static grapevine.ordering.stories.CardEvent.ADD_JUICE;
import static grapevine.ordering.stories.CardEvent.ANSWER_IS_LATE;
import static grapevine.ordering.stories.CardEvent.CANCEL;
import static grapevine.ordering.stories.CardEvent.CATCH_UP;
import static grapevine.ordering.stories.CardEvent.DASHBOARD_REFUND;
import static grapevine.ordering.stories.CardEvent.DASHBOARD_REFUND_ALL;
import static grapevine.ordering.stories.CardEvent.DASHBOARD_REFUND_MOST;
import static grapevine.ordering.stories.CardEvent.HAND_OVER;
import static grapevine.ordering.stories.CardEvent.HAND_OVER_WITH_TIP;
import static grapevine.ordering.stories.CardEvent.HOLD_EXPIRES;
import static grapevine.ordering.stories.CardEvent.OUTBOX_STALLS;
import static grapevine.ordering.stories.CardEvent.READY;
import static grapevine.ordering.stories.CardEvent.REFUND_ALL;
import static grapevine.ordering.stories.CardEvent.REFUND_COLA;
import static grapevine.ordering.stories.CardEvent.REFUND_FAILS;
import static grapevine.ordering.stories.CardEvent.REFUND_IN_CASH;
import static grapevine.ordering.stories.CardEvent.REFUND_IS_CANCELLED;
import static grapevine.ordering.stories.CardEvent.REFUND_MORE_THAN_A_COLA;
import static grapevine.ordering.stories.CardEvent.REMOVE_COLA;
import static grapevine.ordering.stories.CardEvent.REOPEN;
import static grapevine.ordering.stories.CardEvent.REPAY;
import static grapevine.ordering.stories.CardEvent.STOPPED_REFUND_IS_MADE;
import static grapevine.ordering.stories.CardEvent.STRIPE_GOES_SILENT;
import static grapevine.ordering.stories.CardEvent.STRIPE_REFUSES;
import static grapevine.ordering.stories.CardEvent.SWITCH_TO_DOOR;
import static grapevine.ordering.stories.CardStory.continued;
import static grapevine.ordering.stories.CardStory.told;
import static grapevine.ordering.stories.Rules.LEVEL_11;
import static grapevine.ordering.stories.Rules.LEVEL_12;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Hard cases of the rules that decide in a replay, and on the waiting day of an upgrade. */
@NullMarked
class ReleasedCardStoriesTest {
  @Test
  void the_events_of_seed_12331533_forgive_an_unpaid_dish_only_under_the_released_rule() {
    CardEvent[] events = {
      ADD_JUICE, HAND_OVER, ADD_JUICE, DASHBOARD_REFUND_ALL, REFUND_COLA, REFUND_FAILS
    };

    CardStory released = told(LEVEL_11, Start.Paying.IDEAL, events).then(DASHBOARD_REFUND);
    assertThat(requireNonNull(released).balance().duePence()).isLessThan(Dish.JUICE.pence);
    CardStory story = continued(told(LEVEL_12, Start.Paying.IDEAL, events), DASHBOARD_REFUND);
    assertThat(story.balance().duePence()).isEqualTo(Dish.JUICE.pence);
  }

  /** Seed 3980658. */
  @Test
  void a_hold_that_was_never_captured_gets_no_automatic_refund() {
    CardEvent[] events = {STRIPE_GOES_SILENT, HAND_OVER_WITH_TIP, REFUND_ALL, REMOVE_COLA};

    assertThat(told(LEVEL_11, Start.Paying.CARD_HOLD, events).balance().refundingPence())
        .isPositive();
    CardStory story = told(LEVEL_12, Start.Paying.CARD_HOLD, events);
    assertThat(story.balance().refundingPence()).isZero();
  }

  @Test
  void the_end_of_a_hold_changes_nothing_that_was_posted_before() {
    CardStory held =
        told(
            LEVEL_12,
            Start.Paying.CARD_HOLD,
            STRIPE_GOES_SILENT,
            HAND_OVER_WITH_TIP,
            REFUND_ALL,
            REMOVE_COLA,
            HOLD_EXPIRES);

    assertThat(requireNonNull(held.then(CATCH_UP)).entries()).isEqualTo(held.entries());
  }

  /** Seed 11607129: a changed posting got a credit note, whose number a later one had already. */
  @Test
  void a_late_decision_on_a_hold_changes_nothing_that_was_posted_before() {
    for (CardEvent last : List.of(CANCEL, REMOVE_COLA)) {
      CardStory held =
          told(
              LEVEL_12,
              Start.Paying.CARD_HOLD,
              OUTBOX_STALLS,
              ADD_JUICE,
              HAND_OVER,
              REFUND_IN_CASH,
              REMOVE_COLA,
              last);

      CardStory decided = requireNonNull(held.then(CATCH_UP));

      assertThat(decided.entries()).containsAll(held.entries());
    }
  }

  @Test
  void a_stopped_refund_is_replaced_if_the_customer_has_paid_its_amount_at_the_door() {
    CardStory story =
        told(
            LEVEL_12,
            Start.Paying.IDEAL,
            READY,
            STRIPE_GOES_SILENT,
            CANCEL,
            REOPEN,
            HAND_OVER,
            DASHBOARD_REFUND,
            CATCH_UP);

    assertThat(story.balance().overpaidPence()).isZero();
    assertThat(story.balance().refundedPence()).isEqualTo(story.balance().collectedPence());
  }

  @Test
  void a_late_report_moves_no_event_behind_the_correction_that_has_followed_it() {
    CardStory story =
        told(
            LEVEL_12,
            Start.Paying.IDEAL,
            ANSWER_IS_LATE,
            DASHBOARD_REFUND,
            HAND_OVER,
            ADD_JUICE,
            REMOVE_COLA);

    assertThat(requireNonNull(story.then(CATCH_UP)).entries()).containsAll(story.entries());
  }

  /** Seed 11308785: other refunds have covered a part of a failed one, and then no longer do. */
  @Test
  void a_debt_that_returns_forgives_nothing_that_is_due() {
    CardStory story =
        told(
            LEVEL_12,
            Start.Paying.IDEAL,
            REMOVE_COLA,
            READY,
            REFUND_FAILS,
            REFUND_ALL,
            DASHBOARD_REFUND,
            ADD_JUICE,
            REFUND_IS_CANCELLED);

    assertThat(story.balance().duePence()).isEqualTo(Dish.JUICE.pence);
  }

  /** Seed 11808081. */
  @Test
  void a_refund_that_pays_a_part_of_a_debt_forgives_nothing_that_is_due() {
    CardStory story =
        told(
            LEVEL_12,
            Start.Paying.IDEAL,
            REMOVE_COLA,
            READY,
            REFUND_FAILS,
            REFUND_ALL,
            ADD_JUICE,
            DASHBOARD_REFUND,
            REFUND_IS_CANCELLED);

    assertThat(story.balance().duePence()).isEqualTo(Dish.JUICE.pence);
  }

  /** Seed 11832249. */
  @Test
  void a_debt_that_shrinks_after_a_refund_by_line_forgives_nothing_that_is_due() {
    CardStory story =
        told(
            LEVEL_12,
            Start.Paying.IDEAL,
            READY,
            DASHBOARD_REFUND,
            REFUND_ALL,
            REFUND_IS_CANCELLED,
            REFUND_FAILS,
            REFUND_COLA,
            REFUND_ALL,
            ADD_JUICE,
            DASHBOARD_REFUND);

    assertThat(story.balance().duePence()).isEqualTo(Dish.JUICE.pence);
  }

  /** Seed 11930649. The removal has turned the refund into one of an overpayment. */
  @Test
  void a_cancelled_refund_that_a_removal_took_over_goes_to_the_card_if_the_door_paid_it_again() {
    CardStory story =
        told(
            LEVEL_12,
            Start.Paying.IDEAL,
            READY,
            REFUND_MORE_THAN_A_COLA,
            REMOVE_COLA,
            CANCEL,
            REOPEN,
            HAND_OVER,
            REFUND_IS_CANCELLED);

    assertThat(story.balance().overpaidPence()).isZero();
  }

  @Test
  void a_debt_that_returns_because_the_refund_that_paid_it_has_ended_forgives_nothing() {
    for (CardEvent end : List.of(REFUND_FAILS, REFUND_IS_CANCELLED)) {
      CardStory story =
          told(
              LEVEL_12,
              Start.Paying.IDEAL,
              READY,
              CANCEL,
              REOPEN,
              REFUND_FAILS,
              DASHBOARD_REFUND,
              end);

      assertThat(story.balance().duePence()).isEqualTo(story.balance().owedPence());
    }
  }

  @Test
  void a_failed_refund_beyond_the_payment_makes_nothing_due_when_its_debt_returns() {
    CardStory story =
        told(
            LEVEL_12,
            Start.Paying.IDEAL,
            READY,
            REFUND_IN_CASH,
            REFUND_ALL,
            DASHBOARD_REFUND,
            REFUND_FAILS,
            REFUND_IS_CANCELLED);

    assertThat(story.balance().duePence()).isZero();
  }

  /** Seed 12069057. */
  @Test
  void what_stripe_has_refunded_too_much_cannot_be_refunded_again_of_the_money_from_the_door() {
    CardStory story =
        told(
            LEVEL_12,
            Start.Paying.IDEAL,
            SWITCH_TO_DOOR,
            HAND_OVER,
            REFUND_FAILS,
            REPAY,
            DASHBOARD_REFUND);

    assertThat(story.balance().refundablePence()).isEqualTo(story.balance().collectedPence() - 30);
  }

  @Test
  void a_refund_that_waits_for_the_capture_of_a_released_order_is_not_refunded_too_much() {
    CardStory story =
        told(
            LEVEL_11,
            Start.Paying.CARD_HOLD,
            STRIPE_GOES_SILENT,
            READY,
            REMOVE_COLA,
            HAND_OVER_WITH_TIP);

    assertThat(story.balance().refundablePence()).isEqualTo(Step.TIP_PENCE);
  }

  @Test
  void a_debt_that_is_repaid_leaves_no_overpayment_for_a_later_refund() {
    CardStory story =
        told(
            LEVEL_12,
            Start.Paying.IDEAL,
            READY,
            CANCEL,
            REOPEN,
            REFUND_FAILS,
            DASHBOARD_REFUND,
            REPAY,
            REFUND_IS_CANCELLED);

    CardStory refunded = requireNonNull(story.then(DASHBOARD_REFUND));

    assertThat(refunded.balance().duePence()).isEqualTo(story.balance().duePence());
  }

  @Test
  void a_repaid_debt_leaves_another_one_its_overpayment_if_one_refund_has_lowered_both() {
    CardStory owed =
        told(
            LEVEL_12,
            Start.Paying.IDEAL,
            READY,
            REMOVE_COLA,
            REFUND_FAILS,
            REMOVE_COLA,
            REFUND_FAILS);
    CardStory lowered = continued(owed, DASHBOARD_REFUND_MOST, REPAY, ADD_JUICE);

    CardStory story = continued(lowered, REFUND_IS_CANCELLED);

    assertThat(story.balance().owedPence()).isEqualTo(Dish.COLA.pence);
    assertThat(story.balance().duePence()).isEqualTo(Dish.JUICE.pence - Dish.COLA.pence / 2);
  }

  @Test
  void a_released_order_keeps_its_receipt_if_its_hold_lapses_after_a_switch_to_the_door() {
    CardStory held =
        told(
            LEVEL_11, Start.Paying.CARD_HOLD, STRIPE_GOES_SILENT, READY, SWITCH_TO_DOOR, HAND_OVER);

    CardStory lapsed = continued(held, REMOVE_COLA, HOLD_EXPIRES, CATCH_UP);

    assertThat(lapsed.receipts())
        .map(receipt -> receipt.contents().totalPence())
        .containsExactly(held.balance().collectedPence() - Dish.COLA.pence);
  }

  @Test
  void a_refund_in_the_dashboard_lowers_no_price_that_is_to_be_paid_at_the_door() {
    CardStory switched = told(LEVEL_12, Start.Paying.IDEAL, STRIPE_GOES_SILENT, SWITCH_TO_DOOR);
    long pence = switched.balance().refundingPence();

    CardStory story = continued(switched, DASHBOARD_REFUND_ALL, CATCH_UP);

    assertThat(story.balance().refundedPence()).isEqualTo(pence);
    assertThat(story.balance().duePence()).isEqualTo(pence);
  }

  @Test
  void a_stopped_refund_that_is_made_lowers_no_price_that_is_to_be_paid_at_the_door() {
    CardStory switched = told(LEVEL_12, Start.Paying.IDEAL, STRIPE_GOES_SILENT, SWITCH_TO_DOOR);
    long pence = switched.balance().refundingPence();
    CardStory stopped = continued(switched, DASHBOARD_REFUND_ALL, CATCH_UP);

    CardStory story =
        continued(
            stopped, STRIPE_GOES_SILENT, REFUND_IS_CANCELLED, STOPPED_REFUND_IS_MADE, CATCH_UP);

    assertThat(story.balance().duePence()).isEqualTo(pence);
  }

  @Test
  void a_debt_that_shrinks_after_a_switch_to_the_door_sells_no_refunded_dish_again() {
    CardStory story =
        told(
            LEVEL_12,
            Start.Paying.IDEAL,
            ADD_JUICE,
            HAND_OVER,
            REFUND_ALL,
            SWITCH_TO_DOOR,
            REFUND_FAILS,
            DASHBOARD_REFUND);

    assertThat(story.balance().duePence()).isZero();
  }

  @Test
  void a_debt_that_returns_after_a_switch_to_the_door_still_lowers_the_price() {
    CardStory switched =
        told(
            LEVEL_12,
            Start.Paying.IDEAL,
            REFUND_MORE_THAN_A_COLA,
            REFUND_FAILS,
            STRIPE_GOES_SILENT,
            SWITCH_TO_DOOR);

    CardStory story = continued(switched, DASHBOARD_REFUND_ALL, CATCH_UP, REFUND_IS_CANCELLED);

    assertThat(story.balance().duePence()).isEqualTo(switched.balance().duePence());
  }

  @Test
  void a_debt_that_returns_after_the_door_has_paid_still_lowers_the_price() {
    CardStory story =
        told(
            LEVEL_12,
            Start.Paying.IDEAL,
            REFUND_MORE_THAN_A_COLA,
            REFUND_FAILS,
            STRIPE_GOES_SILENT,
            SWITCH_TO_DOOR,
            HAND_OVER,
            DASHBOARD_REFUND_ALL,
            CATCH_UP,
            REFUND_IS_CANCELLED);

    assertThat(story.balance().duePence()).isZero();
    assertThat(story.balance().overpaidPence()).isZero();
  }

  @Test
  void a_debt_that_shrinks_after_a_removal_forgives_no_dish_that_was_added_since() {
    CardStory story =
        told(
            LEVEL_12,
            Start.Paying.IDEAL,
            REFUND_ALL,
            REMOVE_COLA,
            ADD_JUICE,
            REFUND_FAILS,
            DASHBOARD_REFUND);

    assertThat(story.balance().duePence()).isEqualTo(Dish.JUICE.pence);
  }

  @Test
  void a_refund_that_lowers_two_debts_makes_nothing_due() {
    CardStory story =
        told(
            LEVEL_12,
            Start.Paying.IDEAL,
            REMOVE_COLA,
            STRIPE_REFUSES,
            REFUND_COLA,
            READY,
            DASHBOARD_REFUND_MOST,
            CATCH_UP);

    assertThat(story.balance().duePence()).isZero();
  }

  @Test
  void a_debt_that_shrinks_while_its_order_is_cancelled_still_lowers_the_price_after_a_reopening() {
    CardStory owed =
        told(LEVEL_12, Start.Paying.IDEAL, READY, REFUND_MORE_THAN_A_COLA, REFUND_FAILS);

    CardStory story = continued(owed, CANCEL, DASHBOARD_REFUND, REOPEN);

    assertThat(story.balance().duePence()).isEqualTo(owed.balance().refundablePence());
  }

  @Test
  void a_refund_that_pays_a_debt_issues_no_receipt_for_an_unpaid_dish() {
    CardStory owed =
        told(LEVEL_12, Start.Paying.IDEAL, HAND_OVER, REMOVE_COLA, REFUND_FAILS, ADD_JUICE);

    assertThat(continued(owed, DASHBOARD_REFUND_ALL).receipts()).isEqualTo(owed.receipts());
  }

  @Test
  void a_refund_beyond_the_payment_that_is_cancelled_causes_no_automatic_refund() {
    CardStory repaid =
        told(LEVEL_12, Start.Paying.IDEAL, READY, REFUND_MORE_THAN_A_COLA, REFUND_FAILS, REPAY);

    CardStory story = continued(repaid, DASHBOARD_REFUND_ALL, REFUND_IS_CANCELLED);

    assertThat(story.balance()).isEqualTo(repaid.balance());
  }

  @Test
  void a_debt_for_an_overpayment_lowers_no_price_when_a_refund_beyond_the_payment_is_cancelled() {
    CardStory owed =
        told(
            LEVEL_12,
            Start.Paying.IDEAL,
            SWITCH_TO_DOOR,
            REFUND_FAILS,
            HAND_OVER,
            DASHBOARD_REFUND_MOST,
            REPAY,
            REFUND_FAILS);

    CardStory story = continued(owed, DASHBOARD_REFUND_ALL, REFUND_IS_CANCELLED);

    assertThat(story.balance()).isEqualTo(owed.balance());
  }

  @Test
  void a_debt_that_has_returned_whole_takes_no_more_off_the_sale_when_it_returns_again() {
    CardStory owed =
        told(
            LEVEL_12,
            Start.Paying.IDEAL,
            DASHBOARD_REFUND_MOST,
            REFUND_FAILS,
            HAND_OVER_WITH_TIP,
            DASHBOARD_REFUND_ALL,
            REFUND_COLA,
            ADD_JUICE,
            REFUND_IS_CANCELLED);

    CardStory story = continued(owed, DASHBOARD_REFUND_ALL, REFUND_IS_CANCELLED);

    assertThat(story.balance()).isEqualTo(owed.balance());
  }

  @Test
  void a_debt_that_returns_in_two_steps_lowers_the_price_as_much_as_at_first() {
    CardStory owed =
        told(
            LEVEL_12,
            Start.Paying.IDEAL,
            REMOVE_COLA,
            REMOVE_COLA,
            REFUND_MORE_THAN_A_COLA,
            READY,
            REFUND_ALL,
            REFUND_FAILS,
            DASHBOARD_REFUND_ALL);

    CardStory story =
        continued(owed, REFUND_IS_CANCELLED, REFUND_IS_CANCELLED, REFUND_IS_CANCELLED);

    assertThat(story.balance().refundablePence()).isZero();
  }

  @Test
  void a_dish_whose_refund_has_failed_stays_free_when_that_debt_shrinks() {
    CardStory owed =
        told(
            LEVEL_12,
            Start.Paying.IDEAL,
            ADD_JUICE,
            REFUND_MORE_THAN_A_COLA,
            REFUND_COLA,
            REFUND_FAILS,
            REFUND_IS_CANCELLED);

    CardStory story = continued(owed, DASHBOARD_REFUND_MOST);

    assertThat(story.balance().duePence()).isEqualTo(owed.balance().duePence());
  }
}

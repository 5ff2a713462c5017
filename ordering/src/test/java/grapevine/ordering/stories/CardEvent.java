package grapevine.ordering.stories;

import org.jspecify.annotations.NullMarked;

/** What can happen to an order after it was paid online, in a {@link CardSearch}. */
@NullMarked
enum CardEvent {
  READY(Kind.READY, "the food is ready"),
  REMOVE_COLA(Kind.REMOVAL, "a cola is removed"),
  ADD_JUICE(Kind.ADDITION, "a juice is added"),
  SWITCH_TO_DOOR(Kind.SWITCH, "the customer's switch to the door arrives"),
  HAND_OVER(Kind.HAND_OVER, "the food is handed over for what is due"),
  HAND_OVER_WITH_TIP(Kind.HAND_OVER, "the food is handed over for what is due and a tip of 1.00"),
  REFUND_COLA(Kind.REFUND, "staff refund a cola by its line"),
  REFUND_MORE_THAN_A_COLA(Kind.REFUND, "staff refund 4.00"),
  REFUND_IN_CASH(Kind.REFUND, "staff refund 1.50 in cash"),
  REFUND_ALL(Kind.REFUND, "staff refund all that is left"),
  CANCEL(Kind.CANCELLATION, "the order is cancelled"),
  REOPEN(Kind.REOPENING, "somebody who has not heard of the cancellation goes on"),
  STRIPE_GOES_SILENT(Kind.DELAY, "calls stop reaching Stripe"),
  ANSWER_IS_LATE(Kind.DELAY, "the report of Stripe's next answer is held up"),
  STRIPE_REFUSES(Kind.DELAY, "Stripe begins to refuse refunds"),
  OUTBOX_STALLS(Kind.DELAY, "the outbox stalls with its next update under way"),
  CATCH_UP(Kind.CATCHING_UP, "all that was late arrives"),
  CATCH_UP_WITHOUT_UPDATE(
      Kind.CATCHING_UP, "the update that was held up is lost, and the outbox goes on"),
  HOLD_EXPIRES(Kind.EXPIRY, "the hold expires"),
  DASHBOARD_REFUND(Kind.STRIPE_REFUNDS, "somebody refunds 0.30 in Stripe's dashboard"),
  DASHBOARD_REFUND_MOST(Kind.STRIPE_REFUNDS, "somebody refunds all but 1.50 in Stripe's dashboard"),
  DASHBOARD_REFUND_ALL(
      Kind.STRIPE_REFUNDS, "somebody refunds all that is left in Stripe's dashboard"),
  STOPPED_REFUND_IS_MADE(Kind.STRIPE_REFUNDS, "Stripe makes a stopped refund all the same"),
  REFUND_FAILS(Kind.STRIPE_UNDOES, "the newest refund fails at Stripe"),
  REFUND_IS_CANCELLED(Kind.STRIPE_UNDOES, "the oldest refund is cancelled at Stripe"),
  REPAY(Kind.REPAYMENT, "staff repay a failed refund"),
  SETTLE(Kind.SETTLEMENT, "a manager settles the surprise by the first choice, through Stripe"),
  SETTLE_OTHERWISE(Kind.SETTLEMENT, "a manager settles the surprise by the last choice, in cash"),
  UPGRADE(Kind.UPGRADE, "the upgrade is finished"),
  OLD_RECORDS_ARE_SEARCHED(Kind.UPGRADE, "the reconciliation searches the older records");

  /** A search can cap how often the events of one kind happen in a story. */
  enum Kind {
    READY,
    REMOVAL,
    ADDITION,
    SWITCH,
    HAND_OVER,
    REFUND,
    CANCELLATION,
    REOPENING,
    DELAY,
    CATCHING_UP,
    EXPIRY,
    STRIPE_REFUNDS,
    STRIPE_UNDOES,
    REPAYMENT,
    SETTLEMENT,
    UPGRADE
  }

  final Kind kind;
  final String words;

  CardEvent(Kind kind, String words) {
    this.kind = kind;
    this.words = words;
  }
}

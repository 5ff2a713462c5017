package grapevine.simulator.client;

import grapevine.common.Hash128;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.Query;
import grapevine.ordering.orders.Correction;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.ProviderStatus.Refunded;
import grapevine.simulator.history.MoneyChecker;
import grapevine.simulator.history.ObservedCorrection;
import grapevine.simulator.history.ObservedPurchase;
import grapevine.simulator.world.VirtualTimeScheduler;
import java.util.Optional;

/**
 * Simulates users who find that a cluster restored from a backup has forgotten their payments and
 * refunds. The owner requests each missing refund again, and customers pay again on every payment
 * page that their orders show. These repeated payments and refunds must not move money a second
 * time, which {@link MoneyChecker} checks.
 */
record PaymentRetriesAfterRestore(PaymentWorkload workload) {
  private static final long PAUSE_MICROS = 200 * VirtualTimeScheduler.MILLI;

  /** The checker refuses the new refund if it is made, unless the lost one was cancelled. */
  void refundAgain(ObservedPurchase purchase) {
    shown(purchase)
        .ifPresent(
            order -> {
              for (ProviderStatus page : workload.provider().model().statementsOf(order.id())) {
                page.refunds().stream()
                    .filter(
                        made ->
                            order.payment().refunds().stream()
                                .noneMatch(known -> known.id().equals(made.id())))
                    .forEach(made -> ask(purchase, order, made));
              }
            });
  }

  void payAgain(ObservedPurchase purchase) {
    Optional<Order> waiting = shown(purchase).filter(order -> order.payment().payBy() != null);
    waiting
        .map(order -> order.payment().url())
        .map(PayingCustomer::pageOf)
        .ifPresent(workload.provider()::pay);
    if (waiting.isPresent()) {
      workload.later(PAUSE_MICROS, () -> payAgain(purchase));
    }
  }

  private void ask(ObservedPurchase purchase, Order order, Refunded lost) {
    Hash128 hash = DerivedIds.callId(order.id(), "again " + lost.id());
    purchase.askedAgain(hash.hex(), lost.id());
    ObservedCorrection observed =
        new ObservedCorrection(
            new Correction.Refunding(lost.pence(), "Again", null, null, null, null));
    new Corrections(workload, workload.client("owner " + hash.hex()), order)
        .make(
            hash,
            observed,
            () -> {
              if (!observed.hasAnswer()) {
                workload.later(PAUSE_MICROS, () -> ask(purchase, order, lost));
              }
            });
  }

  private Optional<Order> shown(ObservedPurchase purchase) {
    Query<?> query = new OrderQuery.GetOrder(purchase.orderId(), purchase.customerId());
    return workload.answerOf(workload.world.replicaNames().get(0), query)
            instanceof OrderQuery.FoundOrder found
        ? Optional.of(found.order())
        : Optional.empty();
  }
}

package grapevine.simulator.client;

import grapevine.common.Hash128;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.orders.Actor;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderTransition;
import grapevine.ordering.orders.OrderPayment;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.RefundOrder;
import grapevine.ordering.orders.RemoveOrderItems;
import grapevine.ordering.payments.MarkRefundRepaid;
import grapevine.ordering.payments.InMemoryPaymentProvider;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.simulator.check.Mark;
import grapevine.simulator.client.SequentialClient.Request;
import grapevine.simulator.history.Purchase;
import grapevine.simulator.world.Dice;
import grapevine.simulator.world.Timeline;
import java.util.List;

/** The restaurant owner in a {@link PaymentWorkload}, who is also the cluster's operator. The owner issues refunds, sometimes from two screens concurrently or in the payment provider's dashboard. The owner also repays failed refunds and corrects orders. */
final class RefundingOwner {
  private static final long LOOK_MICROS = 200 * Timeline.MILLI;
  private static final Viewer OPERATOR = new Viewer("owner", "owner", Role.OPERATOR);

  private final PaymentWorkload workload;
  private final SequentialClient owner;
  private final Dice dice;
  private int refunds;

  RefundingOwner(String name, PaymentWorkload workload) {
    this.workload = workload;
    this.owner = workload.client(name);
    this.dice = owner.dice();
  }

  void look() {
    if (workload.isOver) {
      return;
    }
    List<Purchase> cooked = workload.cooked();
    if (cooked.isEmpty()) {
      owner.after(LOOK_MICROS, this::look);
      return;
    }
    Purchase purchase = dice.pick(cooked);
    owner.check(
        new OrderQuery.GetOrder(purchase.orderId(), OPERATOR),
        answer -> {
          if (answer instanceof OrderQuery.FoundOrder found && !workload.isClosed()) {
            see(purchase, found);
          }
        },
        () -> owner.after(LOOK_MICROS, this::look));
  }

  private void see(Purchase purchase, OrderQuery.FoundOrder found) {
    Order order = found.order();
    boolean isCompleted = found.exactStatus() == OrderStatus.COMPLETED;
    for (OrderPayment.Refunded refund : order.payment().refunds()) {
      if (refund.state() == Refund.State.FAILED && dice.chance(0.3)) {
        repay(purchase, refund.id());
      }
    }
    if (order.refundablePence() > 0 && dice.chance(0.5)) {
      refund(purchase, order);
      if (dice.chance(0.3)) {
        refund(purchase, order);
      }
    }
    if (isCompleted && dice.chance(0.15)) {
      correct(purchase);
    } else if (!found.exactStatus().isLost() && dice.chance(0.05)) {
      workload.move(workload.beside(owner), purchase, OrderTransition.OPERATOR_CANCELS, null, () -> {});
    }
    if (dice.chance(0.05)) {
      workload.later(LOOK_MICROS, () -> refundInDashboard(purchase));
    }
  }

  private void refund(Purchase purchase, Order seen) {
    Hash128 hash = DerivedIds.callId(owner.name, "refund " + refunds++);
    String id = DerivedIds.orderId(hash);
    long pence =
        dice.chance(0.2)
            ? seen.refundablePence()
            : Math.min(seen.refundablePence(), dice.between(1, 4) * 50L);
    Request request =
        new Request(
            hash,
            at ->
                new RefundOrder(
                    seen.id(),
                    seen.restaurantId(),
                    id,
                    pence,
                    seen.collectedPence(),
                    Actor.RESTAURANT,
                    "Cold",
                    workload.nowMillis()));
    purchase.askedForRefund(id, pence);
    // A double click sends the same key twice.
    for (int clicks = dice.chance(0.2) ? 2 : 1; clicks > 0; clicks--) {
      workload
          .beside(owner)
          .force(request, result -> result.ifPresent(known -> answered(purchase, id, known)));
    }
  }

  private void answered(Purchase purchase, String id, ForcedResult result) {
    boolean isGranted = result instanceof ForcedResult.Done;
    purchase.refundAnswered(id, isGranted);
    workload.reached(isGranted ? Mark.REFUND_GRANTED : Mark.REFUND_TOO_LARGE);
  }

  private void repay(Purchase purchase, String refundId) {
    purchase.repaid(refundId);
    Hash128 hash = DerivedIds.callId(owner.name, "repay " + purchase.orderId() + refundId);
    workload
        .beside(owner)
        .force(new Request(hash, at -> new MarkRefundRepaid(purchase.orderId(), refundId)), result -> {});
  }

  private void correct(Purchase purchase) {
    List<RemoveOrderItems.RemainingQuantity> left = List.of(new RemoveOrderItems.RemainingQuantity(0, 1));
    workload
        .beside(owner)
        .update(
            new Request(
                DerivedIds.callId(owner.name, "correct " + purchase.orderId()),
                at ->
                    new RemoveOrderItems(
                        purchase.orderId(), left, "A pie was missing", workload.nowMillis(), true)),
            () -> workload.reached(Mark.ORDER_CORRECTED),
            () -> {});
  }

  private void refundInDashboard(Purchase purchase) {
    InMemoryPaymentProvider provider = workload.provider().model();
    for (ProviderStatus page : provider.statementsOf(purchase.orderId())) {
      if (provider.refundAtProvider(page.checkoutId(), 30)) {
        workload.reached(Mark.REFUNDED_IN_DASHBOARD);
      }
    }
  }
}

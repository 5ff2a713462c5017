package grapevine.simulator.client;

import grapevine.common.Hash128;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.Operation;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.CorrectSale;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.orders.OrderPayment;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.OrderTransition;
import grapevine.ordering.orders.RemoveOrderItems;
import grapevine.ordering.payments.InMemoryPaymentProvider;
import grapevine.ordering.payments.MarkRefundRepaid;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.Refund;
import grapevine.simulator.check.CoverageMark;
import grapevine.simulator.client.SequentialClient.Request;
import grapevine.simulator.history.ObservedPurchase;
import grapevine.simulator.world.SeededRandom;
import grapevine.simulator.world.VirtualTimeScheduler;
import java.util.List;

/**
 * The restaurant owner in a {@link PaymentWorkload}, who is also the cluster's operator. The owner
 * issues {@link Corrections refunds}, sometimes from two screens concurrently or in the payment
 * provider's dashboard. The owner also repays failed refunds and corrects orders.
 */
final class RefundingOwner {
  private static final long LOOK_MICROS = 200 * VirtualTimeScheduler.MILLI;
  private static final Viewer OPERATOR = new Viewer("owner", "owner", Role.OPERATOR);

  private final PaymentWorkload workload;
  private final SequentialClient owner;
  private final SeededRandom random;

  RefundingOwner(String name, PaymentWorkload workload) {
    this.workload = workload;
    this.owner = workload.client(name);
    this.random = owner.random();
  }

  void look() {
    if (workload.isOver) {
      return;
    }
    List<ObservedPurchase> cooked = workload.cooked();
    if (cooked.isEmpty()) {
      owner.after(LOOK_MICROS, this::look);
      return;
    }
    ObservedPurchase purchase = random.pick(cooked);
    owner.check(
        new OrderQuery.GetOrder(purchase.orderId(), OPERATOR),
        answer -> {
          if (answer instanceof OrderQuery.FoundOrder found && !workload.isClosed()) {
            see(purchase, found);
          }
        },
        () -> owner.after(LOOK_MICROS, this::look));
  }

  private void see(ObservedPurchase purchase, OrderQuery.FoundOrder found) {
    Order order = found.order();
    workload.checker(purchase).checkAsked(order);
    boolean isCompleted = found.exactStatus() == OrderStatus.COMPLETED;
    for (OrderPayment.Refunded refund : order.payment().refunds()) {
      if (refund.state() == Refund.State.FAILED && random.chance(0.3)) {
        repay(purchase, refund.id(), refund.pence());
      }
    }
    Corrections corrections = new Corrections(workload, owner, order);
    if (order.balance().refundablePence() > 0 && random.chance(0.5)) {
      corrections.readNotes(
          left -> {
            for (int screens = random.chance(0.3) ? 2 : 1; screens > 0; screens--) {
              corrections.refund(left, 0.3, purchase.refunds());
            }
          });
    } else if (!order.refunds().isEmpty()) {
      corrections.readNotes(left -> {});
    }
    if (isCompleted && random.chance(0.15)) {
      correct(purchase);
    } else if (!found.exactStatus().isLost() && random.chance(0.05)) {
      workload.move(workload.beside(owner), purchase, OrderTransition.OPERATOR_CANCELS, () -> {});
    }
    if (random.chance(0.05) && workload.hasLevel(FeatureLevel.SURPRISES)) {
      workload.later(LOOK_MICROS, () -> refundInDashboard(purchase));
    }
  }

  private void repay(ObservedPurchase purchase, String refundId, long pence) {
    Hash128 hash = DerivedIds.callId(owner.name, "repay " + purchase.orderId() + refundId);
    PaymentMethod method = random.chance(0.5) ? PaymentMethod.CASH : null;
    MarkRefundRepaid mark =
        new MarkRefundRepaid(purchase.orderId(), refundId, workload.nowMillis(), method);
    workload.forceUntilAnswered(
        owner, new Request(hash, at -> mark), () -> purchase.repaid(refundId, pence));
  }

  private void correct(ObservedPurchase purchase) {
    List<RemoveOrderItems.RemainingQuantity> left =
        List.of(new RemoveOrderItems.RemainingQuantity(0, 1));
    String id = purchase.orderId();
    long now = workload.nowMillis();
    boolean cancels = random.chance(0.2);
    Operation event =
        cancels
            ? new OrderCommand(id, null, ActorRole.OPERATOR, OrderCommandKind.CANCEL, "Fraud", now)
            : new RemoveOrderItems(id, left, "A pie was missing", now, true);
    Hash128 hash = DerivedIds.callId(owner.name, (cancels ? "undo " : "correct ") + id);
    workload
        .beside(owner)
        .force(
            new Request(hash, at -> new CorrectSale(hash.hex(), PaymentWorkload.RESTAURANT, event)),
            result -> workload.reachedIf(result.isPresent(), CoverageMark.ORDER_CORRECTED));
  }

  private void refundInDashboard(ObservedPurchase purchase) {
    InMemoryPaymentProvider provider = workload.provider().model();
    for (ProviderStatus page : provider.statementsOf(purchase.orderId())) {
      if (provider.refundAtProvider(page.checkoutId(), 30)) {
        workload.reached(CoverageMark.REFUNDED_IN_DASHBOARD);
        workload.deliverAtLast(purchase.orderId());
      }
    }
  }
}

package grapevine.simulator.client;

import grapevine.common.Hash128;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedResult;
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
import grapevine.ordering.orders.RefundOrder;
import grapevine.ordering.orders.Refundable;
import grapevine.ordering.orders.RefundableLine;
import grapevine.ordering.orders.RemoveOrderItems;
import grapevine.ordering.payments.InMemoryPaymentProvider;
import grapevine.ordering.payments.MarkRefundRepaid;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.payments.RefundedLine;
import grapevine.ordering.takings.LedgerQuery;
import grapevine.simulator.check.CoverageMark;
import grapevine.simulator.client.SequentialClient.Request;
import grapevine.simulator.history.ObservedPurchase;
import grapevine.simulator.world.SeededRandom;
import grapevine.simulator.world.VirtualTimeScheduler;
import java.util.List;

/**
 * The restaurant owner in a {@link PaymentWorkload}, who is also the cluster's operator. The owner
 * issues refunds by amount and by line, sometimes from two screens concurrently or in the payment
 * provider's dashboard. The owner also repays failed refunds and corrects orders.
 */
final class RefundingOwner {
  private static final long LOOK_MICROS = 200 * VirtualTimeScheduler.MILLI;
  private static final Viewer OPERATOR = new Viewer("owner", "owner", Role.OPERATOR);

  private final PaymentWorkload workload;
  private final SequentialClient owner;
  private final SeededRandom random;
  private int refunds;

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
    if (order.balance().refundablePence() > 0 && random.chance(0.5)) {
      refund(purchase, order);
      if (random.chance(0.3)) {
        refund(purchase, order);
      }
    }
    if (isCompleted && random.chance(0.15)) {
      correct(purchase);
    } else if (!found.exactStatus().isLost() && random.chance(0.05)) {
      workload.move(
          workload.beside(owner), purchase, OrderTransition.OPERATOR_CANCELS, null, () -> {});
    }
    if (random.chance(0.05)) {
      workload.later(LOOK_MICROS, () -> refundInDashboard(purchase));
    }
  }

  private void refund(ObservedPurchase purchase, Order seen) {
    if (random.chance(0.25)) {
      workload
          .beside(owner)
          .check(
              new LedgerQuery.GetCreditNotes(seen.id(), OPERATOR),
              answer -> {
                if (answer instanceof LedgerQuery.FoundCreditNotes found) {
                  refundLine(purchase, seen, found.refundable());
                }
              },
              () -> {});
      return;
    }
    long pence =
        random.chance(0.2)
            ? seen.balance().refundablePence()
            : Math.min(seen.balance().refundablePence(), random.between(1, 4) * 50L);
    refund(purchase, seen, pence, null);
  }

  private void refundLine(ObservedPurchase purchase, Order seen, Refundable left) {
    if (left.overpaidPence() > 0 || left.lines().isEmpty()) {
      return;
    }
    if (left.deliveryPence() != null && random.chance(0.5)) {
      List<RefundedLine> fee = List.of(RefundedLine.DELIVERY_FEE);
      refund(
          purchase, seen, left.deliveryPence(), new RefundOrder.ByLine(fee, left.journalItems()));
      return;
    }
    RefundableLine line = random.pick(left.lines());
    List<RefundedLine> one = List.of(new RefundedLine(line.line(), 1));
    refund(purchase, seen, line.priceOf(1), new RefundOrder.ByLine(one, left.journalItems()));
  }

  /**
   * @param byLine null for a refund by amount
   */
  private void refund(
      ObservedPurchase purchase, Order seen, long pence, RefundOrder.ByLine byLine) {
    Hash128 hash = DerivedIds.callId(owner.name, "refund " + refunds++);
    String id = DerivedIds.orderId(hash);
    Request request =
        new Request(
            hash,
            at ->
                new RefundOrder(
                    seen.id(),
                    seen.restaurantId(),
                    id,
                    pence,
                    seen.balance().collectedPence(),
                    ActorRole.RESTAURANT,
                    "Cold",
                    workload.nowMillis(),
                    byLine));
    purchase.askedForRefund(id, pence);
    // A double click sends the same key twice.
    for (int clicks = random.chance(0.2) ? 2 : 1; clicks > 0; clicks--) {
      workload
          .beside(owner)
          .force(
              request, result -> result.ifPresent(known -> answered(purchase, id, byLine, known)));
    }
  }

  private void answered(
      ObservedPurchase purchase, String id, RefundOrder.ByLine byLine, ForcedResult result) {
    boolean isGranted = result instanceof ForcedResult.Done;
    purchase.refundAnswered(id, isGranted);
    workload.reachedIf(isGranted, CoverageMark.REFUND_GRANTED);
    if (isGranted && byLine != null) {
      boolean isFee = byLine.lines().contains(RefundedLine.DELIVERY_FEE);
      workload.reached(isFee ? CoverageMark.FEE_REFUNDED : CoverageMark.REFUNDED_BY_LINE);
    }
    workload.reachedIf(
        result instanceof ForcedResult.RefundTooLarge, CoverageMark.REFUND_TOO_LARGE);
  }

  private void repay(ObservedPurchase purchase, String refundId, long pence) {
    purchase.repaid(refundId, pence);
    Hash128 hash = DerivedIds.callId(owner.name, "repay " + purchase.orderId() + refundId);
    workload
        .beside(owner)
        .force(
            new Request(
                hash,
                at -> new MarkRefundRepaid(purchase.orderId(), refundId, workload.nowMillis())),
            result -> {});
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

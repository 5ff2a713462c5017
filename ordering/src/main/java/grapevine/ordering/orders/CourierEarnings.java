package grapevine.ordering.orders;

import grapevine.ordering.FulfilmentType;
import grapevine.ordering.books.Credit;
import grapevine.ordering.books.Entry;
import grapevine.ordering.books.ReportedPaymentMethod;
import grapevine.ordering.marketplace.CourierFee;
import grapevine.ordering.marketplace.CourierPay;
import grapevine.ordering.marketplace.DeliveryEarning;
import grapevine.ordering.marketplace.PayPromise;
import grapevine.ordering.orders.OrderStorageSchema.ClaimFact;
import grapevine.ordering.state.LamportOrdered;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What an order offers to public couriers, and what they have earned with it. A courier earns the
 * promised pay by picking the order up. Nothing that the restaurant does afterwards is read here,
 * except for its corrections of a tip at the door.
 */
@NullMarked
public record CourierEarnings(OrderAccount order) {

  private static final long LATE_PICK_UP_MILLIS = TimeUnit.DAYS.toMillis(1);

  /** What a claim would promise this courier now. Empty once the order has ended. */
  public Optional<PayPromise> offerTo(String courier) {
    CourierFee fee = Fulfilment.of(order.placed(), AmendOrder.in(order.operations())).courierFee();
    return fee == null || order.status().isFinal()
        ? Optional.empty()
        : Optional.of(new PayPromise(courier, fee, prepaidTipPence()));
  }

  /** Usually there is one at most. There are more if the delivery has changed hands. */
  public List<DeliveryEarning> earned() {
    return order.promises().stream().filter(this::isEarned).map(this::earningOf).toList();
  }

  /**
   * Until when a pick-up can earn the pay although this courier has lost the delivery. Empty if the
   * courier cannot have taken the food, or if their pick-up has arrived in time.
   */
  public Optional<Long> latePickUpUntilMillis(String courier) {
    return ClaimFact.promiseTo(courier, order.promises())
        .filter(
            it -> it.latePickUpBarred() == null && !hasPickedUp(it) && wasReadyForPublicCourier())
        .flatMap(
            it ->
                order.events().stream()
                    .map(event -> event.operation().atMillis())
                    .max(Long::compare))
        .map(lastEventMillis -> lastEventMillis + LATE_PICK_UP_MILLIS);
  }

  /** Whether the pay was earned or lowered at this time or later. */
  public boolean hasChangedSince(long millis) {
    return commands().anyMatch(it -> it.pickedUpBy() != null && it.atMillis() >= millis)
        || order.promises().stream()
            .anyMatch(
                it ->
                    (it.latePickUpMillis() != null && it.latePickUpMillis() >= millis)
                        || (it.deduction() != null && it.deduction().atMillis() >= millis));
  }

  /** As {@link Order#courierPay}. */
  @Nullable CourierPay shown() {
    OrderAccount.Driver driver = order.driver();
    Optional<PayPromise> promise =
        driver == null
            ? offerTo("")
            : ClaimFact.promiseTo(driver.id(), order.promises())
                .filter(it -> Boolean.TRUE.equals(driver.isPublic()))
                .filter(it -> !order.status().isFinal() || isEarned(it));
    return promise.map(it -> earningOf(it).pay()).orElse(null);
  }

  /** Only a refund through Stripe lowers it, because staff can make up one in person. */
  private long prepaidTipPence() {
    long refundedPence = 0;
    for (Entry entry : order.account().entries()) {
      Credit credit = entry.credit();
      if (credit != null
          && credit.tipPence() != null
          && entry.transfers().stream()
              .allMatch(it -> it.method() == ReportedPaymentMethod.ONLINE)) {
        refundedPence += credit.tipPence();
      }
    }
    long onlinePence = order.contents().tipPence() - order.tipInPersonPence();
    return Math.max(0, onlinePence - Math.max(0, refundedPence));
  }

  /** Whether the food was ever ready while it was a delivery, and no own driver was assigned. */
  private boolean wasReadyForPublicCourier() {
    boolean isReady = false;
    boolean isAssigned = false;
    FulfilmentType service = order.placed().service();
    for (OrderProgress.Event each :
        order.events().stream().sorted(LamportOrdered.BY_LAMPORT).toList()) {
      OrderEvent event = each.operation();
      if (event instanceof AssignDriver assignment) {
        isAssigned = assignment.driver() != null;
      } else if (event instanceof AmendOrder amendment && amendment.fulfilment() != null) {
        service = amendment.fulfilment().service();
      }
      isReady |= event.target() == OrderStatus.READY;
      if (isReady && !isAssigned && service == FulfilmentType.DELIVERY) {
        return true;
      }
    }
    return false;
  }

  private boolean isEarned(PayPromise promise) {
    return promise.latePickUpMillis() != null || hasPickedUp(promise) || hasDelivered(promise);
  }

  private boolean hasPickedUp(PayPromise promise) {
    return commands().anyMatch(it -> promise.courier().equals(it.pickedUpBy()));
  }

  private boolean hasDelivered(PayPromise promise) {
    OrderAccount.Driver driver = order.driver();
    // A courier who has since become one of the restaurant's own drivers is its own affair.
    boolean isOwnDriver =
        driver != null
            && driver.id().equals(promise.courier())
            && Boolean.FALSE.equals(driver.isPublic());
    return !isOwnDriver
        && commands()
            .anyMatch(
                it ->
                    it.kind() == OrderCommandKind.DELIVER
                        && promise.courier().equals(it.deliveredBy()));
  }

  private DeliveryEarning earningOf(PayPromise promise) {
    boolean hasDelivered = hasDelivered(promise);
    // If the online payment has lapsed since the claim, the door's money includes the promised tip.
    long tipAtDoorPence =
        Math.max(order.tipAtDoorPence(), order.tipInPersonPence() - promise.tipPence());
    return DeliveryEarning.of(promise, hasDelivered, hasDelivered ? tipAtDoorPence : 0);
  }

  private Stream<OrderCommand> commands() {
    return OrderEvent.ofType(OrderCommand.class, order.operations());
  }
}

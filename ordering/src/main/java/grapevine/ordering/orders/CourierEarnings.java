package grapevine.ordering.orders;

import grapevine.ordering.marketplace.CourierFee;
import grapevine.ordering.marketplace.CourierPay;
import grapevine.ordering.marketplace.DeliveryEarning;
import grapevine.ordering.marketplace.PayPromise;
import java.util.List;
import java.util.Optional;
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

  /** What a claim would promise this courier now. Empty once the food has left the kitchen. */
  public Optional<PayPromise> offerTo(String courier) {
    CourierFee fee = Fulfilment.of(order.placed(), AmendOrder.in(order.operations())).courierFee();
    OrderStatus status = order.status();
    return fee == null || status.isFinal() || status == OrderStatus.OUT_FOR_DELIVERY
        ? Optional.empty()
        : Optional.of(new PayPromise(courier, fee, order.contents().tipPence()));
  }

  /** Usually there is one at most. After a late pick-up, two couriers can have earned their pay. */
  public List<DeliveryEarning> earned() {
    return order.promises().stream().filter(this::isEarned).map(this::earningOf).toList();
  }

  /** Whether a pick-up from this courier, who has lost the delivery, can still earn its pay. */
  public boolean acceptsLatePickUp(String courier) {
    return commands().anyMatch(it -> it.target() == OrderStatus.READY)
        && promiseTo(courier).filter(it -> it.givenUp() == null && !hasPickedUp(it)).isPresent();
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
            : promiseTo(driver.id())
                .filter(it -> Boolean.TRUE.equals(driver.isPublic()))
                .filter(it -> !order.status().isFinal() || isEarned(it));
    return promise.map(it -> earningOf(it).pay()).orElse(null);
  }

  private Optional<PayPromise> promiseTo(String courier) {
    return order.promises().stream().filter(it -> it.courier().equals(courier)).findFirst();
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
    return DeliveryEarning.of(promise, hasDelivered(promise) ? order.tipAtDoorPence() : 0);
  }

  private Stream<OrderCommand> commands() {
    return OrderEvent.ofType(OrderCommand.class, order.operations());
  }
}

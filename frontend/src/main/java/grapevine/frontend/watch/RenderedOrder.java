package grapevine.frontend.watch;

import grapevine.ordering.deliveries.OfferArea;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.watch.WatchResult;
import grapevine.protocol.Payload;

/** One version of an order in a watched list, rendered as the JSON that clients receive. */
final class RenderedOrder {
  private static final int OWN_BYTES = 150;

  private final String id;
  private final long version;
  private final long hash;
  private final boolean isSettled;
  private final boolean isAwaitingPayment;
  private final WatchResult.Offer offer;
  private final int metres;
  private byte[] json;

  /**
   * @param json shared with the other lists that have this version
   */
  RenderedOrder(WatchResult.OrderBody body, int durability, byte[] json) {
    this.id = body.order().id();
    this.version = body.version();
    this.hash = Payload.of(json).fingerprint(0);
    this.isSettled = body.order().settled() && durability > 1;
    this.isAwaitingPayment =
        body.order().status().equals(OrderStatus.AWAITING_PAYMENT.publicName());
    this.offer = body.offer();
    this.metres = OfferArea.UNMEASURED;
    this.json = json;
  }

  /** The same offer at this distance from a courier. */
  RenderedOrder(RenderedOrder far, int metres) {
    this.id = far.id;
    this.version = far.version;
    this.hash = far.hash + metres;
    this.isSettled = far.isSettled;
    this.isAwaitingPayment = far.isAwaitingPayment;
    this.offer = far.offer;
    this.metres = metres;
    this.json = far.json;
  }

  String id() {
    return id;
  }

  long version() {
    return version;
  }

  /** Equal for items that clients cannot tell apart. */
  long hash() {
    return hash;
  }

  /** Otherwise {@code settled} or {@code durability} can still change, without a new version. */
  boolean isSettled() {
    return isSettled;
  }

  boolean isAwaitingPayment() {
    return isAwaitingPayment;
  }

  WatchResult.Offer offer() {
    return offer;
  }

  boolean hasJson() {
    return json != null;
  }

  void forgetJson() {
    json = null;
  }

  /** Roughly how much memory it takes. */
  int bytes() {
    return OWN_BYTES + (json == null ? 0 : json.length);
  }

  void writeTo(EventBatch events) {
    if (metres == OfferArea.UNMEASURED) {
      events.bytes(json);
    } else {
      events.text("{\"distanceMetres\":" + metres + ",").fieldsOf(json);
    }
  }
}

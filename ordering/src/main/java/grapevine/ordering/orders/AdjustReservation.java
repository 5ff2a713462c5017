package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.protocol.Payload;
import grapevine.protocol.ReplicaStateReport;
import grapevine.protocol.Token;
import grapevine.protocol.Update;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Forced update: releases the stock, voucher use and time slot that an order reserved, or reserves
 * them again (invariant 31). All fields derive from the order's rows, so every member that proposes
 * the update builds the same update.
 *
 * @param turn of the {@link Reservation} that is meant. A later one is left as it is
 * @param left by dish, if the kitchen has taken some off: how many portions are left in the order
 * @param mayCancel whether the order is cancelled if others have what it needs. Only then this
 *     operation gets a row, as an event of the order
 * @param atMillis the time of that event
 * @param uncounted null, and then not written, unless the order has no reservation yet
 * @param quarter the time slot to move to, even if it is full; else null, and not written
 * @param accepted true if the kitchen has accepted an order whose portions are only promised, so
 *     that they are taken now; else null, and not written
 * @param voucherCheck null, and then not written, unless the reservation has one
 */
public record AdjustReservation(
    String orderId,
    int turn,
    ReservedResources to,
    SortedMap<String, Long> left,
    boolean mayCancel,
    long atMillis,
    @JsonInclude(JsonInclude.Include.NON_NULL) Uncounted uncounted,
    @JsonInclude(JsonInclude.Include.NON_NULL) Long quarter,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean accepted,
    @JsonInclude(JsonInclude.Include.NON_NULL) VoucherCheck voucherCheck)
    implements ForcedOperation, OrderEvent {
  /**
   * What an order needs that was placed without a majority. It gets that even beyond the limits.
   *
   * @param laterDayMillis as in {@link OrderTiming}
   */
  public record Uncounted(
      String restaurantId,
      SortedMap<String, Long> portions,
      long quarter,
      @JsonInclude(JsonInclude.Include.NON_NULL) Long laterDayMillis) {
    public Uncounted {
      Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
      portions = Collections.unmodifiableSortedMap(new TreeMap<>(portions));
    }

    static Uncounted of(PlaceOrder order) {
      return new Uncounted(
          order.restaurantId(),
          new TreeMap<>(order.portions()),
          order.timing().quarter(order.placedAtMillis()),
          order.laterDayMillis());
    }
  }

  /** For an order that has a reservation. */
  public AdjustReservation(
      String orderId,
      int turn,
      ReservedResources to,
      SortedMap<String, Long> left,
      boolean mayCancel,
      long atMillis) {
    this(orderId, turn, to, left, mayCancel, atMillis, null, null, null, null);
  }

  public AdjustReservation {
    Bounds.required("orderId", orderId, Bounds.ID_CHARS);
    Objects.requireNonNull(to, "to");
    left = Collections.unmodifiableSortedMap(new TreeMap<>(left));
  }

  @Override
  public int level() {
    if (voucherCheck != null) {
      return FeatureLevel.REFUNDS_RETURN_VOUCHERS;
    }
    return accepted != null || (uncounted != null && uncounted.laterDayMillis != null)
        ? FeatureLevel.PROMISED_PORTIONS
        : ForcedOperation.super.level();
  }

  /** Its call id, and the hash of its request. */
  public Hash128 hash() {
    return Hash128.of("grapevine/call/adjust/1", Json.bytes(this));
  }

  /** It depends on nothing, because the decision reads only forced facts. */
  public Update toUpdate() {
    Hash128 hash = hash();
    return new Update(hash.toCallId(), Token.EMPTY, 1, hash.low(), Payload.of(Json.bytes(this)));
  }

  /**
   * For a member that has found the adjustment in its state. An order is counted only where it has
   * been executed, and when it is on two disks (R22).
   */
  public Update toUpdate(ReplicaStateReport proposer) {
    Update plain = toUpdate();
    if (uncounted == null) {
      return plain;
    }
    long lamport = proposer.lamport() + 1;
    Token seen = new Token(proposer.valueTimestamp(), List.of(), lamport);
    return new Update(plain.callId(), seen, lamport, plain.requestHash(), plain.operation());
  }

  @Override
  public Order.Event event() {
    return Order.Event.of(
        target().publicName(),
        atMillis,
        ActorRole.SYSTEM,
        "It had already ended, and its dishes, voucher or time have gone to another order.");
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    return new ReservationRules(state).adjust(this);
  }

  @Override
  public boolean getsRow(ForcedResult result) {
    return !(result instanceof ForcedResult.Done);
  }

  /** It wins over a kitchen that goes on cooking. */
  @Override
  public OrderStatus target() {
    return OrderStatus.CANCELLED_BY_RESTAURANT;
  }
}

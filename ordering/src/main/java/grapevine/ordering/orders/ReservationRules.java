package grapevine.ordering.orders;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.ForcedStorageSchema;
import grapevine.ordering.migration.OldMoneyDecisions;
import grapevine.ordering.offers.AppliedOffer;
import grapevine.ordering.offers.OfferClaims;
import grapevine.ordering.vouchers.ReservedVoucher;
import grapevine.ordering.vouchers.VoucherRules;
import grapevine.ordering.vouchers.VoucherUsageLimit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reserves and releases the stock, voucher use and time slot that an order needs (invariant 31).
 */
final class ReservationRules {

  private final ForcedState state;
  private final StockRules stock;
  private final VoucherRules vouchers;
  private final SlotCapacityRules quarters;

  ReservationRules(ForcedState state) {
    this.state = state;
    this.stock = new StockRules(state);
    this.vouchers = new VoucherRules(state);
    this.quarters = new SlotCapacityRules(state);
  }

  /** Takes all portions, the voucher and the place of an order, or nothing. */
  ForcedResult place(PlaceOrder order) {
    if (OldMoneyDecisions.countsOrdersLate(state) && find(order.orderId()).isPresent()) {
      // A retry was placed without a majority, and has been counted before this first try.
      return ForcedResult.DONE;
    }
    ReservedVoucher voucher =
        vouchers.voucherOf(order.voucher(), order.customerId(), order.voucherUse()).orElse(null);
    Reservation wanted =
        new Reservation(
            0,
            ReservedResources.NOTHING,
            order.restaurantId(),
            order.takenOffline() == null
                ? stock.portionsOf(order.restaurantId(), order.portions(), order.laterDayMillis())
                : stock.portionsOf(
                    order.restaurantId(),
                    order.portions(),
                    order.laterDayMillis(),
                    order.placedAtMillis()),
            voucher,
            quarters.quarterOf(order).orElse(null),
            otherUses(order, voucher));
    Optional<ForcedResult> refusal =
        stock
            .refusal(wanted, order.placedAtMillis())
            .or(() -> vouchers.refusal(wanted.uses()))
            .or(
                () ->
                    order.combinesOffers()
                        ? Optional.empty()
                        : vouchers.otherDiscount(
                            order.voucher(), order.subtotalPence(), order.discountPence()))
            .or(() -> vouchers.notValid(wanted.voucher(), order.restaurantId()))
            .or(
                () ->
                    SlotCapacityRules.mayOverbook(order.channel(), state.level())
                        ? Optional.empty()
                        : quarters.refusal(wanted));
    if (refusal.isPresent()) {
      vouchers.rememberRefusedNumber(order.customerId(), automaticUses(order, wanted));
      return refusal.get();
    }
    change(order.orderId(), checked(wanted), ReservedResources.ALL, null);
    return ForcedResult.DONE;
  }

  /** Lets a refund return the voucher of an order that was placed before refunds did so. */
  void startVoucherCheck(String orderId) {
    find(orderId).filter(this::lacksVoucherCheck).ifPresent(older -> keep(orderId, checked(older)));
  }

  private Reservation checked(Reservation reservation) {
    return lacksVoucherCheck(reservation)
        ? reservation.with(VoucherCheck.byStatus(reservation.reserved()))
        : reservation;
  }

  private boolean lacksVoucherCheck(Reservation reservation) {
    return reservation.voucherCheck() == null
        && !reservation.uses().isEmpty()
        && state.level() >= FeatureLevel.REFUNDS_RETURN_VOUCHERS;
  }

  /** Takes all portions of the added dishes, or none. They go back with those of the order. */
  ForcedResult add(AmendOrder amend) {
    Optional<Reservation> known = find(amend.orderId());
    if (known.isEmpty()
        ? amend.needsReservation() != null
        : known.get().reserved() != ReservedResources.ALL) {
      return ForcedResult.SUPERSEDED;
    }
    Map<String, Long> dishes = new LinkedHashMap<>();
    amend.lines().forEach(line -> line.addPortionsTo(dishes));
    Reservation added =
        new Reservation(
            0,
            ReservedResources.ALL,
            amend.restaurantId(),
            stock.portionsOf(amend.restaurantId(), dishes, amend.laterDayMillis()),
            null,
            null,
            null);
    Optional<ForcedResult> refusal = stock.refusal(added, amend.atMillis());
    if (refusal.isEmpty()) {
      stock.take(added, 1);
      keep(amend.orderId(), known.map(before -> before.plus(added.portions())).orElse(added));
    }
    return refusal.orElse(ForcedResult.DONE);
  }

  /** The uses of the order's offers, and the uses that count against its telephone number. */
  private List<ReservedVoucher> otherUses(PlaceOrder order, ReservedVoucher voucher) {
    OfferClaims claims = order.offerClaims();
    List<ReservedVoucher> uses = new ArrayList<>();
    claims
        .uses()
        .forEach((id, limit) -> uses.add(new ReservedVoucher(id, order.customerId(), limit)));
    OrderSource source = order.source();
    if (source != null && source.number() != null) {
      for (ReservedVoucher use :
          Stream.concat(Stream.ofNullable(voucher), uses.stream()).toList()) {
        vouchers.ofNumber(use, source.number(), source.regular()).ifPresent(uses::add);
      }
    } else if (claims.caller() != null) {
      // An order without a source counts its number only for the code of an offer.
      for (AppliedOffer offer : order.billing().breakdown().offers()) {
        VoucherUsageLimit limit = claims.uses().get(offer.id());
        if (offer.code() != null && limit != null && limit.each() != null) {
          VoucherUsageLimit ofNumber = new VoucherUsageLimit(null, limit.each());
          uses.add(new ReservedVoucher(offer.id(), claims.caller(), ofNumber));
        }
      }
    }
    return uses;
  }

  /** The uses of the offers that the customer has not asked for with a code. */
  private static List<ReservedVoucher> automaticUses(PlaceOrder order, Reservation wanted) {
    if (!order.hasStoredBreakdown()) {
      return List.of();
    }
    List<String> ids =
        order.billing().breakdown().offers().stream()
            .filter(offer -> offer.code() == null)
            .map(AppliedOffer::id)
            .toList();
    return wanted.offers().stream().filter(use -> ids.contains(use.code())).toList();
  }

  ForcedResult adjust(AdjustReservation adjust) {
    Optional<Reservation> meant =
        find(adjust.orderId())
            .or(
                () ->
                    Optional.ofNullable(adjust.uncounted())
                        .map(order -> unreserved(order, adjust.atMillis())))
            .filter(found -> found.turn() == adjust.turn());
    if (meant.isEmpty()) {
      return ForcedResult.DONE;
    }
    Reservation before = adjust.accepted() != null ? stock.takePromised(meant.get()) : meant.get();
    before = before.shortened(adjust.left());
    if (adjust.quarter() != null) {
      int places = share(before.reserved(), ReservedResources.ALL);
      quarters.take(before, -places);
      before = before.withQuarter(adjust.quarter());
      quarters.take(before, places);
    }
    Optional<ForcedResult> refusal =
        adjust.mayCancel() ? refusalAgain(before, adjust) : Optional.empty();
    if (refusal.isPresent()) {
      change(adjust.orderId(), before, before.reserved(), before.voucherCheck());
    } else {
      change(adjust.orderId(), before, adjust.to(), adjust.voucherCheck());
    }
    return refusal.orElse(ForcedResult.DONE);
  }

  private Reservation unreserved(AdjustReservation.Uncounted order, long placedAtMillis) {
    String restaurantId = order.restaurantId();
    return new Reservation(
        0,
        ReservedResources.NOTHING,
        restaurantId,
        stock.portionsOf(restaurantId, order.portions(), order.laterDayMillis(), placedAtMillis),
        null,
        quarters.isLimited(restaurantId) ? order.quarter() : null,
        null);
  }

  private Optional<ForcedResult> refusalAgain(Reservation before, AdjustReservation adjust) {
    Optional<ForcedResult> soldOut =
        before.reserved() == ReservedResources.NOTHING
            ? stock.refusal(before, adjust.atMillis())
            : Optional.empty();
    boolean needsUses =
        !before.holdsUses() && (adjust.voucherCheck() == null || adjust.voucherCheck().areUsed());
    return soldOut
        .or(() -> vouchers.refusal(needsUses ? before.uses() : List.of()))
        .or(() -> quarters.refusal(before));
  }

  ForcedResult reserve(ReserveSlots reserve) {
    for (ReserveSlots.OrderSlot place : reserve.places()) {
      Optional<Reservation> found = find(place.orderId());
      if (found.isEmpty() && mayBeCountedEarlier(place.orderId())) {
        continue;
      }
      Reservation before =
          found.orElse(
              new Reservation(
                  0, ReservedResources.ALL, reserve.restaurantId(), List.of(), null, null, null));
      if (before.quarter() == null) {
        Reservation after = before.withQuarter(place.quarter());
        quarters.take(after, share(after.reserved(), ReservedResources.ALL));
        keep(place.orderId(), after);
      }
    }
    return ForcedResult.DONE;
  }

  /** For an order without a reservation: whether it was decided before those were stored. */
  private boolean mayBeCountedEarlier(String orderId) {
    return DerivedIds.callIdOf(orderId)
        .map(callId -> state.get(ForcedStorageSchema.decisionKey(callId)).isPresent())
        .orElse(true);
  }

  /**
   * @param check null if {@code to} says whether the uses count
   */
  private void change(
      String orderId, Reservation before, ReservedResources to, VoucherCheck check) {
    Reservation after = before.after(to);
    if (before.voucherCheck() != null) {
      after = after.with(check == null ? VoucherCheck.byStatus(to) : check);
    }
    stock.take(
        before,
        share(to, ReservedResources.PORTIONS)
            - share(before.reserved(), ReservedResources.PORTIONS));
    int times = share(to, ReservedResources.ALL) - share(before.reserved(), ReservedResources.ALL);
    quarters.take(before, times);
    int uses = Boolean.compare(after.holdsUses(), before.holdsUses());
    before.uses().forEach(use -> vouchers.take(use, uses));
    keep(orderId, after);
  }

  private static int share(ReservedResources reserved, ReservedResources part) {
    return reserved.includes(part) ? 1 : 0;
  }

  private Optional<Reservation> find(String orderId) {
    return state.find(OrderStorageSchema.reservationKey(orderId), Reservation.class);
  }

  private void keep(String orderId, Reservation reservation) {
    if (OldMoneyDecisions.storesReservations(state)) {
      state.keep(OrderStorageSchema.reservationKey(orderId), reservation);
    }
  }
}

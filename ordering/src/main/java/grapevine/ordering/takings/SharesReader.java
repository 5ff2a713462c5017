package grapevine.ordering.takings;

import grapevine.ordering.BusinessDay;
import grapevine.ordering.accounts.AccountStorageSchema;
import grapevine.ordering.marketplace.DeliveryEarning;
import grapevine.ordering.marketplace.GetMarketplaceTerms;
import grapevine.ordering.marketplace.MarketplaceTerms;
import grapevine.ordering.orders.CourierEarnings;
import grapevine.ordering.orders.OrderAccount;
import grapevine.ordering.orders.OrderNumber;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.restaurants.DriverPolicy;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.vouchers.VoucherCodeNormalizer;
import grapevine.ordering.vouchers.VoucherStorageSchema;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads what orders add to one day of a marketplace's statement.
 *
 * @param recordedLate the ids of the day's orders that have a {@link RecordLateSale}
 */
@NullMarked
record SharesReader(
    CommittedState committed,
    BusinessDay day,
    GetMarketplaceTerms.FoundMarketplaceTerms terms,
    Set<String> recordedLate) {
  /** Empty if the order adds nothing on this day. */
  Optional<MarketplaceTakings.OrderRow> of(OrderLedger ledger) throws CommittedState.Outdated {
    OrderAccount order = ledger.order();
    BusinessDay soldOn = BusinessDay.at(ledger.soldAtMillis(), day.zone());
    boolean isDayOfSale = soldOn.equals(day);
    MarketplaceTerms agreed = terms.on(soldOn.date(), MarketplaceTerms.NONE);
    String oldCourier = order.promises().isEmpty() ? publicCourier(order) : null;
    long from = day.startMillis();
    long end = day.endMillis();
    Shares shares =
        new OrderShares(ledger, agreed, oldCourier != null, hasOperatorsVoucher(order.placed()))
            .sum(millis -> from <= millis && millis < end);
    CourierEarnings couriers = new CourierEarnings(order);
    List<DeliveryEarning> earnings = List.of();
    if (oldCourier != null) {
      earnings =
          List.of(
              new DeliveryEarning(
                  oldCourier,
                  agreed.deliveryTo(),
                  shares.deliveryFees().basisPence(),
                  shares.tips().basisPence(),
                  false,
                  false,
                  true,
                  0,
                  null));
    } else if (isDayOfSale) {
      earnings = couriers.earned();
      for (DeliveryEarning earning : earnings) {
        shares = shares.plus(Shares.of(earning));
      }
    }
    String id = order.placed().orderId();
    boolean isLate =
        isDayOfSale && (recordedLate.contains(id) || hasChangedAfterMonth(ledger, couriers));
    // A sale that was cancelled after its month adds nothing, but the statement must say so.
    if (!shares.hasAmounts() && (!isLate || ledger.booked().isEmpty())) {
      return Optional.empty();
    }
    return Optional.of(
        new MarketplaceTakings.OrderRow(
            id,
            OrderNumber.of(id),
            day.date().toString(),
            earnings.isEmpty() ? null : earnings.get(0).courierId(),
            isLate,
            shares,
            isDayOfSale ? null : soldOn.date().toString(),
            earnings));
  }

  /** A voucher that is not stored is a built-in one. */
  private boolean hasOperatorsVoucher(PlaceOrder order) throws CommittedState.Outdated {
    Optional<String> code =
        Optional.ofNullable(order.voucher()).flatMap(VoucherCodeNormalizer::parse);
    // A voucher's issuer never changes, so its further uses need not make cached days invalid.
    return code.isPresent()
        && committed
            .unrecorded()
            .fact(
                VoucherStorageSchema.voucherKey(code.get()), VoucherStorageSchema.VoucherFact.class)
            .map(VoucherStorageSchema.VoucherFact::restaurantId)
            .isEmpty();
  }

  /**
   * A hand-over, an amendment and most cancellations count on the order's day, whenever they are.
   */
  private boolean hasChangedAfterMonth(OrderLedger ledger, CourierEarnings couriers) {
    long endMillis = day.endOfMonthMillis();
    return ledger.order().handOvers().atMillis() >= endMillis
        || couriers.hasChangedSince(endMillis)
        || ledger.booked().stream()
            .map(entry -> entry.cause().happenedMillis())
            .anyMatch(millis -> millis != null && millis >= endMillis);
  }

  /** For a claim without a promise. Null unless a public courier has delivered the order. */
  private @Nullable String publicCourier(OrderAccount order) throws CommittedState.Outdated {
    OrderAccount.Driver driver = order.driver();
    if (driver == null || !order.wasCompleted()) {
      return null;
    }
    Boolean isPublic = driver.isPublic();
    return (isPublic == null ? !isOwnDriverToday(order, driver.id()) : isPublic)
        ? driver.id()
        : null;
  }

  /** An older claim does not say who the courier worked for. */
  private boolean isOwnDriverToday(OrderAccount order, String courierId)
      throws CommittedState.Outdated {
    String restaurantId = order.placed().restaurantId();
    return order.placed().privacyOrNone().drivers() == DriverPolicy.OWN
        || AccountStorageSchema.living(committed::fact, courierId)
            .filter(it -> it.standing() != null && it.standing().jobs().containsKey(restaurantId))
            .isPresent();
  }
}

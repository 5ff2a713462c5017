package grapevine.ordering.orders;

import grapevine.ordering.offers.Offer;
import grapevine.ordering.offers.OfferCandidate;
import grapevine.ordering.offers.OfferConditions;
import grapevine.ordering.offers.OfferHint.Reason;
import grapevine.ordering.offers.OfferReader;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.vouchers.BuiltInVoucherTerms;
import grapevine.ordering.vouchers.VoucherCodeNormalizer;
import grapevine.ordering.vouchers.VoucherReader;
import grapevine.ordering.vouchers.VoucherStorageSchema;
import grapevine.ordering.vouchers.VoucherStorageSchema.VoucherFact;
import grapevine.ordering.vouchers.VoucherUsageLimit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the offers that a basket could get: the automatic ones, and the one for its code. */
record OfferCandidateReader(OfferReader offers, VoucherReader vouchers, OrderReader orders) {

  /**
   * @param customerId null if not known
   * @param channel staff do not know the customer before the order, so automatic offers that depend
   *     on the customer would make their order differ from its quote
   */
  List<OfferCandidate> candidates(QuoteRequest basket, String customerId, Channel channel)
      throws CommittedState.Outdated {
    List<OfferCandidate> found = new ArrayList<>();
    CustomerHistory history = new CustomerHistory(orders, customerId, basket.restaurantId());
    boolean isKnown = customerId != null && channel == Channel.ONLINE;
    for (Offer offer : offers.offersOf(basket.restaurantId())) {
      if (offer.code() == null
          && offer.active()
          && isFor(channel, offer)
          && (isKnown || !offer.conditions().dependOnCustomer())) {
        found.add(candidate(offer, customerId, history));
      }
    }
    if (basket.voucher() != null) {
      Optional<Offer> own = offers.withCode(basket.restaurantId(), basket.voucher());
      if (own.isPresent()) {
        OfferCandidate typed = candidate(own.get(), customerId, history);
        found.add(isFor(channel, own.get()) ? typed : typed.barredBy(Reason.NOT_AT_COUNTER));
      } else {
        voucher(basket, customerId).ifPresent(found::add);
      }
    }
    return found;
  }

  private static boolean isFor(Channel channel, Offer offer) {
    return !channel.isInPerson() || offer.atCounter() != null;
  }

  private OfferCandidate candidate(Offer offer, String customerId, CustomerHistory history)
      throws CommittedState.Outdated {
    OfferConditions conditions = offer.conditions();
    if (conditions.limit() == null && !conditions.dependOnCustomer()) {
      return new OfferCandidate(offer, null, null, null);
    }
    Integer each =
        conditions.firstOrder() == null ? conditions.limitPerCustomer() : Integer.valueOf(1);
    VoucherUsageLimit limit = new VoucherUsageLimit(conditions.limit(), each);
    if (conditions.firstOrder() != null && customerId != null && history.hasOrdered()) {
      return new OfferCandidate(offer, Reason.NOT_FIRST_ORDER, limit, null);
    }
    OfferCandidate counted = counted(offer, limit, offers.used(offer), customerId);
    if (each != null
        && customerId != null
        && vouchers.uses(VoucherStorageSchema.refusedNumberKey(offer.id(), customerId)) >= each
        && !history.standing().isRegular()) {
      return counted.barredBy(Reason.USED_UP);
    }
    if (conditions.everyNthOrder() == null || counted.barred() != null) {
      return counted;
    }
    int card = vouchers.uses(VoucherStorageSchema.usesKey(offer.id(), customerId));
    // Of two orders that show the same full card, the forced sequence refuses the second.
    return new OfferCandidate(
        offer,
        null,
        new VoucherUsageLimit(conditions.limit(), card + 1),
        history.card(offer, card));
  }

  private Optional<OfferCandidate> voucher(QuoteRequest basket, String customerId)
      throws CommittedState.Outdated {
    Optional<BuiltInVoucherTerms> builtIn = vouchers.catalogue().voucher(basket.voucher());
    if (builtIn.isPresent()) {
      Offer offer = Offer.ofVoucher(builtIn.get());
      Optional<VoucherUsageLimit> limit = vouchers.use(offer.code());
      return Optional.of(
          limit.isEmpty()
              ? new OfferCandidate(offer, null, null, null)
              : counted(offer, limit.get(), offers.used(offer), customerId));
    }
    Optional<VoucherFact> issued = vouchers.issued(basket.voucher());
    if (issued.isEmpty()) {
      return Optional.empty();
    }
    VoucherFact fact = issued.get();
    OfferCandidate counted =
        counted(
            Offer.ofVoucher(VoucherCodeNormalizer.require(basket.voucher()), fact),
            new VoucherUsageLimit(fact.limit(), fact.each()),
            fact.used(),
            customerId);
    return Optional.of(
        fact.isFor(basket.restaurantId()) ? counted : counted.barredBy(Reason.OTHER_RESTAURANT));
  }

  private OfferCandidate counted(Offer offer, VoucherUsageLimit limit, int inAll, String customerId)
      throws CommittedState.Outdated {
    int ofCustomer =
        limit.each() == null || customerId == null
            ? 0
            : vouchers.uses(VoucherStorageSchema.usesKey(offer.id(), customerId));
    return new OfferCandidate(
        offer, limit.isUsedUp(inAll, ofCustomer) ? Reason.USED_UP : null, limit, null);
  }
}

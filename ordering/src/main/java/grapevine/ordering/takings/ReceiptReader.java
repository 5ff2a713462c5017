package grapevine.ordering.takings;

import grapevine.common.region.Region;
import grapevine.common.region.Translator;
import grapevine.ordering.Answer;
import grapevine.ordering.cluster.SettingsFact;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderBillingTerms;
import grapevine.ordering.orders.OrderFieldVisibility;
import grapevine.ordering.orders.OrderQueryHandler;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.restaurants.RestaurantReader;
import grapevine.ordering.restaurants.Vat;
import grapevine.ordering.state.CommittedState;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/** Reads the data for an order's receipt from one committed state. */
public record ReceiptReader(
    CommittedState committed, OrderQueryHandler orders, RestaurantReader kitchens) {

  public Answer answer(GetReceipt get, Region region) throws CommittedState.Outdated {
    Optional<OrderQueryHandler.OrderWithRoles> part = orders.part(get.orderId(), get.viewer());
    Optional<Answer> refusal = refusal(part);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    OrderReader.Found found = part.orElseThrow().found();
    Translator translator = Translator.of(region, get.language());
    if (get.number() == null) {
      return new GetReceipt.FoundReceipt(of(found, translator));
    }
    Optional<ReceiptBasis> basis =
        ReceiptBasis.numbered(get.number(), found.order(), found.account(), translator);
    return basis.isEmpty()
        ? new Answer.NotFound("ORDER_UNKNOWN", "This order has no such receipt.")
        : new GetReceipt.FoundReceipt(of(found, basis.get(), translator));
  }

  public Answer answer(LedgerQuery.GetCreditNotes get, Region region)
      throws CommittedState.Outdated {
    Optional<OrderQueryHandler.OrderWithRoles> part = orders.part(get.orderId(), get.viewer());
    Optional<Answer> refusal = refusal(part);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    OrderLedger ledger = new OrderLedger(part.orElseThrow().found().account(), zone());
    return new LedgerQuery.FoundCreditNotes(
        CreditNote.of(ledger, of(part.orElseThrow().found(), Translator.english(region))),
        ledger.order().refundable(),
        ledger.order().issuing());
  }

  private static Optional<Answer> refusal(Optional<OrderQueryHandler.OrderWithRoles> part) {
    if (part.isEmpty()) {
      return Optional.of(OrderQueryHandler.unknown());
    }
    return part.get().view() == OrderFieldVisibility.COURIER
        ? Optional.of(
            new Answer.Invalid(
                "NOT_ALLOWED", "", "Only the customer and the restaurant can see the receipt."))
        : Optional.empty();
  }

  /** The order's newest receipt, for a caller who has checked who may see it. */
  public Receipt of(OrderReader.Found found, Translator translator) throws CommittedState.Outdated {
    return of(found, ReceiptBasis.newest(found.order(), found.account(), translator), translator);
  }

  private Receipt of(OrderReader.Found found, ReceiptBasis basis, Translator translator)
      throws CommittedState.Outdated {
    Vat vat =
        Optional.ofNullable(found.placed().billing()).map(OrderBillingTerms::vat).orElse(Vat.NONE);
    return Receipt.of(found.order(), basis, seller(found.order(), vat), translator);
  }

  /** For a caller who has checked who may see the receipt. */
  public List<CreditNote> creditNotes(OrderReader.Found found, Receipt receipt)
      throws CommittedState.Outdated {
    return CreditNote.of(new OrderLedger(found.account(), zone()), receipt);
  }

  /** An order without VAT has kept no address, so it gets today's. */
  private Receipt.Seller seller(Order order, Vat vat) throws CommittedState.Outdated {
    if (vat.number() != null) {
      return new Receipt.Seller(vat.name(), vat.address(), vat.number());
    }
    String address =
        kitchens
            .find(order.restaurantId())
            .map(run -> Vat.addressIn(run.restaurant().shownProfile(), run.restaurant().region()))
            .orElse(null);
    return new Receipt.Seller(order.restaurantName(), address, null);
  }

  private ZoneId zone() throws CommittedState.Outdated {
    return SettingsFact.in(committed).region().zone();
  }
}

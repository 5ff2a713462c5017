package grapevine.ordering.takings;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonView;
import grapevine.common.region.Translator;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.TaxRate;
import grapevine.ordering.books.ReportedPaymentMethod;
import grapevine.ordering.offers.AppliedOffer;
import grapevine.ordering.orders.AddedTax;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderContents;
import grapevine.ordering.orders.OrderNumber;
import grapevine.ordering.orders.OrderPayment;
import grapevine.ordering.orders.PriceBreakdown;
import grapevine.ordering.orders.QuotedLine;
import grapevine.ordering.orders.VatShare;
import grapevine.ordering.payments.Refund;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An order's receipt, as API v1 shows it. A receipt is a simplified VAT invoice only if it has all
 * the details that regulation 16A of the VAT Regulations 1995 asks for.
 *
 * @param number the order's
 * @param receiptNumber null for a summary, and for an order without fixed receipts
 * @param replaces the number of the order's previous receipt; null if there is none
 * @param replacedBy the same for its next one
 * @param saleStands true if the order is cancelled, but no manager has allowed that; else null
 * @param suppliedAt when the order was completed, or else paid at the counter; null before that
 * @param offers empty, and then not written, if the order lists none
 * @param vat empty if the seller had no VAT number when the order was placed, and added no tax
 * @param addedTax null if the prices include tax
 * @param paid before refunds; empty until money is collected or taken
 * @param refunds those that were made or are owed; empty if the receipt is replaced
 * @param notes what a reader must know about this paper, in whole sentences
 * @param test as in {@link Order}
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Receipt(
    Kind kind,
    String orderId,
    String number,
    String receiptNumber,
    String replaces,
    String replacedBy,
    String status,
    @JsonView(FeatureLevel.Level13.class) Boolean saleStands,
    Seller seller,
    String placedAt,
    String suppliedAt,
    List<Line> lines,
    long subtotalPence,
    long discountPence,
    long deliveryFeePence,
    long serviceFeePence,
    long tipPence,
    long totalPence,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<AppliedOffer> offers,
    List<VatShare> vat,
    AddedTax addedTax,
    List<Paid> paid,
    List<OrderPayment.Refunded> refunds,
    List<String> notes,
    Boolean test) {
  public Receipt {
    offers = offers == null ? List.of() : List.copyOf(offers);
  }

  public enum Kind {
    /** The order is not completed, or not paid. */
    ORDER_SUMMARY,
    RECEIPT,
    /** A simplified VAT invoice. */
    VAT_RECEIPT
  }

  /**
   * The restaurant's details on a receipt. Address and VAT number are null if the restaurant has
   * not given them.
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Seller(String name, String address, String vatNumber) {}

  /**
   * @param heading as in {@link QuotedLine}
   * @param vatPercent null if none is stated
   * @param options those that have a rate of their own, and the parts of a meal deal; their prices
   *     are part of {@code linePence}
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Line(
      String name,
      String heading,
      List<String> choices,
      int quantity,
      long linePence,
      TaxRate vatPercent,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Option> options) {
    public Line {
      options = options == null ? List.of() : List.copyOf(options);
    }

    /** A meal deal whose parts have all of its price needs no rate of its own. */
    private boolean lacksRate() {
      boolean isAllInParts =
          !options.isEmpty() && options.stream().mapToLong(Option::pence).sum() == linePence;
      return (vatPercent == null && !isAllInParts)
          || options.stream().anyMatch(option -> option.vatPercent == null);
    }
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Option(String name, long pence, TaxRate vatPercent) {}

  public record Paid(ReportedPaymentMethod way, long pence) {}

  static Receipt of(Order order, ReceiptBasis basis, Seller seller, Translator translator) {
    OrderContents sold = basis.contents();
    PriceBreakdown breakdown = sold.breakdown();
    List<Line> lines = lines(sold, breakdown);
    boolean showsTax = seller.vatNumber != null || breakdown.taxAdded();
    List<VatShare> shares = showsTax ? VatShare.of(breakdown) : List.of();
    boolean isNewest = basis.replacedBy() == null;
    List<OrderPayment.Refunded> refunds = isNewest ? refunds(order) : List.of();
    Optional<String> noReceipt = basis.whyNoReceipt();
    Optional<String> noInvoice = whyNoInvoice(sold, seller, lines, breakdown, translator);
    List<String> notes = new ArrayList<>(basis.history());
    // Where tax is added, many sellers have no number to state, and customers expect none.
    boolean expectsInvoice = seller.vatNumber != null || !breakdown.taxAdded();
    noReceipt.or(() -> noInvoice.filter(any -> expectsInvoice)).ifPresent(notes::add);
    if (isNewest && order.balance().overpaidPence() > 0) {
      notes.add(
          translator.text(
              "The order was corrected after it was paid. The difference is not refunded yet."));
    }
    if (basis.roundedToPence() != null) {
      notes.add(
          translator.text(
              "Payments in cash are rounded to {{amount}}.",
              Map.of("amount", translator.money(basis.roundedToPence()))));
    }
    if (showsTax) {
      explainVat(sold, breakdown, notes, translator);
    }
    // Refunds that only make up for a correction leave the total, and so the VAT, as it is shown.
    boolean isLowered = !refunds.isEmpty() && order.balance().refundablePence() < sold.totalPence();
    if (showsTax && isLowered && (order.isSold() || basis.number() != null)) {
      notes.add(
          translator.text(
              "The {{tax}} is that of the total before refunds. This is not a credit note.",
              tax(translator)));
    }
    return new Receipt(
        noReceipt.isPresent()
            ? Kind.ORDER_SUMMARY
            : noInvoice.isPresent() ? Kind.RECEIPT : Kind.VAT_RECEIPT,
        order.id(),
        OrderNumber.of(order.id()),
        basis.number(),
        basis.replaces(),
        basis.replacedBy(),
        order.status(),
        basis.standsAlthoughCancelled() ? true : null,
        seller,
        order.placedAt(),
        basis.suppliedAt(),
        lines,
        sold.subtotalPence(),
        sold.discountPence(),
        sold.deliveryFeePence(),
        sold.serviceFeePence(),
        sold.tipPence(),
        sold.totalPence(),
        sold.offers(),
        shares,
        AddedTax.of(breakdown),
        basis.paid(),
        refunds,
        notes,
        order.test());
  }

  private static List<Line> lines(OrderContents sold, PriceBreakdown breakdown) {
    List<Line> lines = new ArrayList<>();
    boolean hasRates = breakdown.hasRates();
    for (PriceBreakdown.Line dish : ofKind(breakdown, PriceBreakdown.Kind.DISH)) {
      QuotedLine line = sold.lines().get(dish.line());
      List<Option> options =
          breakdown.lines().stream()
              .filter(
                  option ->
                      hasRates && option.kind() != dish.kind() && dish.line().equals(option.line()))
              .filter(option -> option.amountPence() > 0)
              .map(option -> new Option(option.name(), option.amountPence(), option.rate()))
              .toList();
      lines.add(
          new Line(
              line.name(),
              line.heading(),
              line.choices(),
              line.quantity(),
              line.linePence(),
              dish.rate(),
              options));
    }
    return lines;
  }

  private static List<PriceBreakdown.Line> ofKind(
      PriceBreakdown breakdown, PriceBreakdown.Kind kind) {
    return breakdown.lines().stream().filter(line -> line.kind() == kind).toList();
  }

  private static List<OrderPayment.Refunded> refunds(Order order) {
    return order.refunds().stream()
        .filter(refund -> refund.state() != Refund.State.STOPPED)
        .toList();
  }

  private static Optional<String> whyNoInvoice(
      OrderContents sold,
      Seller seller,
      List<Line> lines,
      PriceBreakdown breakdown,
      Translator translator) {
    if (seller.vatNumber == null) {
      return Optional.of(
          translator.text(
              "This is not a {{tax}} invoice. The restaurant has stated no {{tax}} number.",
              tax(translator)));
    }
    String ask = " " + translator.text("Ask the restaurant if you need one.");
    Long maxPence = translator.region().conventions().simplifiedInvoiceMaxPence();
    if (maxPence != null && sold.totalPence() > maxPence) {
      // A full invoice needs a number from a series, and orders have none.
      String limit = translator.money(maxPence).replaceFirst("[.,]00(?!\\d)", "");
      return Optional.of(
          translator.text(
                  "This is not a full {{tax}} invoice, which the law requires above {{amount}}.",
                  Map.of("tax", translator.taxName(), "amount", limit))
              + ask);
    }
    if (seller.address == null) {
      return Optional.of(
          translator.text(
                  "This is not a {{tax}} invoice: the seller's address is missing.",
                  tax(translator))
              + ask);
    }
    if (lines.stream().anyMatch(Line::lacksRate)) {
      return Optional.of(
          translator.text(
                  "This is not a {{tax}} invoice: some dishes have no stated rate.",
                  tax(translator))
              + ask);
    }
    return breakdown.unratedPence() > 0
        ? Optional.of(
            translator.text(
                    "This is not a {{tax}} invoice: a fee has no stated rate.", tax(translator))
                + ask)
        : Optional.empty();
  }

  private static void explainVat(
      OrderContents sold, PriceBreakdown breakdown, List<String> notes, Translator translator) {
    notes.add(
        breakdown.taxAdded()
            ? translator.text(
                "Prices do not include {{tax}}. It is added at the rates that the restaurant has stated.",
                tax(translator))
            : translator.text(
                "Prices include {{tax}} at the rates that the restaurant has stated.",
                tax(translator)));
    if (sold.offers().size() > 1 || sold.offers().stream().anyMatch(it -> it.linePence() != null)) {
      notes.add(
          translator.text(
              "Each discount is taken off what its offer is for, in proportion to the prices."));
    } else if (sold.discountPence() > 0) {
      notes.add(
          breakdown.hasFreeDelivery()
              ? translator.text("The discount is taken off the delivery fee.")
              : translator.text(
                  "The discount is divided between the rates in proportion to the dishes' prices."));
    }
    List<PriceBreakdown.Line> delivery = ofKind(breakdown, PriceBreakdown.Kind.DELIVERY_FEE);
    if (!delivery.isEmpty()) {
      notes.add(explainDeliveryFee(delivery.get(0), translator));
    }
    List<PriceBreakdown.Line> service = ofKind(breakdown, PriceBreakdown.Kind.SERVICE_FEE);
    if (!service.isEmpty()) {
      notes.add(explainServiceFee(service.get(0), translator));
    }
    if (sold.tipPence() > 0) {
      notes.add(translator.text("A tip is outside the scope of {{tax}}.", tax(translator)));
    }
  }

  /** The first line of a fee has its highest rate, and no rate only if no part has one. */
  private static String explainDeliveryFee(PriceBreakdown.Line first, Translator translator) {
    if (first.rate() == null) {
      return translator.text("No rate is stated for the delivery fee.");
    }
    return first.followsFood() == null
        ? translator.text(
            "The delivery fee bears {{rate}}.",
            Map.of("rate", translator.percent(first.rate().percent())))
        : translator.text(
            "The delivery fee is split between the {{tax}} rates of the dishes, by price.",
            tax(translator));
  }

  private static String explainServiceFee(PriceBreakdown.Line first, Translator translator) {
    if (first.rate() == null) {
      return translator.text("No rate is stated for the service fee.");
    }
    return first.followsFood() == null
        ? translator.text(
            "The service fee bears {{rate}}.",
            Map.of("rate", translator.percent(first.rate().percent())))
        : translator.text(
            "The service fee is split between the {{tax}} rates of the dishes, by price.",
            tax(translator));
  }

  private static Map<String, String> tax(Translator translator) {
    return Map.of("tax", translator.taxName());
  }
}

package grapevine.client.command;

import grapevine.client.text.RegionFormats;
import grapevine.client.text.RequestedTimeParser;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.orders.BasketLine;
import grapevine.ordering.orders.DeliverTo;
import grapevine.ordering.orders.OrderRequest;
import grapevine.ordering.payments.PaymentMethod;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options that describe a basket, for the commands {@code quote} and {@code place}. The option
 * values are validated later, when the request is built and at the front end.
 */
final class BasketOptions {

  @Mixin private RestaurantArgument restaurant;

  @Option(
      names = "--postcode",
      paramLabel = "P",
      description = "Where to deliver: a postcode, or an area where postcodes are optional.")
  private String postcode;

  @Option(
      names = "--item",
      required = true,
      paramLabel = "ID[:QTY[:CHOICE,...]]",
      description = "A dish, its quantity (default 1) and choice ids; repeat it for more dishes.")
  private List<String> items;

  @Option(names = "--collection", description = "Order for collection instead of delivery.")
  private boolean collection;

  @Option(names = "--voucher", paramLabel = "CODE", description = "Voucher code.")
  private String voucher;

  @Option(names = "--tip-pence", paramLabel = "PENCE", description = "Tip, in pence.")
  private long tipPence;

  @Option(
      names = "--at",
      paramLabel = "TIME",
      description = "When you want the order: 18:30, tomorrow 18:30. Default: as soon as possible.")
  private String wantedAt;

  @Option(
      names = "--item-note",
      paramLabel = "ID=TEXT",
      description = "A note for one dish, as in ITEM=\"no onions\"; repeatable.")
  private Map<String, String> itemNotes = Map.of();

  boolean isCollection() {
    return collection;
  }

  OrderRequest request(
      DeliverTo deliverTo,
      String note,
      String doorNote,
      Long expectedTotalPence,
      PaymentMethod method,
      ApiCallMixin call) {
    if (!collection && postcode == null) {
      throw new UsageException("give --postcode, or --collection to collect the order yourself");
    }
    List<BasketLine> lines = items.stream().map(item -> noted(ItemArgument.parse(item))).toList();
    return new OrderRequest(
        restaurant.id(),
        collection ? FulfilmentType.COLLECTION : FulfilmentType.DELIVERY,
        postcode,
        lines,
        voucher,
        tipPence,
        deliverTo,
        note,
        expectedTotalPence,
        wantedAt == null ? null : wantedAt(call.formats()),
        doorNote,
        method);
  }

  private BasketLine noted(BasketLine line) {
    return new BasketLine(
        line.itemId(), line.quantity(), line.choices(), itemNotes.get(line.itemId()));
  }

  private String wantedAt(RegionFormats formats) {
    return RequestedTimeParser.parse(wantedAt, formats)
        .orElseThrow(
            () -> new UsageException("--at must be a time like " + RequestedTimeParser.EXAMPLES));
  }
}

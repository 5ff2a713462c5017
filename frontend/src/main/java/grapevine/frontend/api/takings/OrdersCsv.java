package grapevine.frontend.api.takings;

import static grapevine.frontend.api.takings.CsvCells.pounds;
import static grapevine.frontend.api.takings.CsvCells.time;

import grapevine.menus.CsvFileWriter;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.orders.DeliverTo;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderNumber;
import grapevine.ordering.orders.PriceBreakdown;
import grapevine.ordering.orders.QuotedLine;
import grapevine.ordering.takings.MoneyReceivedReport;
import grapevine.ordering.takings.ReportedPaymentMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Writes a restaurant's orders as a CSV file, one line per order. Other programs parse the CSV
 * file, so new columns must be added at the end.
 */
final class OrdersCsv {
  private static final List<String> HEADINGS =
      List.of(
          "Number",
          "Placed (London)",
          "Service",
          "Status",
          "Name",
          "Phone",
          "Address",
          "Postcode",
          "Dishes",
          "Note",
          "Dishes (\u00a3)",
          "Voucher (\u00a3)",
          "Delivery (\u00a3)",
          "Service (\u00a3)",
          "Tip (\u00a3)",
          "Total (\u00a3)",
          "Id",
          "Wanted (London)",
          "By telephone",
          "Cash (\u00a3)",
          "Card at the door (\u00a3)",
          "Way not stated (\u00a3)",
          "Online (\u00a3)",
          "Refunded to the card (\u00a3)",
          "Given back by hand (\u00a3)",
          "Left (\u00a3)",
          "Refunds under way (\u00a3)",
          "Refunds failed (\u00a3)",
          "Overpaid at the door (\u00a3)",
          "Not paid (\u00a3)",
          "Driver",
          "Currency",
          "VAT before refunds (\u00a3)",
          "No stated rate (\u00a3)",
          "VAT by rate before refunds");

  private static final int AREA_DIGITS = 5;

  private final CsvFileWriter file = new CsvFileWriter(HEADINGS);

  void add(Order order) {
    DeliverTo to = order.deliverTo();
    List<Object> cells = new ArrayList<>();
    cells.add(OrderNumber.of(order.id()));
    cells.add(time(order.placedAt()));
    cells.add(order.service() == FulfilmentType.DELIVERY ? "Delivery" : "Collection");
    cells.add(order.status());
    cells.add(to == null ? "" : to.name());
    cells.add(to == null ? "" : phone(to.phone()));
    cells.add(to == null || order.service() == FulfilmentType.COLLECTION ? "" : address(to));
    cells.add(order.postcode() == null ? "" : order.postcode().toString());
    cells.add(
        order.lines().stream()
            .filter(line -> line.quantity() > 0)
            .map(OrdersCsv::dish)
            .collect(Collectors.joining(", ")));
    cells.add(order.note());
    for (long pence :
        new long[] {
          order.subtotalPence(),
          order.discountPence(),
          order.deliveryFeePence(),
          order.serviceFeePence(),
          order.tipPence(),
          order.totalPence()
        }) {
      cells.add(pounds(pence));
    }
    cells.add(order.id());
    cells.add(order.wantedAt() == null ? "" : time(order.wantedAt()));
    cells.add(order.cameByTelephone() ? "Yes" : "");
    addMoney(order, cells);
    cells.add(order.courierName());
    addTax(order.breakdown(), cells);
    file.add(cells);
  }

  /** The order's line in the cash book, so that the columns add up to that of the takings. */
  private static void addMoney(Order order, List<Object> cells) {
    MoneyReceivedReport money = MoneyReceivedReport.of(order);
    for (ReportedPaymentMethod way :
        List.of(
            ReportedPaymentMethod.CASH,
            ReportedPaymentMethod.CARD_AT_DOOR,
            ReportedPaymentMethod.AT_DOOR,
            ReportedPaymentMethod.ONLINE)) {
      cells.add(pounds(money.pence(way)));
    }
    for (long pence :
        new long[] {
          money.toCardsPence(),
          money.byHandPence(),
          money.leftPence(),
          money.underWayPence(),
          money.owedPence(),
          money.overpaidPence(),
          money.unpaidPence()
        }) {
      cells.add(pounds(pence));
    }
  }

  /** The rates share one cell, because a column for each would move the columns after them. */
  private static void addTax(PriceBreakdown breakdown, List<Object> cells) {
    cells.add(breakdown.currency());
    cells.add(breakdown.hasRates() ? pounds(breakdown.taxPence()) : null);
    cells.add(pounds(breakdown.unratedPence()));
    cells.add(breakdown.byRate().stream().map(OrdersCsv::rate).collect(Collectors.joining("; ")));
  }

  private static String rate(PriceBreakdown.RateTotal total) {
    return "%s: %s gross, %s net, %s VAT"
        .formatted(
            total.rate(),
            pounds(total.grossPence()),
            pounds(total.netPence()),
            pounds(total.taxPence()));
  }

  /**
   * Spreadsheets take digits alone for a number and drop its leading zero, so there is a space
   * after the usual length of an area's code.
   */
  static String phone(String phone) {
    return phone != null && phone.matches("0[0-9]{" + AREA_DIGITS + ",}")
        ? phone.substring(0, AREA_DIGITS) + " " + phone.substring(AREA_DIGITS)
        : text(phone);
  }

  private static String address(DeliverTo to) {
    return to.line2() == null ? to.line1() : to.line1() + ", " + to.line2();
  }

  private static String dish(QuotedLine line) {
    String choices = line.choices().isEmpty() ? "" : " (" + String.join(", ", line.choices()) + ")";
    String heading = line.heading() == null ? "" : " (" + line.heading() + ")";
    return line.quantity() + " x " + line.name() + heading + choices;
  }

  private static String text(String text) {
    return text == null ? "" : text;
  }

  byte[] bytes() {
    return file.bytes();
  }
}

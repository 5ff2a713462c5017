package grapevine.client.text;

import grapevine.client.json.ApiResponse;
import grapevine.client.text.Table.Column;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Formats a restaurant's takings for a range of days. */
public final class TakingsText {
  /**
   * A restaurant's takings for a range of days. {@code serviceFeePence}, {@code money} and {@code
   * ledger} are null in responses from earlier releases.
   */
  private record Takings(
      String from,
      String to,
      int orders,
      long totalPence,
      long tipPence,
      long deliveryFeePence,
      Long serviceFeePence,
      long discountPence,
      int open,
      int lost,
      List<ByService> services,
      List<DishSales> dishes,
      CashFlow money,
      Ledger ledger) {}

  private record Ledger(Totals totals) {}

  private record Totals(
      long grossPence, long taxPence, List<ByRate> rates, long unratedPence, long tipPence) {}

  private record ByRate(String rate, long grossPence, long netPence, long taxPence) {}

  private record CashFlow(
      List<ByPaymentMethod> ways,
      long toCardsPence,
      long byHandPence,
      long leftPence,
      long underWayPence,
      long owedPence,
      long overpaidPence,
      long unpaidPence,
      List<Driver> drivers) {}

  private record ByPaymentMethod(String way, int orders, long totalPence) {}

  private record Driver(String name, long cashPence, long cardPence, long notStatedPence) {}

  private record ByService(String service, int orders, long totalPence) {}

  private record DishSales(String name, String heading, String quantity, long totalPence) {}

  private TakingsText() {}

  public static List<String> lines(Screen screen, ApiResponse answer) {
    Takings takings = answer.as(Takings.class);
    List<String> lines = new ArrayList<>();
    String from = takings.from();
    String to = takings.to();
    lines.add(screen.bold(from.equals(to) ? from : from + " to " + to));
    lines.add(
        screen.bill(takings.orders() + " completed orders", screen.money(takings.totalPence())));
    for (ByService service : takings.services()) {
      String name = service.service().toLowerCase(Locale.ROOT);
      lines.add(screen.bill(service.orders() + " by " + name, screen.money(service.totalPence())));
    }
    lines.addAll(parts(screen, takings));
    lines.add("%d not finished, %d lost".formatted(takings.open(), takings.lost()));
    if (takings.ledger() != null) {
      lines.addAll(afterRefunds(screen, takings.ledger().totals()));
    }
    if (takings.money() != null) {
      lines.addAll(cashBook(screen, takings.money(), takings.totalPence()));
      lines.addAll(drivers(screen, takings.money().drivers()));
    }
    if (!takings.dishes().isEmpty()) {
      lines.add("");
      lines.addAll(dishes(screen, takings.dishes()));
    }
    return lines;
  }

  /** They give the total. The table of dishes cannot: it has only those that were sold most. */
  private static List<String> parts(Screen screen, Takings takings) {
    long delivery = takings.deliveryFeePence();
    boolean hasFees = takings.serviceFeePence() != null;
    long service = hasFees ? takings.serviceFeePence() : 0;
    long tips = takings.tipPence();
    long vouchers = takings.discountPence();
    long dishes = takings.totalPence() + vouchers - delivery - service - tips;

    List<String> lines = new ArrayList<>();
    lines.add("The total is made up of:");
    lines.add(screen.bill(hasFees ? "Dishes" : "Dishes and service fees", screen.money(dishes)));
    lines.add(screen.bill("Delivery fees", screen.money(delivery)));
    if (service > 0) {
      lines.add(screen.bill("Service fees", screen.money(service)));
    }
    lines.add(screen.bill("Tips", screen.money(tips)));
    lines.add(screen.bill("Vouchers", screen.money(-vouchers)));
    return lines;
  }

  private static List<String> afterRefunds(Screen screen, Totals totals) {
    List<String> lines = new ArrayList<>();
    lines.add("");
    lines.add(screen.bill("Takings after refunds", screen.money(totals.grossPence())));
    if (totals.rates().isEmpty()) {
      return lines;
    }
    Table table =
        new Table(Column.flexible("Rate"), Column.right("Gross"), Column.right("Net"), Column.right("VAT"));
    for (ByRate part : totals.rates()) {
      table.row(
          part.rate() + "%",
          screen.money(part.grossPence()),
          screen.money(part.netPence()),
          screen.money(part.taxPence()));
    }
    lines.addAll(table.lines(screen.width()));
    QuoteText.addAmount(lines, screen, "No stated rate", totals.unratedPence());
    QuoteText.addAmount(lines, screen, "Tips, outside VAT", totals.tipPence());
    lines.add(screen.bill("Total VAT", screen.money(totals.taxPence())));
    return lines;
  }

  private static List<String> cashBook(Screen screen, CashFlow paid, long totalPence) {
    if (paid.ways().isEmpty() && totalPence == 0) {
      return List.of();
    }
    List<String> lines = new ArrayList<>(List.of("", "Money in and out:"));
    for (ByPaymentMethod part : paid.ways()) {
      String way =
          part.way().equals("AT_DOOR")
              ? "at the door, method unknown"
              : PaymentText.methodText(part.way());
      lines.add(screen.bill(part.orders() + " " + way, screen.money(part.totalPence())));
    }
    QuoteText.addAmount(lines, screen, "Refunded to cards", -paid.toCardsPence());
    QuoteText.addAmount(lines, screen, "Refunded by hand", -paid.byHandPence());
    lines.add(screen.bill("Left", screen.money(paid.leftPence())));
    long more = paid.leftPence() - totalPence;
    if (more != 0) {
      lines.add(
          "The amount left is %s %s than the completed orders."
              .formatted(screen.money(Math.abs(more)), more > 0 ? "more" : "less"));
    }
    QuoteText.addAmount(lines, screen, "Refunds in progress", paid.underWayPence());
    QuoteText.addAmount(lines, screen, "Owed, because refunds failed", paid.owedPence());
    QuoteText.addAmount(lines, screen, "To refund after corrections", paid.overpaidPence());
    QuoteText.addAmount(lines, screen, "Handed over without payment", paid.unpaidPence());
    return lines;
  }

  private static List<String> drivers(Screen screen, List<Driver> drivers) {
    if (drivers.isEmpty()) {
      return List.of();
    }
    Table table =
        new Table(
            Column.flexible("Driver"),
            Column.right("Cash"),
            Column.right("Card"),
            Column.right("Not stated"));
    for (Driver driver : drivers.stream().sorted(Comparator.comparing(Driver::name)).toList()) {
      table.row(
          driver.name().isEmpty() ? "Not known" : driver.name(),
          screen.money(driver.cashPence()),
          screen.money(driver.cardPence()),
          screen.money(driver.notStatedPence()));
    }
    List<String> lines = new ArrayList<>(List.of("", "To hand in, with tips and fees:"));
    lines.addAll(table.lines(screen.width()));
    return lines;
  }

  private static List<String> dishes(Screen screen, List<DishSales> dishes) {
    Table table = new Table(Column.flexible("Dish"), Column.right("Sold"), Column.right("Sum"));
    for (DishSales dish : dishes) {
      table.row(
          OrderText.dish(dish.name(), dish.heading()),
          dish.quantity(),
          screen.money(dish.totalPence()));
    }
    return table.lines(screen.width());
  }
}

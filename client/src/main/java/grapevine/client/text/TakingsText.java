package grapevine.client.text;

import grapevine.client.json.ApiResponse;
import grapevine.client.json.Bill;
import grapevine.client.text.Table.Column;
import grapevine.common.region.Translator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Formats a restaurant's takings for a range of days. */
public final class TakingsText {
  private record Takings(
      String from,
      String to,
      int orders,
      long totalPence,
      long tipPence,
      long deliveryFeePence,
      long serviceFeePence,
      long discountPence,
      long addedTaxPence,
      int open,
      int lost,
      List<ByService> services,
      List<DishSales> dishes,
      List<Bill.Discount> offers,
      CashFlow money,
      Ledger ledger) {}

  private record Ledger(Totals totals, long cashInTillPence, List<Debt> drivers, List<Day> days) {}

  private record Totals(
      long grossPence,
      long taxPence,
      List<ByRate> rates,
      long unratedPence,
      long tipPence,
      List<Bill.TaxAmount> taxes) {}

  private record ByRate(String rate, long grossPence, long netPence, long taxPence) {}

  private record Debt(String name, long owesPence) {}

  private record Day(String day, long cashInTillPence, String cashedUpAt, Long countedCashPence) {
    long overPence() {
      return countedCashPence - cashInTillPence;
    }
  }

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

  private record DishSales(
      String name, String heading, String quantity, long totalPence, Long inDeals) {}

  private TakingsText() {}

  public static List<String> lines(Screen screen, ApiResponse answer) {
    Takings takings = answer.as(Takings.class);
    List<String> lines = new ArrayList<>();
    String from = takings.from();
    String to = takings.to();
    lines.add(screen.bold(from.equals(to) ? from : from + " to " + to));
    lines.addAll(ledger(screen, takings.ledger()));
    lines.add(
        screen.bill(takings.orders() + " completed orders", screen.money(takings.totalPence())));
    for (ByService service : takings.services()) {
      String name = service.service().toLowerCase(Locale.ROOT);
      lines.add(screen.bill(service.orders() + " by " + name, screen.money(service.totalPence())));
    }
    lines.addAll(parts(screen, takings));
    lines.add("%d still open, %d not completed".formatted(takings.open(), takings.lost()));
    lines.addAll(cashBook(screen, takings.money(), takings.totalPence()));
    lines.addAll(drivers(screen, takings.money().drivers()));
    if (!takings.dishes().isEmpty()) {
      lines.add("");
      lines.addAll(dishes(screen, takings.dishes()));
    }
    return lines;
  }

  private static List<String> ledger(Screen screen, Ledger ledger) {
    List<String> lines = new ArrayList<>();
    lines.add(screen.bill("Net takings after refunds", screen.money(ledger.totals().grossPence())));
    lines.add(screen.bill("Cash in the till", screen.money(ledger.cashInTillPence())));
    for (Debt debt : ledger.drivers()) {
      String name = debt.name().isEmpty() ? "an unknown driver" : debt.name();
      QuoteText.addAmount(lines, screen, "Owed by " + name, debt.owesPence());
    }
    for (Day day : ledger.days()) {
      if (!day.cashedUpAt().isEmpty()) {
        lines.add(day.day() + " is cashed up." + difference(screen, day));
      }
    }
    List<Day> counted =
        ledger.days().stream().filter(day -> day.countedCashPence() != null).toList();
    if (counted.size() > 1) {
      lines.add(
          screen.bill(
              "Till differences in all",
              screen.money(counted.stream().mapToLong(Day::overPence).sum())));
    }
    lines.addAll(vat(screen, ledger.totals()));
    lines.add("");
    return lines;
  }

  private static String difference(Screen screen, Day day) {
    if (day.countedCashPence() == null) {
      return " The till was not counted.";
    }
    long over = day.overPence();
    return over == 0
        ? " The till was correct."
        : " The till was %s %s."
            .formatted(screen.money(Math.abs(over)), over < 0 ? "short" : "over");
  }

  /** They give the total. The table of dishes cannot: it has only those that were sold most. */
  private static List<String> parts(Screen screen, Takings takings) {
    long delivery = takings.deliveryFeePence();
    long service = takings.serviceFeePence();
    long tips = takings.tipPence();
    long vouchers = takings.discountPence();
    long dishes =
        takings.totalPence() + vouchers - delivery - service - tips - takings.addedTaxPence();

    List<String> lines = new ArrayList<>();
    lines.add("Breakdown:");
    lines.add(screen.bill("Dishes", screen.money(dishes)));
    lines.add(screen.bill("Delivery fees", screen.money(delivery)));
    if (service > 0) {
      lines.add(screen.bill("Service fees", screen.money(service)));
    }
    QuoteText.addAmount(lines, screen, "Added " + taxName(screen), takings.addedTaxPence());
    lines.add(screen.bill("Tips", screen.money(tips)));
    String label = takings.offers().isEmpty() ? "Vouchers" : "Offers and vouchers";
    lines.add(screen.bill(label, screen.money(-vouchers)));
    for (Bill.Discount offer : takings.offers()) {
      String name = "of which " + screen.formats().withSymbol(offer.name());
      lines.add(screen.bill(name, screen.money(-offer.discountPence())));
    }
    return lines;
  }

  private static List<String> vat(Screen screen, Totals totals) {
    if (totals.rates().isEmpty()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>(List.of(""));
    Table table =
        new Table(
            Column.flexible("Rate"),
            Column.right("Gross"),
            Column.right("Net"),
            Column.right(Translator.capitalised(taxName(screen))));
    for (ByRate part : totals.rates()) {
      table.row(
          part.rate() + "%",
          screen.money(part.grossPence()),
          screen.money(part.netPence()),
          screen.money(part.taxPence()));
    }
    lines.addAll(table.lines(screen.width()));
    QuoteText.addAmount(lines, screen, "No stated rate", totals.unratedPence());
    QuoteText.addAmount(lines, screen, "Tips, outside " + taxName(screen), totals.tipPence());
    lines.add(screen.bill("Total " + taxName(screen), screen.money(totals.taxPence())));
    for (Bill.TaxAmount tax : totals.taxes()) {
      QuoteText.addAmount(
          lines, screen, "of which " + tax.label(screen.formats().region()), tax.taxPence());
    }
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
              ? "at the door, method not recorded"
              : PaymentText.methodText(part.way());
      lines.add(screen.bill(part.orders() + " " + way, screen.money(part.totalPence())));
    }
    QuoteText.addAmount(lines, screen, "Refunded to cards", -paid.toCardsPence());
    QuoteText.addAmount(lines, screen, "Refunded manually", -paid.byHandPence());
    lines.add(screen.bill("Money received", screen.money(paid.leftPence())));
    long more = paid.leftPence() - totalPence;
    if (more != 0) {
      lines.add(
          "The money received is %s %s than the completed orders."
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
            Column.right("Not recorded"));
    for (Driver driver : drivers.stream().sorted(Comparator.comparing(Driver::name)).toList()) {
      table.row(
          driver.name().isEmpty() ? "Unknown driver" : driver.name(),
          screen.money(driver.cashPence()),
          screen.money(driver.cardPence()),
          screen.money(driver.notStatedPence()));
    }
    List<String> lines = new ArrayList<>(List.of("", "Collected by drivers, with tips and fees:"));
    lines.addAll(table.lines(screen.width()));
    return lines;
  }

  private static List<String> dishes(Screen screen, List<DishSales> dishes) {
    Table table = new Table(Column.flexible("Dish"), Column.right("Sold"), Column.right("Amount"));
    for (DishSales dish : dishes) {
      table.row(
          OrderText.dish(dish.name(), dish.heading()),
          dish.inDeals() == null
              ? dish.quantity()
              : dish.quantity() + " + " + dish.inDeals() + " in deals",
          screen.money(dish.totalPence()));
    }
    return table.lines(screen.width());
  }

  private static String taxName(Screen screen) {
    return screen.formats().region().conventions().taxName();
  }
}

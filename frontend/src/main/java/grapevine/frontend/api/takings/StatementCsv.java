package grapevine.frontend.api.takings;

import grapevine.menus.CsvDialect;
import grapevine.menus.CsvFileWriter;
import grapevine.ordering.takings.MarketplaceTakings;
import grapevine.ordering.takings.Shares;
import java.math.BigDecimal;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Writes the tables of a month as CSV files. Other programs parse them, so new columns go at the
 * end.
 */
@NullMarked
record StatementCsv(CsvCells format, CsvDialect dialect, YearMonth month) {
  private static final List<String> SHARES =
      List.of(
          "Orders",
          "Customers paid ({symbol})",
          "Food ({symbol})",
          "Commission ({symbol})",
          "Fixed amounts ({symbol})",
          "Service fees ({symbol})",
          "Vouchers ({symbol})",
          "Delivery fees ({symbol})",
          "Tips ({symbol})",
          "Restaurant owes ({symbol})",
          "Of that for couriers ({symbol})");

  private static final String REFUNDS = "Refunds ({symbol})";
  private static final String REFUNDS_IN_PERSON = "Of that in person ({symbol})";

  byte[] restaurants(List<Statement> statements) {
    CsvFileWriter file =
        file(
            List.of("Month", "Restaurant", "Restaurant id"),
            SHARES,
            List.of("Late orders", REFUNDS, REFUNDS_IN_PERSON));
    for (Statement it :
        statements.stream().sorted(Comparator.comparing(Statement::name)).toList()) {
      file.add(
          row(
              List.of(month.toString(), it.name(), it.restaurantId()),
              it.shares(),
              BigDecimal.valueOf(it.lateOrders())));
    }
    return file.bytes();
  }

  byte[] orders(List<MarketplaceTakings.OrderRow> orders) {
    CsvFileWriter file =
        file(
            List.of("Day", "Order", "Order id"),
            SHARES,
            List.of("Late", REFUNDS, REFUNDS_IN_PERSON));
    for (MarketplaceTakings.OrderRow it : orders) {
      file.add(
          row(List.of(it.day(), it.number(), it.orderId()), it.shares(), it.late() ? "Yes" : ""));
    }
    return file.bytes();
  }

  byte[] couriers(List<Statement.Courier> couriers) {
    CsvFileWriter file =
        file(
            List.of("Month", "Courier", "Courier id"),
            List.of("Deliveries", "Delivery fees ({symbol})", "Tips ({symbol})"),
            List.of("Operator owes ({symbol})", "Cash still to hand in ({symbol})"));
    for (Statement.Courier courier : couriers) {
      MarketplaceTakings.Courier it = courier.totals();
      file.add(
          List.of(
              month.toString(),
              Objects.requireNonNullElse(it.name(), ""),
              it.id(),
              BigDecimal.valueOf(it.deliveries()),
              format.amount(it.feePence()),
              format.amount(it.tipPence()),
              format.amount(it.owedPence()),
              format.amount(courier.cashPence())));
    }
    return file.bytes();
  }

  private CsvFileWriter file(List<String> first, List<String> middle, List<String> last) {
    List<String> headings = Stream.of(first, middle, last).flatMap(List::stream).toList();
    return new CsvFileWriter(format.headings(headings), dialect);
  }

  private List<Object> row(List<String> first, Shares shares, Object last) {
    List<Object> cells = new ArrayList<>(first);
    cells.add(BigDecimal.valueOf(shares.orders()));
    Stream.of(
            shares.paidPence(),
            shares.commission().basisPence(),
            shares.commission().owedPence(),
            shares.perOrderPence(),
            shares.serviceFees().owedPence(),
            shares.vouchers().owedPence(),
            shares.deliveryFees().owedPence(),
            shares.tips().owedPence(),
            shares.balancePence(),
            shares.couriersPence())
        .forEach(pence -> cells.add(format.amount(pence)));
    cells.add(last);
    Shares.Refunds refunds = shares.refunds();
    cells.add(refunds == null ? "" : format.amount(refunds.pence()));
    cells.add(refunds == null ? "" : format.amount(refunds.inPersonPence()));
    return cells;
  }
}

package grapevine.frontend.api.takings;

import grapevine.common.region.Region;
import grapevine.menus.CsvDialect;
import grapevine.menus.CsvFileWriter;
import grapevine.ordering.TaxAmount;
import grapevine.ordering.takings.LedgerAmounts;
import grapevine.ordering.takings.LedgerEntry;
import grapevine.ordering.takings.LedgerReport;
import grapevine.ordering.takings.Takings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes ledger entries, or their sums by day, as a CSV file. Each amount is in exactly one row, so
 * a spreadsheet can add up any column. New columns must be added at the end of a file.
 */
final class LedgerCsv {
  private static final List<String> AMOUNTS =
      List.of("Currency", "Part", "VAT rate", "Gross", "Net", "VAT", "Payment method", "Paid");
  private static final List<String> BEFORE_AMOUNTS =
      List.of("Day", "Time ({city})", "Kind", "Order");
  private static final List<String> AFTER_AMOUNTS =
      List.of(
          "Driver",
          "Driver id",
          "Adjusted day",
          "Entry id",
          "Order id",
          "Refund id",
          "Credit note");
  private static final List<String> ADDED_TAX =
      List.of("Added tax name", "Added tax rate", "Taxable", "Added tax");

  private static final List<String> TILL =
      List.of("Expected in till", "Counted in till", "Till difference");

  /**
   * The cells of one row under {@link #AMOUNTS} and {@link #ADDED_TAX}.
   *
   * @param driverId null unless the row is a payment that a driver holds
   */
  private record Part(List<Object> cells, String driverId, List<Object> addedTax) {
    Part(List<Object> cells, String driverId) {
      this(cells, driverId, Collections.nCopies(ADDED_TAX.size(), null));
    }

    static List<Object> withoutAmounts(CsvCells format, String name) {
      return Arrays.asList(format.region().currency(), name, null, null, null, null, null, null);
    }

    /** The rated rows contain this tax too, so it has columns of its own. */
    static Part added(CsvCells format, TaxAmount tax) {
      return new Part(
          withoutAmounts(format, "ADDED_TAX"),
          null,
          Arrays.asList(
              format.nameOf(tax),
              tax.percent().percent(),
              format.amount(tax.netPence()),
              format.amount(tax.taxPence())));
    }

    static Part sold(CsvCells format, String name, Number percent, long grossPence, Long taxPence) {
      Object net = taxPence == null ? null : format.amount(grossPence - taxPence);
      Object tax = taxPence == null ? null : format.amount(taxPence);
      return new Part(
          Arrays.asList(
              format.region().currency(),
              name,
              percent,
              format.amount(grossPence),
              net,
              tax,
              null,
              null),
          null);
    }

    static Part paid(CsvCells format, LedgerAmounts.Paid paid) {
      return new Part(
          Arrays.asList(
              format.region().currency(),
              "PAYMENT",
              null,
              null,
              null,
              null,
              paid.way(),
              format.amount(paid.pence())),
          paid.driverId());
    }
  }

  private final CsvCells format;
  private final CsvFileWriter file;
  private final Map<String, String> driverNames = new HashMap<>();

  /**
   * @param takings of the entries' days; they have the names of the drivers
   */
  LedgerCsv(Region region, Takings takings, CsvDialect dialect) {
    format = new CsvCells(region);
    file =
        new CsvFileWriter(
            format.headings(
                joined(BEFORE_AMOUNTS, AMOUNTS, AFTER_AMOUNTS, ADDED_TAX, AuthorColumns.HEADINGS)),
            dialect);
    takings.money().drivers().forEach(driver -> driverNames.put(driver.id(), driver.name()));
    takings.ledger().drivers().forEach(driver -> driverNames.put(driver.id(), driver.name()));
  }

  static byte[] ofDays(Region region, List<LedgerReport.Day> days, CsvDialect dialect) {
    CsvCells format = new CsvCells(region);
    CsvFileWriter file =
        new CsvFileWriter(joined(List.of("Day"), AMOUNTS, ADDED_TAX, TILL), dialect);
    List<Object> noTill = Collections.nCopies(TILL.size(), null);
    for (LedgerReport.Day day : days) {
      parts(format, day.totals())
          .forEach(part -> file.add(joined(List.of(day.day()), part.cells, part.addedTax, noTill)));
      if (day.countedCashPence() != null) {
        Part part = new Part(Part.withoutAmounts(format, "CASH_UP"), null);
        List<Object> till =
            List.of(
                format.amount(day.cashInTillPence()),
                format.amount(day.countedCashPence()),
                format.amount(day.differencePence()));
        file.add(joined(List.of(day.day()), part.cells, part.addedTax, till));
      }
    }
    return file.bytes();
  }

  void add(LedgerEntry entry) {
    List<Object> before =
        Arrays.asList(entry.day(), format.time(entry.at()), entry.kind(), entry.orderNumber());
    for (Part part : parts(format, entry.amounts())) {
      List<Object> after =
          Arrays.asList(
              part.driverId == null ? null : driverNames.get(part.driverId),
              part.driverId,
              entry.adjustedDay(),
              entry.id(),
              entry.orderId(),
              entry.refundId(),
              String.join(", ", entry.creditNotes()));
      file.add(
          joined(before, part.cells, after, part.addedTax, AuthorColumns.cells(entry.authors())));
    }
  }

  byte[] bytes() {
    return file.bytes();
  }

  private static List<Part> parts(CsvCells format, LedgerAmounts amounts) {
    List<Part> parts = new ArrayList<>();
    for (LedgerAmounts.Rate rate : amounts.rates()) {
      parts.add(
          Part.sold(format, "RATED", rate.rate().percent(), rate.grossPence(), rate.taxPence()));
    }
    amounts.taxes().forEach(tax -> parts.add(Part.added(format, tax)));
    if (amounts.unratedSalesPence() != 0) {
      // Without a stated rate, the tax is unknown and not zero.
      parts.add(Part.sold(format, "UNRATED", null, amounts.unratedSalesPence(), null));
    }
    if (amounts.roundingPence() != null) {
      parts.add(Part.sold(format, "ROUNDING", null, amounts.roundingPence(), 0L));
    }
    if (amounts.tipPence() != 0) {
      parts.add(Part.sold(format, "TIP", null, amounts.tipPence(), 0L));
    }
    amounts.payments().forEach(paid -> parts.add(Part.paid(format, paid)));
    // An order that a voucher has paid in full still counts as a sale.
    return parts.isEmpty() ? List.of(Part.sold(format, "NOTHING", null, 0, 0L)) : parts;
  }

  @SafeVarargs
  private static <T> List<T> joined(List<T>... parts) {
    List<T> all = new ArrayList<>();
    for (List<T> part : parts) {
      all.addAll(part);
    }
    return all;
  }
}

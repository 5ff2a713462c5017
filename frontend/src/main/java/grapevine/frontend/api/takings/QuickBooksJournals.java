package grapevine.frontend.api.takings;

import grapevine.common.region.Phrase;
import grapevine.common.region.Region;
import grapevine.frontend.http.QueryParameters;
import grapevine.ordering.TaxAmount;
import grapevine.ordering.books.ReportedPaymentMethod;
import grapevine.ordering.takings.LedgerAmounts;
import grapevine.ordering.takings.LedgerReport;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * One journal entry for each day, in the columns of the template of QuickBooks Online. Each journal
 * entry balances because {@link LedgerAmounts} do. No account has a default, because the chart of
 * accounts in QuickBooks depends on the country and the trade.
 */
final class QuickBooksJournals {
  static final String[] PARAMETERS = {
    "from",
    "to",
    "salesAccount",
    "vatAccount",
    "tipsAccount",
    "cashAccount",
    "cardAccount",
    "doorAccount",
    "onlineAccount",
    "outstandingAccount",
    "differencesAccount",
    "prefix"
  };

  private static final ImportFile.Format FORMAT =
      new ImportFile.Format(
          "QuickBooks",
          List.of(
              "*JournalNo",
              "*JournalDate",
              "*AccountName",
              "*Debits",
              "*Credits",
              "Description",
              "Currency"),
          1_000);

  private enum Account {
    SALES("salesAccount", "sales"),
    VAT("vatAccount", "VAT"),
    TIPS("tipsAccount", "tips"),
    CASH("cashAccount", "cash"),
    CARD("cardAccount", "cards at the door"),
    DOOR("doorAccount", "payments at the door with no stated method"),
    ONLINE("onlineAccount", "online payments"),
    OUTSTANDING("outstandingAccount", "money that is disputed, unpaid or owed to customers"),
    DIFFERENCES("differencesAccount", "till short or over");

    private final String parameter;
    private final String contents;

    Account(String parameter, String contents) {
      this.parameter = parameter;
      this.contents = contents;
    }

    static Account of(ReportedPaymentMethod way) {
      return switch (way) {
        case CASH -> CASH;
        case CARD_AT_DOOR -> CARD;
        case AT_DOOR -> DOOR;
        case ONLINE -> ONLINE;
        case UNPAID -> OUTSTANDING;
      };
    }
  }

  /**
   * @param debitPence negative for a credit
   */
  private record Line(Account account, String contents, long debitPence) {
    Line(Account account, long debitPence) {
      this(account, account.contents, debitPence);
    }
  }

  private final ImportFile file;
  private final CsvCells format;

  QuickBooksJournals(QueryParameters parameters, Region region) {
    file = new ImportFile(FORMAT, parameters, region);
    format = new CsvCells(region);
  }

  byte[] write(List<LedgerReport.Day> days) {
    return file.write(days, day -> lines(day).stream().map(line -> cells(day, line)).toList());
  }

  private List<Line> lines(LedgerReport.Day day) {
    LedgerAmounts totals = day.totals();
    List<Line> lines = new ArrayList<>();
    totals.payments().forEach(paid -> lines.add(new Line(Account.of(paid.way()), paid.pence())));
    lines.add(new Line(Account.OUTSTANDING, totals.outstandingPence()));
    for (LedgerAmounts.Rate part : totals.rates()) {
      lines.add(new Line(Account.SALES, "net sales at " + part.rate(), -part.netPence()));
      if (totals.taxes().isEmpty()) {
        lines.add(new Line(Account.VAT, format.taxName() + " at " + part.rate(), -part.taxPence()));
      }
    }
    if (!totals.taxes().isEmpty()) {
      // Added taxes go to different authorities, so they are listed by name and not by rate.
      for (TaxAmount added : totals.taxes()) {
        lines.add(
            new Line(
                Account.VAT, format.nameOf(added) + " at " + added.percent(), -added.taxPence()));
      }
      long includedPence = totals.taxPence() - TaxAmount.totalPence(totals.taxes());
      lines.add(new Line(Account.VAT, format.taxName() + " included in prices", -includedPence));
    }
    lines.add(
        new Line(
            Account.SALES,
            "sales with no stated " + format.taxName() + " rate",
            -totals.unratedSalesPence()));
    if (totals.roundingPence() != null) {
      lines.add(new Line(Account.SALES, "cash rounding", -totals.roundingPence()));
    }
    lines.add(new Line(Account.TIPS, -totals.tipPence()));
    if (file.optional(Account.DIFFERENCES.parameter).isPresent()) {
      lines.add(new Line(Account.CASH, Account.DIFFERENCES.contents, day.differencePence()));
      lines.add(new Line(Account.DIFFERENCES, -day.differencePence()));
    }
    lines.removeIf(line -> line.debitPence == 0);
    return lines;
  }

  /** QuickBooks takes no negative amount, so the sign chooses the column. */
  private List<Object> cells(LedgerReport.Day day, Line line) {
    return Arrays.asList(
        file.number(day),
        file.date(day),
        file.required(
            line.account.parameter,
            Phrase.of(
                "the account for {{contents}}",
                Map.of(
                    "contents",
                    Phrase.of(
                        line.account == Account.VAT ? format.taxName() : line.account.contents)))),
        line.debitPence > 0 ? format.amount(line.debitPence) : null,
        line.debitPence < 0 ? format.amount(-line.debitPence) : null,
        "Takings: " + line.contents,
        format.region().currency());
  }
}

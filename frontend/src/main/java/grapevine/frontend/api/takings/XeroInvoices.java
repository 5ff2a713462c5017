package grapevine.frontend.api.takings;

import grapevine.common.region.AccountingDefaults;
import grapevine.common.region.Phrase;
import grapevine.common.region.Region;
import grapevine.frontend.http.QueryParameters;
import grapevine.ordering.TaxRate;
import grapevine.ordering.takings.LedgerAmounts;
import grapevine.ordering.takings.LedgerReport;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One sales invoice for each day, with a line for each rate, in the columns of Xero's template. The
 * amounts include tax, so an invoice has the day's total even if Xero computes the tax again.
 */
final class XeroInvoices {
  static final String[] PARAMETERS = {
    "from",
    "to",
    "salesAccount",
    "tipsAccount",
    "differencesAccount",
    "taxRate",
    "unratedTaxRate",
    "tipsTaxRate",
    "contact",
    "prefix"
  };

  private static final List<String> HEADINGS =
      List.of(
          ("*ContactName,EmailAddress,POAddressLine1,POAddressLine2,POAddressLine3,POAddressLine4,"
                  + "POCity,PORegion,POPostalCode,POCountry,*InvoiceNumber,Reference,*InvoiceDate,"
                  + "*DueDate,Total,InventoryItemCode,*Description,*Quantity,*UnitAmount,Discount,"
                  + "*AccountCode,*TaxType,TaxAmount,TrackingName1,TrackingOption1,TrackingName2,"
                  + "TrackingOption2,Currency,BrandingTheme")
              .split(",", -1));
  private static final ImportFile.Format FORMAT = new ImportFile.Format("Xero", HEADINGS, 500);

  private static final Pattern NAMED_RATE =
      Pattern.compile("([0-9]{1,3}(?:[.,][0-9]{1,4})?) ?%? ?= ?(.+)");

  private final ImportFile file;
  private final Map<TaxRate, String> rateNames = new TreeMap<>();
  private final CsvCells format;
  private final Optional<AccountingDefaults> defaults;

  XeroInvoices(QueryParameters parameters, Region region) {
    file = new ImportFile(FORMAT, parameters, region);
    format = new CsvCells(region);
    defaults = Optional.ofNullable(region.conventions().accounting());
    defaults.ifPresent(
        known -> known.rateNames().forEach((rate, name) -> nameRate(rate + "=" + name)));
    parameters.all("taxRate").stream().filter(typed -> !typed.isBlank()).forEach(this::nameRate);
  }

  byte[] write(List<LedgerReport.Day> days) {
    return file.write(days, this::invoice);
  }

  private void nameRate(String typed) {
    Matcher named = NAMED_RATE.matcher(typed.strip());
    Optional<TaxRate> rate =
        named.matches()
            ? TaxRate.ofPercent(new BigDecimal(named.group(1).replace(',', '.')))
            : Optional.empty();
    if (rate.isEmpty()) {
      throw QueryParameters.refusal(
          "taxRate must be a rate and its name in Xero, like 13.5=Reduced rate.");
    }
    rateNames.put(rate.get(), named.group(2).strip());
  }

  private List<List<Object>> invoice(LedgerReport.Day day) {
    LedgerAmounts totals = day.totals();
    String sales =
        given("salesAccount", AccountingDefaults::salesAccount, "the account code for sales");
    List<List<Object>> lines = new ArrayList<>();
    for (LedgerAmounts.Rate part : totals.rates()) {
      String description = "Sales at " + part.rate() + " " + format.taxName();
      lines.add(
          line(
              day,
              description,
              sales,
              nameOf(part.rate()),
              part.grossPence(),
              format.amount(part.taxPence())));
    }
    if (totals.unratedSalesPence() != 0) {
      String rate =
          file.required("unratedTaxRate", "the tax rate for sales that have no stated rate");
      lines.add(
          line(
              day,
              "Sales with no stated " + format.taxName() + " rate",
              sales,
              rate,
              totals.unratedSalesPence(),
              null));
    }
    if (totals.roundingPence() != null) {
      lines.add(
          line(
              day, "Cash rounding", sales, outsideTax(), totals.roundingPence(), format.amount(0)));
    }
    if (totals.tipPence() != 0) {
      String tips = file.required("tipsAccount", "the account code for tips");
      String rate = given("tipsTaxRate", AccountingDefaults::outsideTax, "the tax rate for tips");
      lines.add(line(day, "Tips", tips, rate, totals.tipPence(), format.amount(0)));
    }
    if (day.differencePence() != 0) {
      file.optional("differencesAccount")
          .ifPresent(
              account ->
                  lines.add(
                      line(
                          day,
                          "Till short or over",
                          account,
                          outsideTax(),
                          day.differencePence(),
                          format.amount(0))));
    }
    return lines;
  }

  /** No parameter is required for it, because programs from before cash was rounded send none. */
  private String outsideTax() {
    return file.optional("tipsTaxRate")
        .or(() -> defaults.map(AccountingDefaults::outsideTax))
        .orElse("Tax Exempt");
  }

  /** A parameter that is required unless the country has a default for it. */
  private String given(
      String parameter, Function<AccountingDefaults, String> usual, String meaning) {
    return file.optional(parameter)
        .or(() -> defaults.map(usual))
        .orElseGet(() -> file.lacks(parameter, Phrase.of(meaning)));
  }

  private String nameOf(TaxRate rate) {
    return rateNames.containsKey(rate)
        ? rateNames.get(rate)
        : file.lacks(
            "taxRate=" + rate.percent() + "=NAME",
            Phrase.of("the name of the {{rate}} tax rate", Map.of("rate", rate)));
  }

  /**
   * @param tax null to let Xero compute it
   */
  private List<Object> line(
      LedgerReport.Day day,
      String description,
      String account,
      String rate,
      long grossPence,
      BigDecimal tax) {
    Object[] cells = new Object[HEADINGS.size()];
    cells[HEADINGS.indexOf("*ContactName")] = file.optional("contact").orElse("Daily takings");
    cells[HEADINGS.indexOf("*InvoiceNumber")] = file.number(day);
    cells[HEADINGS.indexOf("*InvoiceDate")] = file.date(day);
    cells[HEADINGS.indexOf("*DueDate")] = file.date(day);
    cells[HEADINGS.indexOf("*Description")] = description;
    cells[HEADINGS.indexOf("*Quantity")] = BigDecimal.ONE;
    cells[HEADINGS.indexOf("*UnitAmount")] = format.amount(grossPence);
    cells[HEADINGS.indexOf("*AccountCode")] = account;
    cells[HEADINGS.indexOf("*TaxType")] = rate;
    cells[HEADINGS.indexOf("TaxAmount")] = tax;
    cells[HEADINGS.indexOf("Currency")] = format.region().currency();
    return Arrays.asList(cells);
  }
}

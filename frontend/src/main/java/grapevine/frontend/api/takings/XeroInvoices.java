package grapevine.frontend.api.takings;

import static grapevine.frontend.api.takings.CsvCells.pounds;

import grapevine.frontend.http.QueryParameters;
import grapevine.ordering.Money;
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
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One sales invoice for each day, with a line for each rate, in the columns of Xero's template. The
 * amounts include tax, so an invoice has the day's total even if Xero computes the tax again.
 */
final class XeroInvoices {
  static final String[] PARAMETERS = {
    "from", "to", "salesAccount", "tipsAccount", "taxRate", "unratedTaxRate", "contact", "prefix"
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

  // These are the defaults of a British organisation in Xero.
  private static final String SALES_ACCOUNT = "200";
  private static final String OUTSIDE_TAX = "No VAT";
  private static final Map<TaxRate, String> RATE_NAMES =
      Map.of(
          TaxRate.ofPercent(20), "20% (VAT on Income)",
          TaxRate.ofPercent(5), "5% (VAT on Income)",
          TaxRate.ofPercent(0), "Zero Rated Income");

  private static final Pattern NAMED_RATE =
      Pattern.compile("([0-9]{1,3}(?:[.,][0-9]{1,4})?) ?%? ?= ?(.+)");

  private final ImportFile file;
  private final Map<TaxRate, String> rateNames = new TreeMap<>(RATE_NAMES);

  XeroInvoices(QueryParameters parameters) {
    file = new ImportFile(FORMAT, parameters);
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
    String sales = file.optional("salesAccount").orElse(SALES_ACCOUNT);
    List<List<Object>> lines = new ArrayList<>();
    for (LedgerAmounts.Rate part : totals.rates()) {
      String description = "Sales at " + part.rate() + " VAT";
      lines.add(
          line(
              day,
              description,
              sales,
              nameOf(part.rate()),
              part.grossPence(),
              pounds(part.taxPence())));
    }
    if (totals.unratedPence() != 0) {
      String rate =
          file.required("unratedTaxRate", "the tax rate for sales that have no stated rate");
      lines.add(
          line(day, "Sales with no stated VAT rate", sales, rate, totals.unratedPence(), null));
    }
    if (totals.tipPence() != 0) {
      String tips = file.required("tipsAccount", "the account code for tips");
      lines.add(line(day, "Tips", tips, OUTSIDE_TAX, totals.tipPence(), pounds(0)));
    }
    return lines;
  }

  private String nameOf(TaxRate rate) {
    return rateNames.containsKey(rate)
        ? rateNames.get(rate)
        : file.lacks(
            "taxRate=" + rate.percent() + "=NAME", "the name of the " + rate + " tax rate");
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
    cells[HEADINGS.indexOf("*InvoiceDate")] = ImportFile.date(day);
    cells[HEADINGS.indexOf("*DueDate")] = ImportFile.date(day);
    cells[HEADINGS.indexOf("*Description")] = description;
    cells[HEADINGS.indexOf("*Quantity")] = BigDecimal.ONE;
    cells[HEADINGS.indexOf("*UnitAmount")] = pounds(grossPence);
    cells[HEADINGS.indexOf("*AccountCode")] = account;
    cells[HEADINGS.indexOf("*TaxType")] = rate;
    cells[HEADINGS.indexOf("TaxAmount")] = tax;
    cells[HEADINGS.indexOf("Currency")] = Money.CURRENCY;
    return Arrays.asList(cells);
  }
}

package grapevine.frontend.api.takings;

import grapevine.common.region.Region;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.TaxAmount;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Currency;
import java.util.List;
import java.util.Locale;

/** Amounts and times as the exported files of a region show them. */
record CsvCells(Region region) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT);

  /** Fills in {@code {symbol}} and the time zone's {@code {city}}. */
  List<String> headings(List<String> headings) {
    String symbol =
        Currency.getInstance(region.currency()).getSymbol(new Locale("en", region.country()));
    String city = region.timeZone().replaceFirst(".*/", "").replace('_', ' ');
    return headings.stream()
        .map(it -> it.replace("{symbol}", symbol).replace("{city}", city))
        .toList();
  }

  BigDecimal amount(long pence) {
    return BigDecimal.valueOf(pence, region.currencyDigits());
  }

  String time(String rfc3339) {
    return TIME.format(Instant.ofEpochMilli(Rfc3339.toMillis(rfc3339)).atZone(region.zone()));
  }

  String taxName() {
    return region.conventions().taxName();
  }

  String nameOf(TaxAmount added) {
    return added.tax().nameOr(taxName());
  }
}

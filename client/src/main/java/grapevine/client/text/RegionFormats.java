package grapevine.client.text;

import grapevine.common.region.Region;
import java.math.BigDecimal;
import java.text.Normalizer;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Currency;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Writes and reads money and times in the cluster's region. Amounts have a decimal point and no
 * thousands separators in every country, so that scripts can read them.
 *
 * @param isAscii true if the terminal may be unable to show the currency's symbol
 */
public record RegionFormats(Region region, boolean isAscii, InstantSource now) {
  /** A typed amount above this must be a mistake. */
  private static final long TYPED_PENCE_MAX = 999_999;

  private static final DateTimeFormatter TODAY = format("HH:mm");
  private static final DateTimeFormatter TOMORROW = format("'tomorrow' HH:mm");
  private static final DateTimeFormatter THIS_WEEK = format("EEE HH:mm");
  private static final DateTimeFormatter LATER = format("EEE d MMM HH:mm");
  private static final DateTimeFormatter DAY = format("d MMM yyyy");

  public String money(long pence) {
    return (pence < 0 ? "-" : "") + shownSymbol() + number(Math.abs(pence));
  }

  /** An amount without the currency's symbol. */
  public String number(long pence) {
    return BigDecimal.valueOf(pence, region.currencyDigits()).toPlainString();
  }

  /** A text of the API, with its amounts as this terminal can show them. */
  public String withSymbol(String text) {
    return isAscii && !symbol().equals(region.currency())
        ? text.replace(symbol(), shownSymbol())
        : text;
  }

  /** The pence of a typed amount, such as 4, 4.50 or 4,50, with or without the symbol. */
  public OptionalLong parseAmount(String typed) {
    int digits = region.currencyDigits();
    String text =
        Normalizer.normalize(typed, Normalizer.Form.NFKC)
            .replace(symbol(), "")
            .replace(region.currency(), "")
            .strip();
    if (digits == 0 && text.matches("[1-9][0-9]{0,2}(,[0-9]{3})+")) {
      text = text.replace(",", "");
    } else if (digits == 2) {
      // Before three decimals, a comma could also separate thousands.
      text = text.replace(',', '.');
    }
    if (!text.matches("[0-9]{1,12}" + (digits == 0 ? "" : "(\\.[0-9]{1," + digits + "})?"))) {
      return OptionalLong.empty();
    }
    long pence = new BigDecimal(text).movePointRight(digits).longValueExact();
    return pence <= region.scaled(TYPED_PENCE_MAX) ? OptionalLong.of(pence) : OptionalLong.empty();
  }

  /** As in "17:00", "tomorrow 12:00", "Fri 17:00" or "Fri 25 Dec 12:00". */
  String time(String instant) {
    LocalDate today = now.instant().atZone(region.zone()).toLocalDate();
    return written(instant, at -> formatAfter(ChronoUnit.DAYS.between(today, at)).format(at));
  }

  /** As in "Fri 25 Dec 12:00", for paper: nobody knows when it is read. */
  public String dated(String instant) {
    return written(instant, LATER::format);
  }

  /** As in "25 Dec 2027", for a day that is far off. */
  String day(String instant) {
    return written(instant, DAY::format);
  }

  /** Only hours and minutes. */
  public String clock(String instant) {
    return written(instant, TODAY::format);
  }

  private String symbol() {
    return Currency.getInstance(region.currency()).getSymbol(new Locale("en", region.country()));
  }

  private String shownSymbol() {
    String symbol = symbol();
    String shown = isAscii && !symbol.matches("\\p{ASCII}+") ? region.currency() : symbol;
    return Character.isLetter(shown.charAt(shown.length() - 1)) ? shown + " " : shown;
  }

  private static DateTimeFormatter formatAfter(long days) {
    if (days < 0 || days >= 7) {
      return LATER;
    }
    return days == 0 ? TODAY : days == 1 ? TOMORROW : THIS_WEEK;
  }

  /** A text that is not an RFC 3339 instant stays as it is. */
  private String written(String instant, Function<ZonedDateTime, String> writer) {
    try {
      return writer.apply(Instant.parse(instant).atZone(region.zone()));
    } catch (DateTimeException e) {
      return instant;
    }
  }

  private static DateTimeFormatter format(String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH);
  }
}

package grapevine.common.region;

import com.ibm.icu.util.TimeZone;
import com.ibm.icu.util.TimeZone.SystemTimeZoneType;
import com.ibm.icu.util.ULocale;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Currency;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The country, currency and time zone of a cluster. A region is stored whole, so a later JDK or
 * CLDR cannot change what a stored amount means.
 *
 * @param country ISO 3166-1 alpha-2
 * @param currency ISO 4217
 * @param currencyDigits the decimals of the minor unit, in which all amounts are counted
 * @param timeZone an IANA name
 */
public record Region(String country, String currency, int currencyDigits, String timeZone) {
  /** Late enough for every change that ICU knows to have ended. */
  private static final Instant CURRENCIES_AS_OF = Instant.parse("2100-01-01T00:00:00Z");

  /** The region of a cluster that has not chosen one. */
  public static Region byDefault() {
    return Country.defaultRegion();
  }

  /**
   * @param timeZone null if the country has only one
   * @throws IllegalArgumentException with a message that says what to enter
   */
  public static Region of(String country, String timeZone) {
    String code = country.strip().toUpperCase(Locale.ROOT);
    if (!isCountry(code)) {
      throw new IllegalArgumentException(
          code.matches("[A-Z]{2}")
              ? "No supported country has this code. Enter one such as IE or NL. The United Kingdom is GB."
              : "Enter a two-letter country code, such as IE or NL. The United Kingdom is GB.");
    }
    List<String> zones = timeZonesOf(code);
    String zone =
        zones.stream()
            .filter(it -> timeZone == null ? zones.size() == 1 : it.equalsIgnoreCase(timeZone))
            .findFirst()
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "Choose a time zone of " + code + ": " + String.join(", ", zones) + "."));
    Currency currency = currencyOf(code);
    return new Region(code, currency.getCurrencyCode(), currency.getDefaultFractionDigits(), zone);
  }

  /** The codes of the countries that have a currency and a time zone. */
  public static List<String> countries() {
    return Stream.of(Locale.getISOCountries()).filter(Region::isCountry).sorted().toList();
  }

  /** Whether {@link #of} accepts this country, as it was typed. */
  public static boolean isCountry(String typed) {
    String code = typed.strip().toUpperCase(Locale.ROOT);
    return Locale.getISOCountries(Locale.IsoCountryCode.PART1_ALPHA2).contains(code)
        && currencyOf(code) != null
        && !timeZonesOf(code).isEmpty();
  }

  /** Leaves out zones that this JDK does not know yet. */
  public static List<String> timeZonesOf(String country) {
    return TimeZone.getAvailableIDs(SystemTimeZoneType.CANONICAL_LOCATION, country, null).stream()
        .map(TimeZone::getIanaID)
        .filter(ZoneId.getAvailableZoneIds()::contains)
        .sorted()
        .toList();
  }

  /**
   * ICU comes with the release, and an installed JDK may not know that a country has changed its
   * currency. The digits stay those of ISO 4217, where CLDR has fewer for some currencies.
   */
  private static Currency currencyOf(String country) {
    Currency ofJdk = Currency.getInstance(new Locale("", country));
    String[] valid =
        com.ibm.icu.util.Currency.getAvailableCurrencyCodes(
            new ULocale("und", country), Date.from(CURRENCIES_AS_OF));
    if (ofJdk == null || valid == null || List.of(valid).contains(ofJdk.getCurrencyCode())) {
      return ofJdk;
    }
    return Currency.getAvailableCurrencies().stream()
        .filter(known -> known.getCurrencyCode().equals(valid[0]))
        .findFirst()
        .orElse(ofJdk);
  }

  /** Reads what {@link #toHeader} writes. */
  public static Region fromHeader(String value) {
    String[] parts = value.split(" ", -1);
    return new Region(parts[0], parts[1], Integer.parseInt(parts[2]), parts[3]);
  }

  /** The value of the response header Grapevine-Region, such as {@code JP JPY 0 Asia/Tokyo}. */
  public String toHeader() {
    return country + " " + currency + " " + currencyDigits + " " + timeZone;
  }

  public ZoneId zone() {
    return ZoneId.of(timeZone);
  }

  /** The zone's oldest name. Browsers from before 2023 know Europe/Kiev, but not Europe/Kyiv. */
  public String timeZoneForBrowsers() {
    return Objects.requireNonNullElse(TimeZone.getCanonicalID(timeZone), timeZone);
  }

  /** A limit on amounts that suits pounds and euros, raised for this region's currency. */
  public long scaled(long limit) {
    return limit * conventions().amountScale();
  }

  /** The smallest amount that prices have: 100 for the forint, whose minor unit is out of use. */
  public int priceStep() {
    return CurrencySteps.of(this).price();
  }

  /** Payments in cash are rounded to a multiple of this. */
  public int cashStep() {
    return CurrencySteps.of(this).cash();
  }

  /** The ISO 639 code of the language that most people in the country read. */
  public String language() {
    return ULocale.addLikelySubtags(new ULocale("und", country)).getLanguage();
  }

  /** The country's row in the table of countries. */
  public Country conventions() {
    return Country.of(country);
  }

  public boolean inEuropeanUnion() {
    return country.matches(
        "AT|BE|BG|CY|CZ|DE|DK|EE|ES|FI|FR|GR|HR|HU|IE|IT|LT|LU|LV|MT|NL|PL|PT|RO|SE|SI|SK");
  }
}

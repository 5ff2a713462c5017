package grapevine.common.region;

import com.ibm.icu.number.NumberFormatter;
import com.ibm.icu.number.Precision;
import com.ibm.icu.text.DateFormatSymbols;
import com.ibm.icu.text.DateTimePatternGenerator;
import com.ibm.icu.text.SimpleDateFormat;
import com.ibm.icu.util.Currency;
import com.ibm.icu.util.NoUnit;
import com.ibm.icu.util.SimpleTimeZone;
import com.ibm.icu.util.ULocale;
import grapevine.common.Placeholders;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Writes texts, amounts and times for a reader of one language in a region. The pages' {@code
 * i18n.js} does the same in the browser. The results change with CLDR and the catalogues, so they
 * must never reach a replicated decision. Thread-safe.
 */
public record Translator(Region region, Language language) {
  private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm", Locale.ROOT);

  /** Date patterns by locale and skeleton, because a pattern generator is slow to create. */
  private static final Map<String, String> PATTERNS = new ConcurrentHashMap<>();

  private static final Pattern TIME = Pattern.compile("\\b([01][0-9]|2[0-3]):([0-5][0-9])\\b");

  public Translator {
    language = language.in(region.country());
  }

  /** For what is not translated: the API, the office and the terminal. */
  public static Translator english(Region region) {
    return new Translator(region, Language.english());
  }

  /** For a stored language tag. Null and unknown tags mean English. */
  public static Translator of(Region region, String tag) {
    return new Translator(region, Language.find(tag).orElseGet(Language::english));
  }

  /**
   * @param values one for each placeholder, in the key's order
   */
  public String textInOrder(String key, Object... values) {
    Map<String, String> named = new HashMap<>();
    List<String> names = Placeholders.names(key);
    for (int i = 0; i < names.size(); i++) {
      named.put(names.get(i), String.valueOf(values[i]));
    }
    return text(key, named);
  }

  public String text(String key) {
    return text(key, Map.of());
  }

  /** Fills in placeholders such as {{name}}. The value {@code count} chooses the plural form. */
  public String text(String key, Map<String, ?> values) {
    return language.text(key, values);
  }

  /** The name of the region's tax inside a sentence, such as VAT, TVA or consumption tax. */
  public String taxName() {
    return switch (region.conventions().taxName()) {
      case "VAT" -> text("VAT");
      case "GST" -> text("GST");
      case "sales tax" -> text("sales tax");
      case "consumption tax" -> text("consumption tax");
      default -> text("tax");
    };
  }

  /** For a label that may begin with the tax's name. */
  public static String capitalised(String label) {
    return label.substring(0, 1).toUpperCase(Locale.ROOT) + label.substring(1);
  }

  /** An amount in the minor unit, with the currency's symbol. */
  public String money(long amount) {
    boolean isWhole = region.priceStep() > 1 && amount % region.priceStep() == 0;
    return NumberFormatter.withLocale(locale())
        .unit(Currency.getInstance(region.currency()))
        .precision(Precision.fixedFraction(isWhole ? 0 : region.currencyDigits()))
        .format(BigDecimal.valueOf(amount, region.currencyDigits()))
        .toString();
  }

  /** With as many decimals as the number has. */
  public String number(BigDecimal number) {
    return NumberFormatter.withLocale(locale())
        .precision(Precision.fixedFraction(Math.max(0, number.scale())))
        .format(number)
        .toString();
  }

  /** A number of percent, such as 13.5, with the percent sign. */
  public String percent(Number percent) {
    return NumberFormatter.withLocale(locale()).unit(NoUnit.PERCENT).format(percent).toString();
  }

  /** Joins one or more alternatives with "or". */
  public String anyOf(List<String> alternatives) {
    return alternatives.stream()
        .reduce((one, other) -> text("{{one}} or {{other}}", Map.of("one", one, "other", other)))
        .orElse("");
  }

  /** The short name of a day, such as Mon. */
  public String weekday(DayOfWeek day) {
    // ICU counts from Sunday, which is 1.
    return DateFormatSymbols.getInstance(locale())
        .getWeekdays(DateFormatSymbols.STANDALONE, DateFormatSymbols.ABBREVIATED)[
        day.plus(1).getValue()];
  }

  /** The last word of the currency's plural name, which in English is the unit, such as euros. */
  public String currencyName() {
    String name =
        Currency.getInstance(region.currency())
            .getName(locale(), Currency.PLURAL_LONG_NAME, "other", null);
    return name.substring(name.lastIndexOf(' ') + 1);
  }

  /** The time on the region's clocks: 17:00 or 5:00pm. */
  public String clock(long millis) {
    return onOwnClock(CLOCK.format(Instant.ofEpochMilli(millis).atZone(region.zone())));
  }

  /** Puts hours as the API writes them on the reader's clock: 11:00-21:30 or 11am-9:30pm. */
  public String hours(String written) {
    return onOwnClock(written).replaceAll(":00(?=[ap]m)", "");
  }

  public boolean hasTwelveHourClock() {
    return Boolean.TRUE.equals(region.conventions().localClock()) && pattern("jm").contains("h:");
  }

  /**
   * Not CLDR's own "5:00 p.m.", whose spaces and dots differ between browsers, break lines, and are
   * missing from printers. This form can also be typed back as opening hours.
   */
  private String onOwnClock(String text) {
    if (!hasTwelveHourClock()) {
      return text;
    }
    return TIME.matcher(text)
        .replaceAll(
            time -> {
              int hour = Integer.parseInt(time.group(1));
              return ((hour + 11) % 12 + 1) + ":" + time.group(2) + (hour < 12 ? "am" : "pm");
            });
  }

  /**
   * @param skeleton the fields to show, as CLDR names them, such as EEEEdMMMM
   */
  public String date(long millis, String skeleton) {
    // Opening hours follow the JDK's zone rules, and ICU has rules of its own.
    int offsetSeconds =
        region.zone().getRules().getOffset(Instant.ofEpochMilli(millis)).getTotalSeconds();
    SimpleDateFormat format = new SimpleDateFormat(pattern(skeleton), locale());
    format.setTimeZone(new SimpleTimeZone(offsetSeconds * 1000, region.timeZone()));
    return format.format(Date.from(Instant.ofEpochMilli(millis)));
  }

  private String pattern(String skeleton) {
    return PATTERNS.computeIfAbsent(
        locale() + " " + skeleton,
        key -> DateTimePatternGenerator.getInstance(locale()).getBestPattern(skeleton));
  }

  /** The reader's language with the region's country, such as nl-NL or en-IE. */
  public ULocale locale() {
    return new ULocale(ULocale.forLanguageTag(language.tag()).getLanguage(), region.country());
  }
}

package grapevine.common.region;

import com.ibm.icu.util.Currency;
import com.ibm.icu.util.Currency.CurrencyUsage;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** The smallest amounts that a region's prices and coins have, in the currency's minor unit. */
@NullMarked
record CurrencySteps(int price, int cash) {
  /** CLDR knows only what holds for a whole currency, and lacks Australia and New Zealand. */
  private static final Map<String, Integer> CASH_BY_COUNTRY =
      Map.of("AU", 5, "BE", 5, "EE", 5, "FI", 5, "IT", 5, "LT", 5, "NZ", 10, "SK", 5);

  private static final Map<Region, CurrencySteps> KNOWN = new ConcurrentHashMap<>();

  static CurrencySteps of(Region region) {
    return KNOWN.computeIfAbsent(region, CurrencySteps::lookUp);
  }

  private static CurrencySteps lookUp(Region region) {
    return new CurrencySteps(
        step(region, CurrencyUsage.STANDARD),
        CASH_BY_COUNTRY.getOrDefault(region.country(), step(region, CurrencyUsage.CASH)));
  }

  private static int step(Region region, CurrencyUsage usage) {
    Currency currency = Currency.getInstance(region.currency());
    double units =
        Math.max(
            currency.getRoundingIncrement(usage),
            Math.pow(10, -currency.getDefaultFractionDigits(usage)));
    return (int) Math.max(1, Math.round(units * Math.pow(10, region.currencyDigits())));
  }
}

package grapevine.ordering;

import grapevine.common.InvalidFieldException;
import grapevine.ordering.text.TextCleaner;
import java.time.DateTimeException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Upper limits for everything that a client can send. Request constructors reject values above
 * these limits with a message for the client.
 */
public final class Bounds {
  public static final int ID_CHARS = 100;
  public static final int NAME_CHARS = 100;
  public static final int DISH_NUMBER_CHARS = 8;
  public static final int NOTE_CHARS = 500;
  public static final int TEXT_CHARS = 1000;

  public static final int ALLERGY_CHARS = 200;

  /** The shortest numbers that couriers can call. */
  public static final int PHONE_DIGITS_MIN = 7;

  /** A note for one dish. */
  public static final int LINE_NOTE_CHARS = 200;

  public static final int STARS = 5;

  /** Two ids, in which every character may be escaped. */
  public static final int THREAD_CHARS = 2 * 3 * ID_CHARS + 20;

  /** Messages that one request can mark as read. */
  public static final int MESSAGES = 100;

  public static final int LINES = 50;
  public static final int CHOICES = 30;
  public static final int QUANTITY = 99;
  public static final int CURSOR_CHARS = 400;
  public static final int PORTIONS = 100_000;
  public static final int VOUCHER_USES = 1_000_000;

  /** Vouchers of one restaurant, with those that have ended. Each takes a code from all others. */
  public static final int RESTAURANT_VOUCHERS = 1_000;

  /** Offers of one restaurant, with those that are paused or have ended. */
  public static final int OFFERS = 100;

  /** Dishes that one offer names, and likewise headings. */
  public static final int OFFER_DISHES = 100;

  /** The largest n of an offer for every nth order. */
  public static final int NTH_ORDER = 50;

  /** Orders that a restaurant takes for a quarter of an hour. */
  public static final int QUARTER_ORDERS = 1_000;

  /** Dishes with limited portions at one restaurant. All are in one fact. */
  public static final int LIMITED_ITEMS = 500;

  /** Restaurants of one account. All are in one fact. */
  public static final int OWNED_RESTAURANTS = 500;

  /** Managers, cooks and drivers of one restaurant. All are in one fact. */
  public static final int STAFF = 200;

  /** Restaurants at which one account works. All go with each of its queries. */
  public static final int JOBS = 50;

  /** Processes shut out in the last weeks. All are in one fact. */
  public static final int RETIRED_PROCESSES = 1_000;

  /**
   * No amount a client sends may come near an overflow. Front ends refuse more than this, scaled by
   * the region.
   */
  public static final long PENCE = 10_000_000;

  /** The largest scale of any region. Records allow it, because they do not know their region. */
  public static final long AMOUNT_SCALE_MAX = 10_000;

  public static final long SCALED_PENCE = PENCE * AMOUNT_SCALE_MAX;

  /**
   * Dishes that an owner can add one by one to any menu. An owner can add more while the menu has
   * fewer than {@link #MENU_DISHES}.
   */
  public static final int DISHES_ADDED = 300;

  /** Dishes on sale in a menu that is imported. Withdrawn ones do not count. */
  public static final int MENU_DISHES = 1_000;

  /** Dishes on sale, with those that were added one by one. */
  public static final int DISHES_ON_SALE = MENU_DISHES + DISHES_ADDED;

  /** Withdrawn dishes that an import keeps. It deletes the oldest beyond these. */
  public static final int WITHDRAWN_DISHES = 1_000;

  /** All dishes of a menu, which bounds the work of reading it. */
  public static final int STORED_DISHES = DISHES_ON_SALE + WITHDRAWN_DISHES;

  /** A dish's own options, and likewise the shared option groups of one dish. */
  public static final int DISH_OPTIONS = 20;

  /** Shared option groups of one restaurant. */
  public static final int OPTION_GROUPS = 200;

  /** Headings of one menu that have hours or services of their own. */
  public static final int LIMITED_HEADINGS = 200;

  public static final int OPTION_CHOICES = 100;

  /** A higher price, scaled by the region, must be a typing error. */
  public static final int DISH_PENCE = 100_000;

  /** Diets of one dish, and likewise allergens of one dish. */
  public static final int DISH_WORDS = 20;

  public static final int SPANS_A_DAY = 6;
  public static final int LAST_ORDERS_MINUTES = 240;
  public static final int FEE_BANDS = 10;

  /** Groups of postcode districts that have a delivery fee of their own. */
  public static final int DISTRICT_FEES = 50;

  /** Dates on which a restaurant opens at other times than in a usual week. */
  public static final int SPECIAL_DATES = 100;

  public static final int PREPARATION_MINUTES = 240;

  /** 50 km: nobody carries food further. */
  public static final int DELIVERY_METRES = 50_000;

  /** Postcode districts to which one restaurant delivers. */
  public static final int OUTCODES = 200;

  public static final int PAUSE_DAYS = 31;

  /** Favourite restaurants of one customer. */
  public static final int FAVOURITES = 100;

  /** Real restaurants around one tile. */
  public static final int AREA_RESTAURANTS = 200;

  /** Words for the cuisine of one restaurant. */
  public static final int CUISINES = 10;

  /** Providers that one fact comes from. */
  public static final int SOURCES = 10;

  /** Addresses suggested for one postcode. */
  public static final int ADDRESSES = 50;

  private Bounds() {}

  public static String required(String field, String text, int maxChars) {
    if (text == null || text.isBlank()) {
      throw refusal(field, "{{field}} is required", Map.of());
    }
    return optional(field, text, maxChars);
  }

  /** Counts characters as people do; see {@link TextCleaner#length}. */
  public static String optional(String field, String text, int maxChars) {
    if (text != null && text.length() > maxChars && TextCleaner.length(text) > maxChars) {
      throw refusal(field, "{{field}} has more than {{max}} characters", Map.of("max", maxChars));
    }
    return text;
  }

  /** An unmodifiable copy; null counts as empty. */
  public static <T> List<T> list(String field, List<T> items, int max) {
    if (items == null) {
      return List.of();
    }
    if (items.size() > max) {
      throw refusal(field, "{{field}} has more than {{max}} entries", Map.of("max", max));
    }
    for (T item : items) {
      if (item == null) {
        throw refusal(field, "{{field}} contains null", Map.of());
      }
    }
    return List.copyOf(items);
  }

  /** As {@link #list}, for texts that must not be blank. */
  public static List<String> texts(String field, List<String> texts, int max, int maxChars) {
    List<String> all = list(field, texts, max);
    all.forEach(text -> required(field, text, maxChars));
    return all;
  }

  /** Refuses a text that is not a time in RFC 3339. Null is allowed. */
  public static String time(String field, String text) {
    try {
      if (text != null) {
        Rfc3339.toMillis(optional(field, text, ID_CHARS));
      }
      return text;
    } catch (DateTimeException e) {
      throw refusal(field, "{{field}} must be a time such as 2026-11-21T18:30:00Z", Map.of());
    }
  }

  public static long pence(String field, long pence) {
    return number(field, pence, 0, SCALED_PENCE);
  }

  public static long number(String field, long number, long min, long max) {
    if (number < min || number > max) {
      throw refusal(
          field, "{{field}} must be from {{min}} to {{max}}", Map.of("min", min, "max", max));
    }
    return number;
  }

  /**
   * @param field for the message. The pointer needs only its last part, because the object in which
   *     it is has been added already
   */
  private static IllegalArgumentException refusal(String field, String key, Map<String, ?> limits) {
    Map<String, Object> values = new TreeMap<>(limits);
    values.put("field", field);
    return new InvalidFieldException(field.substring(field.lastIndexOf('.') + 1), key, values);
  }

  public static void present(String field, Object value) {
    if (value == null) {
      throw new IllegalArgumentException(field + " is required");
    }
  }

  /** The size of a page. */
  public static void limit(int limit) {
    if (limit < 1 || limit > Query.MAX_LIMIT) {
      throw new IllegalArgumentException("limit must be from 1 to " + Query.MAX_LIMIT);
    }
  }

  public static void page(int limit, String cursor) {
    limit(limit);
    optional("cursor", cursor, CURSOR_CHARS);
  }
}

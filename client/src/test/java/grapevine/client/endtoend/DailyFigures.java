package grapevine.client.endtoend;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.TreeMap;

/** Sales and payments by day in pence, so that figures from different sources can be compared. */
final class DailyFigures {
  static final String UNRATED = "unrated";
  static final String TIPS = "tips";

  private final Map<String, Long> sold = new TreeMap<>();
  private final Map<String, Long> paid = new TreeMap<>();

  /**
   * @param rate in percent, or {@link #UNRATED} or {@link #TIPS}
   */
  void sell(String day, String rate, long grossPence, long vatPence) {
    add(sold, day + " gross " + rate, grossPence);
    add(sold, day + " vat " + rate, vatPence);
  }

  /**
   * @param amounts a credit note, or the totals of a day
   */
  void sell(String day, JsonNode amounts, int sign) {
    for (JsonNode part : amounts.required("rates")) {
      long gross = part.required("grossPence").asLong();
      sell(
          day, part.path("rate").asText(), sign * gross, sign * part.required("taxPence").asLong());
    }
    sell(day, UNRATED, sign * amounts.required("unratedPence").asLong(), 0);
    sell(day, TIPS, sign * amounts.required("tipPence").asLong(), 0);
  }

  void pay(String day, String method, long pence) {
    add(paid, day + " " + method, pence);
  }

  Map<String, Long> sold() {
    return sold;
  }

  Map<String, Long> paid() {
    return paid;
  }

  /** The sum over all days of the figures whose names match, such as "vat 20" or "CASH". */
  long total(String pattern) {
    Map<String, Long> all = new TreeMap<>(sold);
    all.putAll(paid);
    all.keySet().removeIf(name -> !name.matches("\\S+ (" + pattern + ")"));
    return all.values().stream().mapToLong(it -> it).sum();
  }

  private static void add(Map<String, Long> figures, String name, long pence) {
    figures.merge(name, pence, Long::sum);
    figures.remove(name, 0L);
  }
}

package grapevine.client.text;

import grapevine.client.json.ApiResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Lists the access that keeps working after an account's sessions have ended. */
@NullMarked
public final class AccessText {
  private static final String EMAIL_ADDRESS = "EMAIL_ADDRESS";

  private record Ended(List<Entry> toCheck) {}

  private record Entry(String kind, String id, String name, String restaurantId) {}

  private AccessText() {}

  /** The good news, and then what the person should check, if there is anything. */
  public static List<String> toCheck(Screen screen, String news, ApiResponse answer) {
    List<String> lines = new ArrayList<>(screen.wrap(news).stream().map(screen::good).toList());
    List<Entry> entries = answer.as(Ended.class).toCheck();
    if (entries.isEmpty()) {
      return lines;
    }
    lines.addAll(screen.wrap("Check that you know each of these:"));
    entries.forEach(entry -> lines.addAll(screen.indented(2, describe(entry))));
    if (entries.stream().anyMatch(entry -> entry.kind().equals(EMAIL_ADDRESS))) {
      lines.addAll(
          screen.wrap(
              "Whoever reads that address's mail could reset your password. Keep it or remove it:"));
      lines.add("  grapevine account keep-email ADDRESS");
      lines.add("  grapevine api DELETE /v1/email");
    }
    if (entries.stream().anyMatch(entry -> !entry.kind().equals(EMAIL_ADDRESS))) {
      lines.addAll(
          screen.wrap(
              "Keep or remove people, tablets and webhooks on the kitchen's page, under Settings > Access, or in the office."));
    }
    return lines;
  }

  private static String describe(Entry entry) {
    return entry.kind().toLowerCase(Locale.ROOT).replace('_', ' ')
        + ": "
        + (entry.name().isEmpty() ? entry.id() : entry.name())
        + (entry.restaurantId().isEmpty() ? "" : " at " + entry.restaurantId());
  }
}

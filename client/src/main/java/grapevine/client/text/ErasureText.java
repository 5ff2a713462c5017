package grapevine.client.text;

import grapevine.client.json.Erasure;
import java.util.List;

/** Formats the warning shown before a personal data erasure, and the erasure's progress. */
public final class ErasureText {
  private ErasureText() {}

  /** For the question before it. */
  public static List<String> warning(String whose) {
    return List.of(
        "This erases " + whose + ". This cannot be undone. Open orders finish first.",
        "The erasure removes names, addresses, phone numbers, notes and messages."
            + " Dishes, amounts and VAT are kept. Backups, printed tickets and copies that"
            + " others have received are not affected.");
  }

  public static String progress(Erasure erasure) {
    if (erasure.isComplete()) {
      return "Erased on every server, with " + orders(erasure.orders(), "order") + ".";
    }
    if (erasure.openOrderCount() > 0) {
      String ids = String.join(", ", erasure.openOrders());
      return "Waiting for "
          + orders(erasure.openOrderCount(), "open order")
          + (ids.isEmpty() ? "." : ": " + ids);
    }
    String doing =
        switch (erasure.stage()) {
          case "ASKED" -> "The erasure is about to begin.";
          case "GATHERING" -> "The servers are locating the data.";
          case "ERASING" -> "The data is being erased.";
          case "PURGING" -> "The servers are purging the data from their files.";
          default -> erasure.stage() + ".";
        };
    return erasure.missing().isEmpty()
        ? doing
        : doing + " Not confirmed yet by " + String.join(", ", erasure.missing()) + ".";
  }

  private static String orders(long count, String one) {
    return count + " " + one + (count == 1 ? "" : "s");
  }
}

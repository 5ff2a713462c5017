package grapevine.menus;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Splits a list that is written in one cell, such as "Milk, eggs and fish". */
final class CellListSplitter {
  private CellListSplitter() {}

  /** In lower case, trimmed, without empty ones. */
  static List<String> entries(String text, String separators) {
    String plain = MenuTextCleaner.plain(text);
    List<String> entries = new ArrayList<>();
    if (plain == null) {
      return entries;
    }
    String lower = plain.toLowerCase(Locale.ROOT).replace('_', ' ').replace(" and ", ",");
    int start = 0;
    for (int i = 0; i <= lower.length(); i++) {
      if (i == lower.length() || separators.indexOf(lower.charAt(i)) >= 0) {
        String entry = lower.substring(start, i).strip();
        if (!entry.isEmpty()) {
          entries.add(entry);
        }
        start = i + 1;
      }
    }
    return entries;
  }
}

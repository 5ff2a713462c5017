package grapevine.ordering.text;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the code of a voucher, which people copy from paper, with or without its dashes. */
public final class VoucherCodeParser {
  private static final int GROUP_CHARS_MAX = 8;
  private static final int ALIKE_MAX = 512;

  private VoucherCodeParser() {}

  /** Capital letters, digits and dashes, if the code has nothing else. Null stays null. */
  public static String clean(String typed) {
    if (typed == null) {
      return null;
    }
    String plain = TextCleaner.narrow(typed).replace(" ", "");
    // Again, because some letters become several. A cleaned code must not change when it is read.
    return TextCleaner.narrow(plain.toUpperCase(Locale.ROOT));
  }

  /**
   * The other codes that differ from this one only by dashes, to be looked up one by one: all with
   * as many dashes as {@link #ALIKE_MAX} allows, and those with one after every so many characters,
   * like ABCD-EFGH-IJKL. That is any dashes in ten characters, and two in the longest code.
   */
  public static List<String> alike(String code) {
    String compact = code.replace("-", "");
    Set<String> alike = new LinkedHashSet<>();
    List<String> next = List.of(compact);
    while (!next.isEmpty() && alike.size() + next.size() <= ALIKE_MAX) {
      alike.addAll(next);
      next = next.stream().flatMap(VoucherCodeParser::withAnotherDash).toList();
    }
    for (int size = 2; size <= GROUP_CHARS_MAX; size++) {
      alike.add(String.join("-", groups(compact, size)));
    }
    alike.remove(code);
    return List.copyOf(alike);
  }

  /** Only behind the last dash, so that no code comes twice. */
  private static Stream<String> withAnotherDash(String code) {
    return IntStream.range(code.lastIndexOf('-') + 2, code.length())
        .mapToObj(at -> code.substring(0, at) + "-" + code.substring(at));
  }

  private static List<String> groups(String compact, int size) {
    List<String> groups = new ArrayList<>();
    for (int at = 0; at < compact.length(); at += size) {
      groups.add(compact.substring(at, Math.min(compact.length(), at + size)));
    }
    return groups;
  }
}

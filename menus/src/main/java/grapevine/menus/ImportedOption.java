package grapevine.menus;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * A group of choices for an imported dish, such as its sizes.
 *
 * @param id null unless the file is a Grapevine export
 * @param min how many choices a customer must select
 * @param max how many choices a customer may select
 * @param kind null for an ordinary option of this dish alone
 * @param repeatable true if a choice can be taken several times; else null
 * @param free how many choices cost nothing; null if the file states none
 */
public record ImportedOption(
    @JsonInclude(Include.NON_NULL) String id,
    String name,
    int min,
    int max,
    List<ImportedChoice> choices,
    @JsonInclude(Include.NON_NULL) Kind kind,
    @JsonInclude(Include.NON_NULL) Boolean repeatable,
    @JsonInclude(Include.NON_NULL) Integer free) {
  /** An order line has at most so many choices, so a higher maximum limits nothing. */
  static final int LINE_CHOICES_MAX = 30;

  private static final Pattern SPELLING = Pattern.compile("[ -]|(?<=\\p{L}{3})(es|s|e)$");

  /** What an option is, beyond a list of choices. */
  public enum Kind {
    /** The choices are the dish's variants. */
    VARIANTS,
    /** Several dishes have this option, and it is edited once. Equal options are one group. */
    SHARED,
    /** One half of a dish that costs as much as its dearer half. The choices name dishes. */
    HALF_HIGHER,
    /** One half of a dish that costs the average of its halves. */
    HALF_AVERAGE;

    /** Null for an empty text. The findings get one that names no kind. */
    static Kind read(String text, ImportCollector findings, Integer row) {
      String word = text == null ? "" : text.strip();
      for (Kind kind : values()) {
        if (kind.name().equalsIgnoreCase(word)) {
          return kind;
        }
      }
      if (!word.isEmpty()) {
        findings.unused(
            ImportReport.Kind.VALUE,
            findings.text("Option kind (variants or shared): {{word}}", word),
            row);
      }
      return null;
    }
  }

  public ImportedOption {
    repeatable = Boolean.TRUE.equals(repeatable) ? true : null;
    free = free == null || free <= 0 ? null : Integer.valueOf(Math.min(free, LINE_CHOICES_MAX));
  }

  public ImportedOption(
      String id, String name, int min, int max, List<ImportedChoice> choices, Kind kind) {
    this(id, name, min, max, choices, kind, null, null);
  }

  public ImportedOption(String id, String name, int min, int max, List<ImportedChoice> choices) {
    this(id, name, min, max, choices, null);
  }

  public ImportedOption(String name, int min, int max, List<ImportedChoice> choices) {
    this(null, name, min, max, choices);
  }

  /** Whether this is one half of a half-and-half dish. */
  @JsonIgnore
  public boolean isHalf() {
    return kind == Kind.HALF_HIGHER || kind == Kind.HALF_AVERAGE;
  }

  ImportedOption as(Kind other) {
    return new ImportedOption(id, name, min, max, choices, other, repeatable, free);
  }

  public ImportedOption withFree(Integer count) {
    return new ImportedOption(id, name, min, max, choices, kind, repeatable, count);
  }

  ImportedOption mapChoices(UnaryOperator<ImportedChoice> change) {
    return new ImportedOption(
        id, name, min, max, choices.stream().map(change).toList(), kind, repeatable, free);
  }

  /** The maximum of an option that states none. */
  static int unlimitedMax(int choices, boolean isRepeatable) {
    return Math.max(choices, isRepeatable ? LINE_CHOICES_MAX : 0);
  }

  boolean hasNoLimit() {
    return max >= (repeatable == null ? choices.size() : LINE_CHOICES_MAX);
  }

  /** Owners type each group anew, so "Sun-dried tomatoes" and "Sundried Tomatos" have one key. */
  Map<String, ImportedChoice> choicesByKey() {
    Map<String, ImportedChoice> byKey = new LinkedHashMap<>();
    for (ImportedChoice choice : choices) {
      String key = SPELLING.matcher(MenuTextCleaner.key(choice.name())).replaceAll("");
      if (byKey.putIfAbsent(key, choice) != null) {
        byKey.put(key + "\n" + byKey.size(), choice);
      }
    }
    return byKey;
  }
}

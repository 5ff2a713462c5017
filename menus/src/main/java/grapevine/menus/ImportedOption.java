package grapevine.menus;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.util.List;

/**
 * A group of choices for an imported dish, such as its sizes.
 *
 * @param id null unless the file is a Grapevine export
 * @param min how many choices a customer must select
 * @param max how many choices a customer may select
 * @param kind null for an ordinary option of this dish alone
 */
public record ImportedOption(
    @JsonInclude(Include.NON_NULL) String id,
    String name,
    int min,
    int max,
    List<ImportedChoice> choices,
    @JsonInclude(Include.NON_NULL) Kind kind) {

  /** What an option is, beyond a list of choices. */
  public enum Kind {
    /** The choices are the dish's variants. */
    VARIANTS,
    /** Several dishes have this option, and it is edited once. Equal options are one group. */
    SHARED;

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

  public ImportedOption(String id, String name, int min, int max, List<ImportedChoice> choices) {
    this(id, name, min, max, choices, null);
  }

  public ImportedOption(String name, int min, int max, List<ImportedChoice> choices) {
    this(null, name, min, max, choices);
  }

  ImportedOption as(Kind other) {
    return new ImportedOption(id, name, min, max, choices, other);
  }
}

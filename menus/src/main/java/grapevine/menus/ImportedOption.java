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
 */
public record ImportedOption(
    @JsonInclude(Include.NON_NULL) String id,
    String name,
    int min,
    int max,
    List<ImportedChoice> choices) {
  public ImportedOption(String name, int min, int max, List<ImportedChoice> choices) {
    this(null, name, min, max, choices);
  }
}

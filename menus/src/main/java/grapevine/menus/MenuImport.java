package grapevine.menus;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.util.List;

/**
 * What came out of a file: its dishes and what was left, both in the file's order, or the reason
 * why it was refused as a whole.
 *
 * @param refused null unless the file was refused; then the lists are null
 * @param reading null if the file was refused and has no columns or sheets to choose from
 */
@JsonInclude(Include.NON_NULL)
public record MenuImport(
    List<ImportedDish> dishes, List<Left> left, Refusal refused, Reading reading) {
  public MenuImport(List<ImportedDish> dishes, List<Left> left) {
    this(dishes, left, null, null);
  }

  public static MenuImport refused(Refusal reason) {
    return new MenuImport(null, null, reason, null);
  }

  MenuImport with(Reading other) {
    return new MenuImport(dishes, left, refused, other);
  }
}

package grapevine.menus;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of reading a menu file: the dishes and the skipped rows, both in file order, or the
 * reason why the whole file was rejected.
 *
 * @param refused null unless the file was rejected, in which case the lists are null
 * @param reading null if the file was rejected and has no columns or sheets to choose from
 */
@JsonInclude(Include.NON_NULL)
public record MenuImportResult(
    List<ImportedDish> dishes,
    List<SkippedRow> left,
    FileRejectionReason refused,
    ImportReport reading) {
  public MenuImportResult(List<ImportedDish> dishes, List<SkippedRow> left) {
    this(dishes, left, null, null);
  }

  public static MenuImportResult refused(FileRejectionReason reason) {
    return new MenuImportResult(null, null, reason, null);
  }

  /**
   * The same file with other dishes.
   *
   * @param unusedValues what the file states and these dishes lack
   */
  public MenuImportResult with(List<ImportedDish> others, Collection<String> unusedValues) {
    List<ImportReport.UnusedContent> unused = new ArrayList<>(reading.unused());
    unusedValues.forEach(
        value -> unused.add(new ImportReport.UnusedContent(ImportReport.Kind.VALUE, value, null)));
    int shown = Math.min(unused.size(), ImportLimits.UNUSED);
    return new MenuImportResult(
        others,
        left,
        null,
        new ImportReport(
            reading.form(),
            reading.sheet(),
            reading.sheets(),
            reading.columns(),
            List.copyOf(unused.subList(0, shown)),
            reading.moreUnused() + unused.size() - shown,
            reading.notes()));
  }

  /** The same file with one more of {@link ImportReport#notes}. */
  public MenuImportResult withNote(String note) {
    return with(
        new ImportReport(
            reading.form(),
            reading.sheet(),
            reading.sheets(),
            reading.columns(),
            reading.unused(),
            reading.moreUnused(),
            Stream.concat(reading.notes().stream(), Stream.of(note)).toList()));
  }

  MenuImportResult with(ImportReport other) {
    return new MenuImportResult(dishes, left, refused, other);
  }
}

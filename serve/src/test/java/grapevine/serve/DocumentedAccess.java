package grapevine.serve;

import grapevine.ordering.grants.AccessKind;
import grapevine.ordering.grants.Ending;
import grapevine.ordering.grants.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Reads the table of access from the manual. Its columns are in the order of {@link Ending}. */
@NullMarked
final class DocumentedAccess {
  private static final Pattern ROW =
      Pattern.compile("\\|[^|]+\\|( *(ends|asks|stays|fades) *\\|)+");

  private DocumentedAccess() {}

  /** In the manual's order. A row is named as its {@link AccessKind} is, in words. */
  static Map<AccessKind, Map<Ending, Outcome>> table() throws IOException {
    Map<AccessKind, Map<Ending, Outcome>> table = new LinkedHashMap<>();
    for (String line : Files.readAllLines(Path.of("../docs/access.md"))) {
      if (ROW.matcher(line).matches()) {
        List<String> names =
            Stream.of(line.substring(1).split("\\|"))
                .map(cell -> cell.strip().replace(' ', '_').toUpperCase(Locale.ROOT))
                .toList();
        if (names.size() != 1 + Ending.values().length) {
          throw new IOException("this row needs one cell for each ending: " + line);
        }
        Iterator<String> cells = names.iterator();
        Map<Ending, Outcome> row = new EnumMap<>(Ending.class);
        table.put(AccessKind.valueOf(cells.next()), row);
        for (Ending ending : Ending.values()) {
          row.put(ending, Outcome.valueOf(cells.next()));
        }
      }
    }
    return table;
  }
}

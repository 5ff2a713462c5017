package grapevine.client.text;

import grapevine.client.json.TextSanitizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * Formats rows as a table of a given width, truncating the widest flexible columns first. Truncated
 * text ends in "..". Callers must sanitize the cells with {@link TextSanitizer}.
 */
public final class Table {
  private static final int FLEXIBLE_MIN = 6;

  /** Optional columns are left out before a flexible column gets narrower than this. */
  private static final int READABLE_MIN = 12;

  private static final String GAP = "  ";

  /** A table column's heading and layout rules. */
  public record Column(String heading, boolean right, boolean flexible, boolean isOptional) {
    public static Column left(String heading) {
      return new Column(heading, false, false, false);
    }

    public static Column right(String heading) {
      return new Column(heading, true, false, false);
    }

    public static Column flexible(String heading) {
      return new Column(heading, false, true, false);
    }

    /** The same column, but left out if there is no room. The last optional column goes first. */
    public Column optional() {
      return new Column(heading, right, flexible, true);
    }
  }

  private final List<Column> columns;

  /** The headings come first. */
  private final List<List<String>> rows = new ArrayList<>();

  private final List<Integer> omitted = new ArrayList<>();

  public Table(Column... columns) {
    this.columns = List.of(columns);
    rows.add(this.columns.stream().map(Column::heading).toList());
  }

  public void row(String... cells) {
    rows.add(List.of(cells));
  }

  void omit(String heading) {
    omitted.add(rows.get(0).indexOf(heading));
  }

  /** Leaves out the column with this heading if no row has anything in it. */
  public void omitIfEmpty(String heading) {
    int column = rows.get(0).indexOf(heading);
    if (rows.stream().skip(1).allMatch(row -> row.get(column).isEmpty())) {
      omitted.add(column);
    }
  }

  /**
   * Returns the heading and the rows, cut to {@code width} as far as the flexible columns allow.
   */
  public List<String> lines(int width) {
    int[] widths = IntStream.range(0, columns.size()).map(this::naturalWidth).toArray();
    List<Integer> shown = shown(widths, width);
    for (int excess = excess(shown, c -> widths[c], width); excess > 0; excess--) {
      shown.stream()
          .filter(c -> columns.get(c).flexible() && widths[c] > FLEXIBLE_MIN)
          .max(Comparator.comparingInt(c -> widths[c]))
          .ifPresent(widest -> widths[widest]--);
    }
    List<String> lines = new ArrayList<>();
    rows.forEach(row -> lines.add(line(row, shown, widths)));
    return lines;
  }

  /** The lines for this screen, with the heading in bold. */
  public List<String> lines(Screen screen) {
    List<String> lines = lines(screen.width());
    lines.set(0, screen.bold(lines.get(0)));
    return lines;
  }

  private int naturalWidth(int column) {
    return rows.stream().mapToInt(row -> length(row.get(column))).max().orElseThrow();
  }

  private List<Integer> shown(int[] widths, int width) {
    List<Integer> shown = new ArrayList<>(IntStream.range(0, columns.size()).boxed().toList());
    shown.removeAll(omitted);
    ToIntFunction<Integer> narrowest =
        c -> columns.get(c).flexible() ? Math.min(widths[c], READABLE_MIN) : widths[c];
    for (int last = columns.size() - 1; last >= 0 && excess(shown, narrowest, width) > 0; last--) {
      if (columns.get(last).isOptional()) {
        shown.remove(Integer.valueOf(last));
      }
    }
    return shown;
  }

  private static int excess(List<Integer> shown, ToIntFunction<Integer> widthOf, int width) {
    return shown.stream().mapToInt(widthOf).sum() + GAP.length() * (shown.size() - 1) - width;
  }

  private String line(List<String> cells, List<Integer> shown, int[] widths) {
    StringJoiner line = new StringJoiner(GAP);
    for (int c : shown) {
      String cell = cut(cells.get(c), widths[c]);
      String padding = " ".repeat(Math.max(0, widths[c] - length(cell)));
      line.add(columns.get(c).right() ? padding + cell : cell + padding);
    }
    return line.toString().stripTrailing();
  }

  static String cut(String text, int width) {
    return length(text) <= width
        ? text
        : text.substring(0, text.offsetByCodePoints(0, width - 2)) + "..";
  }

  private static int length(String text) {
    return text.codePointCount(0, text.length());
  }
}

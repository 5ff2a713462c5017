package grapevine.client.text;

import grapevine.client.json.TextSanitizer;
import grapevine.common.region.Region;
import java.io.PrintStream;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The client's output. Results go to {@code out} and everything else to {@code err}, so that a pipe
 * receives only results. Colour codes are printed only if {@code colour} is true.
 *
 * @param isAscii true if the terminal may be unable to show other characters
 * @param region the cluster's region; holds null until a response has named it
 * @param now gives a meaning to times such as "tomorrow" and "in 25m"
 */
public record Screen(
    PrintStream out,
    PrintStream err,
    int width,
    boolean colour,
    boolean isAscii,
    AtomicReference<Region> region,
    InstantSource now) {

  public void line(String text) {
    out.println(text);
  }

  public void notice(String text) {
    wrap(TextSanitizer.clean(text)).forEach(err::println);
    err.flush();
  }

  /** A line of the trace. The bar sets it apart from the dialogue. */
  public void trace(String text) {
    err.println(traceLine(text));
    err.flush();
  }

  /** The text that {@link #trace} prints. */
  public String traceLine(String text) {
    String bar = text.startsWith(" ") ? "|   " : "| ";
    List<String> lines = wrap(TextSanitizer.clean(text), width - bar.length());
    return bar + String.join("\n" + " ".repeat(bar.length()), lines);
  }

  /** Breaks text at spaces into lines that fit the screen. */
  public List<String> wrap(String text) {
    return wrap(text, width);
  }

  /** The same with a margin on the left, for notes below a line. No lines for an empty text. */
  public List<String> indented(int margin, String text) {
    return text.isEmpty()
        ? List.of()
        : wrap(text, width - margin).stream().map(" ".repeat(margin)::concat).toList();
  }

  public static List<String> wrap(String text, int width) {
    List<String> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder();
    for (String word : text.split(" ", -1)) {
      if (!line.isEmpty() && line.length() + 1 + word.length() > width) {
        lines.add(line.toString());
        line.setLength(0);
      }
      line.append(line.isEmpty() ? "" : " ").append(word);
    }
    lines.add(line.toString());
    return lines;
  }

  /** Breaks those lines at spaces that the terminal would break inside a word. */
  public List<String> fitted(List<String> lines) {
    List<String> fitted = new ArrayList<>();
    for (String line : lines) {
      String visible = line.replaceAll("\u001b\\[\\d+m", "");
      if (visible.codePointCount(0, visible.length()) <= width) {
        fitted.add(line);
      } else {
        String text = line.stripLeading();
        fitted.addAll(indented(line.length() - text.length(), text));
      }
    }
    return fitted;
  }

  /** Prints lines for a person to read, {@link #fitted} to the window. */
  public void show(List<String> lines) {
    fitted(lines).forEach(this::line);
  }

  public void paragraph(String text) {
    wrap(text).forEach(out::println);
  }

  /** A paragraph in bold. */
  public void heading(String text) {
    wrap(text).forEach(line -> line(bold(line)));
  }

  /** One line of a bill: a label on the left and an amount on the right. */
  public String bill(String label, String amount) {
    int room = Math.min(width, 80) - amount.length() - 2;
    String cut = Table.cut(label, Math.max(10, room));
    String gap = " ".repeat(Math.max(2, room + 2 - cut.codePointCount(0, cut.length())));
    return (cut + gap + amount).stripTrailing();
  }

  /**
   * The same with an id before the label. If there is no room for both, the id gets a line of its
   * own: commands need all of it.
   */
  List<String> bill(String margin, String id, String label, String amount) {
    String whole = margin + id + "  " + label;
    int room = Math.min(width, 80) - amount.length() - 2;
    return whole.codePointCount(0, whole.length()) <= room
        ? List.of(bill(whole, amount))
        : List.of(margin + id, bill(" ".repeat(margin.length()) + label, amount));
  }

  public RegionFormats formats() {
    return new RegionFormats(
        Objects.requireNonNullElse(region.get(), Region.byDefault()), isAscii, now);
  }

  public String money(long pence) {
    return formats().money(pence);
  }

  /** The same output without colours, at this width. */
  public Screen plain(int columns) {
    return new Screen(out, err, columns, false, isAscii, region, now);
  }

  public String bold(String text) {
    return styled("1", text);
  }

  public String good(String text) {
    return styled("32", text);
  }

  public String bad(String text) {
    return styled("31", text);
  }

  private String styled(String code, String text) {
    return colour ? "\u001b[" + code + "m" + text + "\u001b[0m" : text;
  }
}

package grapevine.menus;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a menu from a file in any supported format: exports from tills, online shops and marketplaces, web pages, spreadsheets and hand-made lists. The format is detected from the content, not from a file name.
 */
public final class MenuFile {
  /** Longer files are refused. */
  public static final int BYTES_MAX = Limits.FILE_BYTES;

  private static final Pattern JSON_START = Pattern.compile("[\\[\\s]*+\\{\\s*+\"");

  private MenuFile() {}

  /**
   * Never throws for a bad file.
   *
   * @param prices the restaurant's answer to {@link Refusal#PRICES_AMBIGUOUS}; other files ignore
   *     it
   */
  public static MenuImport read(byte[] file, Prices prices) {
    return read(file, prices, Corrections.NONE);
  }

  /** The same, with the sheet and the columns that the owner chose. */
  public static MenuImport read(byte[] file, Prices prices, Corrections corrections) {
    try {
      Limits.atMost(Limits.FILE_BYTES, file.length);
      if (Spreadsheet.isOne(file)) {
        return Spreadsheet.read(file, prices, corrections);
      }
      return corrections.sheet() == null
          ? readText(Charsets.decode(file), prices, corrections)
          : MenuImport.refused(Refusal.NO_SUCH_SHEET);
    } catch (FileRefused refused) {
      return MenuImport.refused(refused.reason());
    }
  }

  private static MenuImport readText(String table, Prices prices, Corrections corrections) {
    String text = table.strip();
    JsonParts parts = new JsonParts();
    Findings findings = new Findings();
    if (text.startsWith("<")) {
      findings.form("schema.org");
      SchemaOrg.readPage(text, parts, findings);
      return findings.isEmpty()
          ? MenuImport.refused(Refusal.NOT_A_MENU)
          : finished(findings, parts, corrections);
    }
    JsonNode tree =
        Stream.of("{", "[", "//", "/*").anyMatch(text::startsWith) ? parts.tree(text) : null;
    if (tree == null && text.startsWith("{")) {
      tree =
          parts.tree(
              text.lines()
                  .filter(line -> !line.isBlank())
                  .collect(Collectors.joining(",", "[", "]"))); // JSON Lines
    }
    if (tree == null) {
      // The lines of broken JSON would pass for rows with commas.
      return JSON_START.matcher(text).lookingAt()
          ? MenuImport.refused(Refusal.NOT_A_MENU)
          : new Tables(TextTable.rows(table), prices, corrections, findings).read();
    }
    if (readKnownJson(tree, parts, findings)) {
      return finished(findings, parts, corrections);
    }
    parts.forget();
    Findings ofList = new Findings();
    List<Row> rows = PlainJson.rows(tree, ofList);
    parts.account(ofList);
    return rows.isEmpty()
        ? MenuImport.refused(Refusal.NOT_A_MENU)
        : new Tables(rows, prices, corrections, ofList).readBelowNames();
  }

  /** False if no form that we know finds anything in it. */
  private static boolean readKnownJson(JsonNode tree, JsonParts parts, Findings findings) {
    boolean isOurs = OwnJson.wrote(tree);
    if (isOurs) {
      findings.form("Grapevine");
      OwnJson.read(tree, findings);
    } else if (GloriaFood.wrote(tree)) {
      parts.forget();
      findings.form("GloriaFood");
      GloriaFood.read(tree, findings);
    } else if (Marketplace.wrote(tree)) {
      findings.form("Uber Eats or Deliveroo");
      Marketplace.read(tree, findings);
    } else {
      findings.form("schema.org");
      SchemaOrg.read(List.of(tree), findings);
      return !findings.isEmpty();
    }
    // These forms have one currency for the whole menu.
    if (!findings.isEmpty() && Currencies.inFields(tree) != null) {
      throw new FileRefused(Refusal.OTHER_CURRENCY);
    }
    return isOurs || !findings.isEmpty();
  }

  /** These forms have no columns to choose from. */
  private static MenuImport finished(Findings findings, JsonParts parts, Corrections corrections) {
    parts.account(findings);
    return corrections.columns().isEmpty()
        ? findings.inOrder()
        : MenuImport.refused(Refusal.NO_SUCH_COLUMN);
  }
}

package grapevine.menus;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.region.Language;
import grapevine.common.region.Region;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a menu from a file in any supported format: exports from tills, online shops and
 * marketplaces, web pages, spreadsheets and hand-made lists. A menu file's format is detected from
 * the content, not from a file name.
 */
public final class MenuFileReader {
  /** Larger files are refused. */
  public static final int BYTES_MAX = ImportLimits.FILE_BYTES;

  private static final Pattern JSON_START = Pattern.compile("[\\[\\s]*+\\{\\s*+\"");

  private MenuFileReader() {}

  /**
   * Never throws for a bad file.
   *
   * @param prices the restaurant's answer to {@link FileRejectionReason#PRICES_AMBIGUOUS}; other
   *     files ignore it
   */
  public static MenuImportResult read(byte[] file, Region region, PriceUnit prices) {
    return read(file, region, prices, ImportOverrides.NONE);
  }

  /** The same, with the sheet and the columns that the owner chose. */
  public static MenuImportResult read(
      byte[] file, Region region, PriceUnit prices, ImportOverrides corrections) {
    return read(file, region, prices, corrections, Language.english(), false);
  }

  /**
   * The same, for a shop that may add tax to its prices. Only the report depends on the language.
   */
  public static MenuImportResult read(
      byte[] file,
      Region region,
      PriceUnit prices,
      ImportOverrides corrections,
      Language language,
      boolean isTaxAdded) {
    Currencies currencies = new Currencies(region, isTaxAdded);
    try {
      ImportLimits.atMost(ImportLimits.FILE_BYTES, file.length);
      if (XlsxReader.isOne(file)) {
        return XlsxReader.read(file, currencies, prices, corrections, language);
      }
      return corrections.sheet() == null
          ? readText(text(file, region, corrections), currencies, prices, corrections, language)
          : MenuImportResult.refused(FileRejectionReason.NO_SUCH_SHEET);
    } catch (FileRejectedException refused) {
      return MenuImportResult.refused(refused.reason());
    }
  }

  /**
   * The ways to read a file whose encoding has to be guessed, the guess first. Empty if no word is
   * in doubt.
   */
  public static List<Spelling> spellings(byte[] file, Region region) {
    return XlsxReader.isOne(file) ? List.of() : MenuText.spellings(file, region);
  }

  private static String text(byte[] file, Region region, ImportOverrides corrections) {
    return corrections.encoding() == null
        ? MenuText.of(file, region)
        : MenuText.in(corrections.encoding(), file, region);
  }

  private static MenuImportResult readText(
      String table,
      Currencies currencies,
      PriceUnit prices,
      ImportOverrides corrections,
      Language language) {
    String text = table.strip();
    JsonFieldTracker parts = new JsonFieldTracker();
    ImportCollector findings = new ImportCollector(currencies, language);
    if (text.startsWith("<")) {
      findings.form("schema.org");
      SchemaOrgReader.readPage(text, parts, findings);
      return findings.isEmpty()
          ? MenuImportResult.refused(FileRejectionReason.NOT_A_MENU)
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
          ? MenuImportResult.refused(FileRejectionReason.NOT_A_MENU)
          : new TableFormatDetector(
                  DelimitedTextReader.rows(MenuTextCleaner.withoutTerminalCodes(table)),
                  prices,
                  corrections,
                  findings)
              .read();
    }
    if (readKnownJson(tree, parts, findings)) {
      return finished(findings, parts, corrections);
    }
    parts.forget();
    ImportCollector ofList = new ImportCollector(currencies, language);
    List<TableRow> rows = GenericJsonReader.rows(tree, ofList);
    parts.account(ofList);
    return rows.isEmpty()
        ? MenuImportResult.refused(FileRejectionReason.NOT_A_MENU)
        : new TableFormatDetector(rows, prices, corrections, ofList).readBelowNames();
  }

  /** False if no form that we know finds anything in it. */
  private static boolean readKnownJson(
      JsonNode tree, JsonFieldTracker parts, ImportCollector findings) {
    boolean isOurs = GrapevineJsonReader.wrote(tree);
    if (isOurs) {
      findings.form("Grapevine");
      GrapevineJsonReader.read(tree, findings);
    } else if (GloriaFoodReader.wrote(tree)) {
      parts.forget();
      findings.form("GloriaFood");
      GloriaFoodReader.read(tree, findings);
    } else if (MarketplaceReader.wrote(tree)) {
      findings.form(findings.ownerTranslator.anyOf(List.of("Uber Eats", "Deliveroo")));
      MarketplaceReader.read(tree, findings);
    } else if (UberStorePageReader.wrote(tree)) {
      findings.form("Uber Eats");
      UberStorePageReader.read(tree, findings);
    } else {
      findings.form("schema.org");
      SchemaOrgReader.read(List.of(tree), findings);
      return !findings.isEmpty();
    }
    // These forms have one currency for the whole menu.
    if (!findings.isEmpty() && findings.currencies.inFields(tree) != null) {
      throw new FileRejectedException(FileRejectionReason.OTHER_CURRENCY);
    }
    return isOurs || !findings.isEmpty();
  }

  /** These forms have no columns to choose from. */
  private static MenuImportResult finished(
      ImportCollector findings, JsonFieldTracker parts, ImportOverrides corrections) {
    parts.account(findings);
    return corrections.columns().isEmpty()
        ? findings.inOrder()
        : MenuImportResult.refused(FileRejectionReason.NO_SUCH_COLUMN);
  }
}

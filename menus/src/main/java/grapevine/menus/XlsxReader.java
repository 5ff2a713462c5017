package grapevine.menus;

import grapevine.common.region.Language;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Sheet;
import org.dhatim.fastexcel.reader.SheetVisibility;

/**
 * Reads the sheet of an xlsx file that contains the menu. Each cell is converted to the text that
 * it displays.
 */
final class XlsxReader {
  private static final ReadingOptions WITH_FORMATS = new ReadingOptions(true, true);

  /** Formats that every spreadsheet program knows by number (ECMA-376 part 1, 18.8.30). */
  private static final Set<Integer> CURRENCY = Set.of(5, 6, 7, 8, 42, 44);

  private static final Set<Integer> TWO_PLACES = Set.of(2, 4, 39, 40, 43);
  private static final Set<Integer> PERCENT = Set.of(9, 10);
  private static final Set<Integer> DATES = Set.of(14, 15, 16, 17, 22);

  /** A currency and its country, as in [$€-407]. The currency may be missing. */
  private static final Pattern FORMAT_CURRENCY =
      Pattern.compile("\\[\\$([^\\]-]{0,12})[^\\]]{0,20}\\]");

  /** Colours, conditions, and signs that only keep or fill a space. */
  private static final Pattern NOT_SHOWN = Pattern.compile("\\[[^\\]]{0,40}\\]|[_*].|\\\\");

  private static final int SURELY_A_MENU = 4;

  private XlsxReader() {}

  static boolean isOne(byte[] file) {
    return file.length > 4 && file[0] == 'P' && file[1] == 'K' && file[2] == 3 && file[3] == 4;
  }

  static MenuImportResult read(
      byte[] file,
      Currencies currencies,
      PriceUnit prices,
      ImportOverrides corrections,
      Language language) {
    try (ReadableWorkbook workbook =
        new ReadableWorkbook(
            new ByteArrayInputStream(XlsxSafetyCheck.passed(file)), WITH_FORMATS)) {
      List<Sheet> sheets = workbook.getSheets().toList();
      ImportLimits.atMost(ImportLimits.SHEETS, sheets.size());
      List<String> names =
          sheets.stream().map(sheet -> MenuTextCleaner.shown(sheet.getName())).toList();
      MenuImportResult best = null;
      for (int sheet : candidates(sheets, names, corrections.sheet())) {
        if (best != null && best.refused() == null && isHidden(sheets.get(sheet))) {
          break;
        }
        ImportCollector findings = new ImportCollector(currencies, language);
        findings.sheet(sheet, names, other -> rows(sheets.get(other), currencies));
        MenuImportResult read =
            new TableFormatDetector(
                    rows(sheets.get(sheet), currencies), prices, corrections, findings)
                .read();
        best =
            best == null || likeness(read, currencies) > likeness(best, currencies) ? read : best;
        if (likeness(best, currencies) == SURELY_A_MENU) {
          break;
        }
      }
      return best != null
          ? best
          : MenuImportResult.refused(
                  corrections.sheet() == null
                      ? FileRejectionReason.NOT_A_MENU
                      : FileRejectionReason.NO_SUCH_SHEET)
              .with(new ImportReport(null, null, names, List.of(), List.of(), 0, List.of()));
    } catch (FileRejectedException tooLarge) {
      throw tooLarge;
    } catch (IOException | RuntimeException broken) {
      // The library has no exception of its own for most of what can be wrong in a file.
      throw new FileRejectedException(FileRejectionReason.NOT_A_MENU);
    }
  }

  /** The owner's sheet, by name or number. Otherwise all, and the hidden ones last. */
  private static List<Integer> candidates(List<Sheet> sheets, List<String> names, String chosen) {
    List<Integer> all = IntStream.range(0, sheets.size()).boxed().toList();
    if (chosen == null) {
      return all.stream()
          .sorted(Comparator.comparing(sheet -> isHidden(sheets.get(sheet))))
          .limit(ImportLimits.SHEETS_SEARCHED)
          .toList();
    }
    return Stream.concat(
            all.stream().filter(sheet -> names.get(sheet).strip().equalsIgnoreCase(chosen.strip())),
            all.stream().filter(sheet -> chosen.equals(Integer.toString(sheet + 1))))
        .limit(1)
        .toList();
  }

  private static boolean isHidden(Sheet sheet) {
    return sheet.getVisibility() == SheetVisibility.HIDDEN
        || sheet.getVisibility() == SheetVisibility.VERY_HIDDEN;
  }

  /**
   * A cover with a year and a telephone number can pass for a list, so a sheet wins whose prices
   * have a name, or are several with the currency's sign.
   */
  private static int likeness(MenuImportResult read, Currencies currencies) {
    if (read.refused() == FileRejectionReason.NOT_A_MENU
        || read.refused() == FileRejectionReason.NO_SUCH_COLUMN) {
      return 0;
    }
    if (read.refused() == FileRejectionReason.NO_PRICE_COLUMN
        || (read.refused() == null && read.dishes().isEmpty())) {
      return 1;
    }
    boolean isLong = read.refused() == null && read.dishes().size() > 2;
    boolean hasClearPrices =
        read.reading() != null
            && read.reading().columns().stream()
                .anyMatch(
                    column ->
                        column.use() == ColumnRole.PRICE
                            && (!column.guessed()
                                || (isLong
                                    && currencies.hasOwnSign(String.valueOf(column.example())))));
    return hasClearPrices ? SURELY_A_MENU : read.refused() == null ? 3 : 2;
  }

  private static List<TableRow> rows(Sheet sheet, Currencies currencies) {
    List<TableRow> rows = new ArrayList<>();
    try (Stream<org.dhatim.fastexcel.reader.Row> stream = sheet.openStream()) {
      int[] last = {0};
      stream.forEach(
          row -> {
            // A file may leave the row numbers out; then the library counts from 0.
            last[0] = Math.max(row.getRowNum(), last[0] + 1);
            addFilled(rows, last[0], row, currencies);
          });
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
    return rows;
  }

  private static void addFilled(
      List<TableRow> rows, int number, Iterable<Cell> row, Currencies currencies) {
    List<String> cells = new ArrayList<>();
    boolean isEmpty = true;
    for (Cell cell : row) {
      String text = cell == null ? "" : text(cell, currencies);
      cells.add(text);
      isEmpty &= text.isBlank();
    }
    if (!isEmpty) {
      ImportLimits.atMost(ImportLimits.ROWS, rows.size() + 1L);
      while (cells.get(cells.size() - 1).isEmpty()) {
        cells.remove(cells.size() - 1); // Whole rows are formatted, up to the last column there is.
      }
      ImportLimits.atMost(ImportLimits.COLUMNS, cells.size());
      rows.add(new TableRow(number, cells));
    }
  }

  private static String text(Cell cell, Currencies currencies) {
    if (cell.getType() == CellType.ERROR || cell.getValue() == null) {
      return "";
    }
    return cell.getValue() instanceof BigDecimal number
        ? number(number, cell, currencies)
        : XlsxTextEscapes.unescaped(cell.getText());
  }

  /**
   * A plain number without marks between thousands, as {@link ParsedPrice} reads it in one way
   * only. Its format can say the unit, as the sign or the decimals would in a text.
   */
  private static String number(BigDecimal number, Cell cell, Currencies currencies) {
    if (Math.abs(number.scale()) > 40) {
      return number.toString(); // far from a price, and long when written out
    }
    int format = cell.getDataFormatId() == null ? 0 : cell.getDataFormatId();
    String pattern = cell.getDataFormatString() == null ? "" : cell.getDataFormatString();
    if (DATES.contains(format) || pattern.contains("yy")) {
      return cell.getType() == CellType.NUMBER ? cell.asDate().toLocalDate().toString() : "";
    }
    if (PERCENT.contains(format) || pattern.endsWith("%")) {
      return number
              .movePointRight(2)
              .round(MathContext.DECIMAL32)
              .stripTrailingZeros()
              .toPlainString()
          + "%";
    }
    // Sums in a spreadsheet come with tiny errors, such as 7.9500000000000002.
    BigDecimal rounded = number.setScale(currencies.places(), RoundingMode.HALF_UP);
    String other = otherCurrency(pattern, currencies);
    if (other != null) {
      // A sign that we do not know must still keep the number from being read as the region's
      // currency.
      return rounded.toPlainString() + " " + (currencies.named(other) == null ? "¤" : other);
    }
    // In a format, a backslash is no yen sign, and [$ is no dollar sign.
    if (CURRENCY.contains(format)
        || currencies.hasOwnSign(pattern.replace("[$", "").replaceAll("_.|\\\\", ""))) {
      return currencies.words.sign()
          + (currencies.digits() == 0 ? rounded.stripTrailingZeros() : rounded).toPlainString();
    }
    boolean showsDecimals = TWO_PLACES.contains(format) || pattern.contains("0.00");
    return (showsDecimals || rounded.signum() == 0 ? rounded : rounded.stripTrailingZeros())
        .toPlainString();
  }

  private static String otherCurrency(String pattern, Currencies currencies) {
    Matcher stated = FORMAT_CURRENCY.matcher(pattern);
    if (stated.find() && !stated.group(1).isEmpty()) {
      return currencies.stated(stated.group(1));
    }
    return currencies.named(NOT_SHOWN.matcher(pattern).replaceAll(""));
  }
}

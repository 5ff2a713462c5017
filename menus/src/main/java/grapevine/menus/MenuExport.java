package grapevine.menus;

import grapevine.common.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.List;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;

/** Writes menus as files that {@link MenuFileReader} reads back to the same dishes. */
public final class MenuExport {
  private MenuExport() {}

  /** Safe to open in a spreadsheet. */
  public static byte[] csv(List<ImportedDish> dishes) {
    List<List<String>> rows = GrapevineTableFormat.rows(dishes);
    CsvFileWriter file = new CsvFileWriter(rows.get(0));
    rows.stream().skip(1).forEach(file::add);
    return file.bytes();
  }

  public static byte[] json(List<ImportedDish> dishes) {
    return Json.bytes(new MenuImportResult(dishes, List.of()));
  }

  public static byte[] xlsx(List<ImportedDish> dishes) {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (Workbook workbook = new Workbook(file, "Grapevine", null);
        Worksheet sheet = workbook.newWorksheet("Menu")) {
      List<List<String>> rows = GrapevineTableFormat.rows(dishes);
      for (int number = 0; number < rows.size(); number++) {
        addRow(sheet, number, rows.get(number), rows.get(0));
      }
      sheet.range(0, 0, 0, rows.get(0).size() - 1).style().bold().set();
      sheet.freezePane(0, 1);
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory failed", e);
    }
    return file.toByteArray();
  }

  private static void addRow(Worksheet sheet, int number, List<String> cells, List<String> names) {
    for (int column = 0; column < cells.size(); column++) {
      String cell = cells.get(column);
      if (cell.isEmpty()) {
        continue;
      }
      if (number > 0 && names.get(column).endsWith("(£)")) {
        sheet.value(number, column, new BigDecimal(cell));
        sheet.style(number, column).format("0.00").set();
      } else {
        sheet.inlineString(number, column, XlsxTextEscapes.escaped(cell));
        // Whoever changes "+ chips" must not get an error for a bad formula.
        sheet.style(number, column).format("@").set();
      }
    }
  }
}

package grapevine.frontend.api.takings;

import grapevine.common.region.AccountingDefaults;
import grapevine.common.region.Phrase;
import grapevine.common.region.Region;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.QueryParameters;
import grapevine.menus.CsvFileWriter;
import grapevine.ordering.takings.LedgerReport;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A file with one document for each day, which an accounting program imports. The owner names the
 * accounts in the request. One refusal lists all that these days need and the request lacks.
 */
final class ImportFile {
  /** QuickBooks allows 21 characters in a journal's number, and the date takes 8. */
  private static final int PREFIX_CHARS = 13;

  /**
   * @param rowsMax what the program imports at once, with the row of headings
   */
  record Format(String program, List<String> headings, int rowsMax) {}

  private final Format format;
  private final QueryParameters parameters;
  private final String prefix;
  private final DateTimeFormatter dates;
  private final Set<Phrase> missing = new LinkedHashSet<>();

  ImportFile(Format format, QueryParameters parameters, Region region) {
    AccountingDefaults defaults = region.conventions().accounting();
    // Elsewhere the year comes first, so that day and month cannot be swapped.
    dates =
        DateTimeFormatter.ofPattern(
            defaults == null ? "yyyy-MM-dd" : defaults.datePattern(), Locale.ROOT);
    this.format = format;
    this.parameters = parameters;
    prefix = parameters.text("prefix", PREFIX_CHARS).orElse("GV-").strip();
  }

  /** A day always gets the same number, so that a second import of it is noticed. */
  String number(LedgerReport.Day day) {
    return prefix + day.day().replace("-", "");
  }

  String date(LedgerReport.Day day) {
    return dates.format(LocalDate.parse(day.day()));
  }

  Optional<String> optional(String parameter) {
    return parameters.text(parameter).map(String::strip);
  }

  String required(String parameter, String meaning) {
    return required(parameter, Phrase.of(meaning));
  }

  String required(String parameter, Phrase meaning) {
    return optional(parameter).orElseGet(() -> lacks(parameter, meaning));
  }

  /** Makes {@link #write} refuse the request. Returns a cell for the meantime. */
  String lacks(String parameter, Phrase meaning) {
    missing.add(meaning.then(Phrase.of("(" + parameter + ")")));
    return "";
  }

  byte[] write(List<LedgerReport.Day> days, Function<LedgerReport.Day, List<List<Object>>> rowsOf) {
    CsvFileWriter file = CsvFileWriter.withoutByteOrderMark(format.headings);
    int rows = 1;
    for (LedgerReport.Day day : days) {
      List<List<Object>> ofDay = rowsOf.apply(day);
      rows += ofDay.size();
      if (rows > format.rowsMax) {
        throw QueryParameters.refusal(
            "{{program}} imports at most {{max}} rows from one file, and these days have more. Export the days up to {{last}} first, and then those from {{next}}.",
            Map.of(
                "program",
                format.program,
                "max",
                format.rowsMax,
                "last",
                LocalDate.parse(day.day()).minusDays(1),
                "next",
                day.day()));
      }
      ofDay.forEach(file::add);
    }
    if (!missing.isEmpty()) {
      Problem.Wording all =
          language ->
              missing.stream().map(one -> one.in(language)).collect(Collectors.joining("; "));
      throw QueryParameters.refusal(
          "For these days, {{program}} needs {{missing}}.",
          Map.of("program", format.program, "missing", all));
    }
    return file.bytes();
  }
}

package grapevine.faults;

import grapevine.common.Json;
import grapevine.faults.RetryingClient.Answer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * The result of a race.
 *
 * @param wrong other errors, one line each
 */
record RaceReport(List<Row> rows, List<String> wrong) {
  private static final int SHOWN_MAX = 10;

  /**
   * @param told clients that got the refusal of a loser
   * @param unclear clients that neither won nor got that refusal
   * @param retries retries of all clients together
   */
  record Row(
      ContestedResource prize,
      long winners,
      long told,
      long unclear,
      long retries,
      long medianMillis,
      long slowMillis) {
    boolean isGood() {
      return unclear == 0 && winners == Math.min(prize.winners(), winners + told);
    }
  }

  static RaceReport of(List<RaceClient> raceClients, List<String> wrong) {
    List<Row> rows = new ArrayList<>();
    for (ContestedResource prize : ContestedResource.values()) {
      List<Answer> all =
          raceClients.stream()
              .map(raceClient -> raceClient.answer(prize))
              .filter(Objects::nonNull)
              .toList();
      rows.add(row(prize, all, raceClients.size()));
    }
    return new RaceReport(rows, wrong);
  }

  private static Row row(ContestedResource prize, List<Answer> all, int clients) {
    long winners = all.stream().filter(answer -> answer.outcome().isDone()).count();
    long losers = all.stream().filter(answer -> prize.isLostBy(answer.outcome())).count();
    List<Long> millis = all.stream().map(Answer::millis).sorted().toList();
    return new Row(
        prize,
        winners,
        losers,
        clients - winners - losers,
        all.stream().mapToLong(Answer::retries).sum(),
        quantile(millis, 50),
        quantile(millis, 99));
  }

  private static long quantile(List<Long> sorted, int percent) {
    int rank = (sorted.size() * percent + 99) / 100;
    return sorted.isEmpty() ? 0 : sorted.get(Math.max(rank, 1) - 1);
  }

  boolean isGood() {
    return wrong.isEmpty() && rows.stream().allMatch(Row::isGood);
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add("prize     winners       losers  unclear  retries  p50 ms  p99 ms");
    for (Row row : rows) {
      lines.add(
          String.format(
              Locale.ROOT,
              "%-8s  %7d  %11d  %7d  %7d  %6d  %6d",
              row.prize().name().toLowerCase(Locale.ROOT),
              row.winners(),
              row.told(),
              row.unclear(),
              row.retries(),
              row.medianMillis(),
              row.slowMillis()));
    }
    for (Row row : rows) {
      if (!row.isGood()) {
        lines.add(
            "WRONG %s: there must be %s winners, and all others must be refused"
                .formatted(row.prize(), row.prize().winners()));
      }
    }
    wrong.stream().limit(SHOWN_MAX).forEach(what -> lines.add("WRONG " + what));
    if (wrong.size() > SHOWN_MAX) {
      lines.add("WRONG: " + wrong.size() + " errors in total");
    }
    long winners = rows.stream().mapToLong(Row::winners).sum();
    long told = rows.stream().mapToLong(Row::told).sum();
    lines.add(winners + " won, " + told + " lost, " + (isGood() ? "as expected" : "WRONG"));
    return lines;
  }

  String json() {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("good", isGood());
    document.put("prizes", rows);
    document.put("wrong", wrong);
    return Json.text(document);
  }
}

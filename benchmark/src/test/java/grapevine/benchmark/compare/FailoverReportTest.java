package grapevine.benchmark.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Each order's line has the times when it was sent and when it ended, its copies and its id. */
@NullMarked
class FailoverReportTest {
  private static final List<String> PHASES =
      List.of("phase a 3 1000 2000", "phase a 2 2000 6000", "phase a 1 6000 9000");

  @Test
  void the_longest_gap_is_between_confirmations_in_whatever_sequence_they_were_sent() {
    FailoverPhase.Result phase =
        phases("order a 2000 5500 2 x", "order a 2100 2200 2 y", "order a 2900 3000 0 FAILED")
            .get(1);

    assertThat(phase.longestGapSeconds()).isEqualTo(3.3);
    assertThat(phase.gapLastedToTheEnd()).isFalse();
  }

  @Test
  void a_gap_begins_at_the_kill_and_ends_with_the_phase() {
    List<FailoverPhase.Result> phases = phases("order a 4900 5000 2 x", "order a 8000 9500 2 y");

    assertThat(phases)
        .extracting(FailoverPhase.Result::longestGapSeconds)
        .containsExactly(1.0, 3.0, 3.0);
    assertThat(phases)
        .extracting(FailoverPhase.Result::gapLastedToTheEnd)
        .containsExactly(true, false, true);
  }

  @Test
  void an_order_counts_once_in_the_phase_in_which_it_ends() {
    List<FailoverPhase.Result> phases =
        phases(
            "order a 500 999 0 OF_THE_WARM_UP",
            "order a 1990 2000 0 INTERRUPTED_BY_THE_KILL",
            "order a 5990 6100 0 INTERRUPTED_BY_THE_SECOND_KILL",
            "order a 8999 19000 0 STILL_WAITING_AT_THE_END",
            "order a 9000 9001 0 SENT_AFTER_THE_END",
            "order b 3000 3001 0 OF_ANOTHER_SYSTEM");

    assertThat(phases).extracting(FailoverPhase.Result::refused).containsExactly(0L, 1L, 2L);
  }

  @Test
  void a_lost_order_counts_in_the_phase_that_confirmed_it() {
    FailoverReportMain.Report report =
        report("order a 1100 1110 2 x", "order a 3000 3010 1 y", "missing a y", "missing b x");

    assertThat(report.phases()).extracting(FailoverPhase.Result::lost).containsExactly(0L, 1L, 0L);
    assertThat(report.passes()).isFalse();
  }

  @Test
  void refusals_fail_the_run_only_while_all_machines_run() {
    assertThat(report("order a 1100 1110 2 x", "order a 3000 3010 0 FAILED").passes()).isTrue();
    assertThat(report("order a 1100 1110 2 x", "order a 1200 1210 0 FAILED").passes()).isFalse();
    assertThat(report("order a 3000 3010 2 x").passes()).isFalse();
  }

  @Test
  void the_table_has_a_row_for_each_phase() {
    String table =
        FailoverReportMain.table(
            phases("order a 1790 1800 2 x", "order a 4970 5000 1 y", "order a 7000 7001 0 FAILED"));

    assertThat(table.lines().map(line -> line.replaceAll(" +", " ")))
        .containsExactly(
            "system machines seconds longest gap, s confirmed with one copy refused lost p50 ms",
            "a 3 1 0.80 1 0 0 0 10",
            "a 2 4 3.00 1 1 0 0 30",
            "a 1 3 over 3.00 0 0 1 0 -");
  }

  @Test
  void an_outcome_is_read_as_it_was_written() {
    OrderOutcome outcome = new OrderOutcome("a", 1, 2, 1, "o-1");

    assertThat(OrderOutcome.parse(outcome.line())).isEqualTo(outcome);
  }

  private static List<FailoverPhase.Result> phases(String... lines) {
    return report(lines).phases();
  }

  private static FailoverReportMain.Report report(String... lines) {
    return FailoverReportMain.Report.of(Stream.concat(PHASES.stream(), Stream.of(lines)).toList());
  }
}

package grapevine.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Json;
import grapevine.simulator.check.CoverageMark;
import grapevine.simulator.world.FaultKind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SeedCampaignTest {
  @Test
  void every_seed_of_the_range_is_run_once_and_reported() throws InterruptedException {
    List<Long> done = new ArrayList<>();

    SeedCampaign.Result result =
        SeedCampaign.run(
            SeedCampaign.Runs.ERASURES, 8, 11, 2, progress -> done.add(progress.done()));

    assertThat(done).containsExactly(1L, 2L, 3L, 4L);
    assertThat(result.seeds()).isEqualTo(4);
    assertThat(result.virtualMillis()).isGreaterThan(4 * 4_000);
  }

  /** A campaign in which important events are too rare proves nothing, so it must fail. */
  @Test
  void a_mark_below_its_floor_is_reported_and_fails_the_campaign() {
    SeedCampaign.Result result = result(List.of(), List.of("QUERY_PARKED 0 times, at least 5"));

    assertThat(result.isGood()).isFalse();
    assertThat(SeedCampaignReport.lines(result))
        .contains("TOO RARE: QUERY_PARKED 0 times, at least 5");
  }

  @Test
  void two_thousand_seeds_notice_every_mark_and_fault_that_no_longer_occurs() {
    assertThat(SeedCampaign.belowFloor(SeedCampaign.Runs.ALL, Map.of(), 2000))
        .hasSize(
            EnumSet.range(CoverageMark.QUERY_PARKED, CoverageMark.COLLECTED_REFUND_UNDONE).size()
                + FaultKind.values().length);
    assertThat(SeedCampaign.belowFloor(SeedCampaign.Runs.ALL, Map.of(), 3)).isEmpty();
  }

  @Test
  void a_violation_fails_the_campaign() {
    List<SeedCampaign.Violation> violations =
        List.of(new SeedCampaign.Violation(3, "same-digest: ..."));
    SeedCampaign.Result result = result(violations, List.of());

    assertThat(result.isGood()).isFalse();
    assertThat(SeedCampaignReport.lines(result)).last().isEqualTo("300 seeds, 1 violations");
    assertThat(Json.text(result)).contains("\"violations\":[{\"seed\":3,");
  }

  @Test
  void a_result_fits_a_terminal() {
    assertThat(SeedCampaignReport.lines(result(List.of(), List.of())))
        .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80))
        .last()
        .isEqualTo("300 seeds, 0 violations");
  }

  private static SeedCampaign.Result result(
      List<SeedCampaign.Violation> violations, List<String> belowFloor) {
    EnumMap<CoverageMark, Long> marks = new EnumMap<>(CoverageMark.class);
    for (CoverageMark mark : CoverageMark.values()) {
      marks.put(mark, 1_234_567L);
    }
    return new SeedCampaign.Result(
        300,
        15,
        violations,
        12_000,
        3_600_000,
        1_000_000,
        10_000,
        20_000,
        3_000,
        new EnumMap<>(FaultKind.class),
        marks,
        belowFloor);
  }
}

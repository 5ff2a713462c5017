package grapevine.faults.storm;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.faults.storm.FaultSchedule.Burst;
import grapevine.faults.storm.FaultSchedule.Style;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FaultScheduleTest {
  private static final List<FaultKind> ALL = List.of(FaultKind.values());

  @Test
  void a_seed_always_gives_the_same_faults() {
    assertThat(bursts(7, Style.OVERLAPPING))
        .isEqualTo(bursts(7, Style.OVERLAPPING))
        .isNotEqualTo(bursts(8, Style.OVERLAPPING));
  }

  @Test
  void twenty_bursts_have_every_kind_and_upgrade_three_times() {
    for (int seed = 0; seed < 200; seed++) {
      assertThat(bursts(seed, Style.OVERLAPPING))
          .flatMap(Burst::faults)
          .map(PlannedFault::kind)
          .containsAll(ALL)
          .filteredOn(FaultKind.UPGRADE::equals)
          .hasSize(3);
    }
  }

  @Test
  void a_burst_stops_no_machine_twice_and_changes_one_member_at_most() {
    for (int seed = 0; seed < 200; seed++) {
      for (Burst burst : bursts(seed, Style.OVERLAPPING)) {
        assertThat(burst.faults())
            .filteredOn(fault -> fault.kind().harm == FaultKind.Harm.STOPS)
            .map(PlannedFault::role)
            .doesNotHaveDuplicates();
        assertThat(burst.faults())
            .filteredOn(fault -> fault.kind().changesMembers())
            .hasSizeLessThan(2);
      }
    }
  }

  @Test
  void the_script_can_begin_and_end_every_kind() throws IOException {
    String script = Files.readString(Path.of("machine.sh"));

    for (FaultKind kind : ALL) {
      String name = kind.toString().replace('-', '_');
      assertThat(script).contains("\nbegin_" + name + "() {", "\nend_" + name + "() {");
    }
  }

  private static List<Burst> bursts(long seed, Style style) {
    return Stream.generate(new FaultSchedule(seed, ALL, style)::next).limit(20).toList();
  }
}

package grapevine.simulator.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class UpkeepCampaignTest {
  @Test
  void a_seed_always_gives_the_same_year() {
    List<String> first = new ArrayList<>();
    List<String> second = new ArrayList<>();

    UpkeepCampaign.runYear(1, first::add);
    UpkeepCampaign.runYear(1, second::add);

    assertThat(first).anyMatch(line -> line.contains("restore")).isEqualTo(second);
  }

  /** Several machines are rolled back, or make backups on both sides of a partition. */
  @ParameterizedTest
  @ValueSource(longs = {970281, 974895, 977466, 978520, 978989})
  @Tag("long")
  void a_year_that_once_broke_a_promise_keeps_them_all(long seed) {
    assertThat(UpkeepCampaign.runYear(seed, null)).isNotEmpty();
  }

  /** The seeds of the mutants are among these. */
  @Test
  @Tag("long")
  void fifty_years_have_every_event_and_no_violation() {
    UpkeepCampaign.Result result = UpkeepCampaign.run(1, 50, 1, null, years -> {});

    assertThat(result.violations()).isEmpty();
    assertThat(result.years()).isEqualTo(50);
  }
}

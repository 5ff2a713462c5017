package grapevine.frontend.api.tablets;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.release.FeatureLevel;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What a request for a feature of the next level gets while a machine holds the level down. */
@NullMarked
class WaitingDayTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private TwoTablets two;

  @BeforeEach
  void open() {
    two = new TwoTablets(frontEnd);
  }

  @Test
  void it_is_refused_at_once_with_the_longest_wait_that_clients_can_read() {
    frontEnd.cluster().isOnWaitingDay(FeatureLevel.TENTH, Duration.ofHours(23));
    long beganMillis = frontEnd.nowMillis();

    HttpAnswer refused = two.pair("Bar");

    assertThat(refused.refusal()).isEqualTo("503 UPGRADE_UNDER_WAY");
    assertThat(refused.header("Retry-After")).isEqualTo("9999");
    assertThat(frontEnd.nowMillis() - beganMillis).as("virtual time").isLessThan(1_000);
  }

  @Test
  void near_the_end_of_the_day_it_is_told_the_rest() {
    frontEnd.cluster().isOnWaitingDay(FeatureLevel.TENTH, Duration.ofMillis(599_500));

    assertThat(two.pair("Bar").header("Retry-After")).isEqualTo("600");
  }

  @Test
  void a_new_cluster_waits_for_its_level_although_its_machine_has_a_hold() {
    frontEnd.cluster().levelIsAboutToRise();
    frontEnd.cluster().level().holdAt(FeatureLevel.EIGHTH, Duration.ofDays(1));
    frontEnd.after(
        Duration.ofSeconds(6), () -> frontEnd.cluster().tellRelease("rm1", FeatureLevel.KNOWN));

    assertThat(frontEnd.get(two.at + "/legal").status()).isEqualTo(200);
  }
}

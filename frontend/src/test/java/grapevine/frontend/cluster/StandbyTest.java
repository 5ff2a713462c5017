package grapevine.frontend.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.frontend.fake.RunningFrontEnd;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Each query goes to two replica managers at once, and the second one stands by. */
class StandbyTest {
  private static final String QUERY = "/v1/orders";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  @Test
  void the_second_copy_is_cancelled_when_the_first_is_answered() {
    frontEnd.cluster().holdStandbys();

    assertThat(frontEnd.get(QUERY).status()).isEqualTo(200);
    frontEnd.advance(Duration.ofMillis(FrontEndLoop.TICK_MILLIS));

    assertThat(frontEnd.cluster().releaseStandbys()).isZero();
  }

  @Test
  void the_second_copy_answers_when_the_first_is_lost() {
    frontEnd.cluster().loseFirstCopies();

    assertThat(frontEnd.get(QUERY).status()).isEqualTo(200);
  }
}

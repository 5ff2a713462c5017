package grapevine.client.request;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.time.VirtualTime;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class WaitIndicatorTest {
  private static final String CLEAR = "\r\033[K";

  private final VirtualTime time = new VirtualTime();
  private final ByteArrayOutputStream shown = new ByteArrayOutputStream();
  private final WaitIndicator display =
      new WaitIndicator(
          new PrintStream(shown, true, UTF_8), true, time.scheduler().executor("progress"));

  @Test
  void the_line_appears_after_a_second_and_is_cleared_by_the_answer() {
    call(() -> time.advance(Duration.ofMillis(999)));
    assertThat(text()).isEmpty();

    call(() -> time.advance(Duration.ofSeconds(1)));
    time.advance(Duration.ofSeconds(1));
    assertThat(text()).isEqualTo(CLEAR + "| waiting for a response, 1 s" + CLEAR);
  }

  @Test
  void nothing_is_drawn_after_the_message_of_control_c() {
    call(
        () -> {
          time.advance(Duration.ofSeconds(1));
          display.interrupted();
          time.advance(Duration.ofSeconds(1));
        });

    assertThat(text().stripTrailing())
        .endsWith("1 s" + CLEAR + "Interrupted. The last request changed nothing.");
  }

  @Test
  void a_call_that_begins_after_control_c_draws_nothing() {
    display.interrupted();
    call(() -> time.advance(Duration.ofSeconds(2)));

    assertThat(text()).isEmpty();
  }

  private void call(Runnable whileItWaits) {
    display.during(
        () -> {
          whileItWaits.run();
          return null;
        });
  }

  private String text() {
    return shown.toString(UTF_8);
  }
}

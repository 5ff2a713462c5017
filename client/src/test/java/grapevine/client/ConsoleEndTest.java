package grapevine.client;

import static grapevine.client.ClientFixture.json;
import static grapevine.client.ClientFixture.problem;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.console.CourierConsole;
import grapevine.client.dialogue.LineSource;
import grapevine.client.dialogue.Prompt;
import grapevine.client.dialogue.Question;
import grapevine.client.request.Connection;
import grapevine.client.request.ExitCode;
import grapevine.client.text.Screen;
import grapevine.common.region.Region;
import grapevine.common.time.TestClock;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A live view ends correctly when its event stream is rejected while the user is idle. */
class ConsoleEndTest extends ClientTestBase {
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private final ByteArrayOutputStream shown = new ByteArrayOutputStream();
  private final CountDownLatch updatesEnded = new CountDownLatch(1);
  private final List<String> asked = new CopyOnWriteArrayList<>();
  private final List<String> keys = new CopyOnWriteArrayList<>();

  @BeforeEach
  void start() {
    client.first.setDispatcher(
        new Dispatcher() {
          @Override
          public MockResponse dispatch(RecordedRequest request) {
            asked.add(request.getTarget());
            if (!request.getMethod().equals("GET")) {
              keys.add(request.getHeaders().get("Idempotency-Key"));
              return problem(504, "OUTCOME_UNKNOWN");
            }
            return request.getTarget().contains("/events")
                ? problem(401, "SESSION_EXPIRED")
                : json(200, ApiBodies.ORDERS).build();
          }
        });
  }

  @Test
  void the_end_of_live_updates_is_reported_at_once() {
    assertThat(run()).isEqualTo(ExitCode.FAILED);
    assertThat(text())
        .containsOnlyOnce("Live updates have stopped")
        .doesNotContain("We do not know");
    assertThat(asked)
        .as("a desk holds one stream")
        .filteredOn(target -> target.contains("/events"))
        .containsExactly("/v1/events?watch=offers&watch=claimed");
  }

  @Test
  void an_unanswered_write_is_still_reported_when_live_updates_end() {
    assertThat(run("claim 1")).isEqualTo(ExitCode.OUTCOME_UNKNOWN);
    assertThat(text()).contains("Live updates have stopped");
    assertThat(text().lines().reduce((a, b) -> b)).contains("  " + keys.get(0));
  }

  private ExitCode run(String... words) {
    PrintStream out = new PrintStream(shown, true, StandardCharsets.UTF_8);
    Screen screen =
        new Screen(
            out,
            out,
            200,
            false,
            false,
            new AtomicReference<>(Region.byDefault()),
            new TestClock());
    Prompt prompt =
        new Prompt(
            new ScriptedInput(new ArrayDeque<>(List.of(words))), screen, new AtomicBoolean());
    try (Connection api = client.connect()) {
      return new CourierConsole(api, prompt, screen, Optional.empty()).run();
    }
  }

  private String text() {
    return shown.toString(StandardCharsets.UTF_8);
  }

  /** Waits until the end of live updates is reported, then types these commands or Enter. */
  private final class ScriptedInput implements LineSource {
    private final ArrayDeque<String> words;

    ScriptedInput(ArrayDeque<String> words) {
      this.words = words;
    }

    @Override
    public boolean isAtEnd() {
      return false;
    }

    @Override
    public Optional<String> next(Question question) {
      try {
        assertThat(updatesEnded.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
      return Optional.of(words.isEmpty() ? "" : words.poll());
    }

    @Override
    public Optional<String> secret(String question) {
      return Optional.empty();
    }

    @Override
    public boolean isEditor() {
      return false;
    }

    @Override
    public LineSource.PendingInput typedWithin(Duration duration) {
      return LineSource.PendingInput.NOTHING;
    }

    @Override
    public boolean showsAbove(String line) {
      if (line.startsWith("Live updates have stopped")) {
        updatesEnded.countDown();
      }
      return false;
    }
  }
}

package grapevine.client.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.dialogue.LineSource;
import grapevine.client.request.WaitIndicator;
import grapevine.client.text.Screen;
import grapevine.common.time.TestClock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class GossipTraceTest {
  private static final String GOSSIP =
      """
      {"replicaManagers":[{"name":"rm1","steps":[{"number":1,"atMicros":1,"kind":"HEARD",
      "with":"rm2","message":"PUSH 1","records":[{"origin":"rm2","number":5}],
      "outcome":{"before":{"rm2":4},"after":{"rm2":5}}}]}]}""";

  @Test
  void without_a_line_editor_gossip_waits_until_the_question_is_answered() throws IOException {
    ByteArrayOutputStream shown = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(shown, true, UTF_8);
    PipedOutputStream pipe = new PipedOutputStream();
    PipedInputStream stdin = new PipedInputStream(pipe);
    LineSource input = LineSource.of(stdin);
    Screen screen =
        new Screen(out, out, 80, false, false, new AtomicReference<>(), new TestClock());
    UserTerminal terminal =
        new UserTerminal(stdin, () -> input, true, screen, Map.of(), new WaitIndicator(out, false));
    AtomicInteger pollsDuringQuestion = new AtomicInteger();
    AtomicReference<String> shownDuringQuestion = new AtomicReference<>();

    try (PrintStream keys = new PrintStream(pipe, true, UTF_8);
        MockWebServer frontEnd = new MockWebServer()) {
      frontEnd.setDispatcher(
          new Dispatcher() {
            @Override
            public MockResponse dispatch(RecordedRequest request) {
              int polls = input.isQuestionOpen() ? pollsDuringQuestion.incrementAndGet() : 0;
              if (polls == 3) {
                shownDuringQuestion.set(shown.toString(UTF_8));
                keys.println("answer");
              }
              return new MockResponse.Builder().body(polls < 2 ? "{}" : GOSSIP).build();
            }
          });
      frontEnd.start();
      List<String> urls = List.of(frontEnd.url("/").toString());
      GossipTrace trace = new GossipTrace(terminal, () -> urls, () -> true, Optional.of(input));

      assertThat(trace.during(() -> input.secret("Password"))).contains("answer");
    }

    assertThat(shownDuringQuestion).hasValue("");
    assertThat(shown.toString(UTF_8)).contains("gossip rm2 -> rm1: rm2:5");
  }
}

package grapevine.client.endtoend;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A kitchen that prints loses its front end, while its orders go on through other devices. */
@Tag("slow")
class TicketFailOverTest {
  @TempDir Path folder;

  /** A front end whose orders stand still. */
  private static final class FrontEnd extends Dispatcher {
    private final String open;
    private final String finished;
    private volatile boolean isUp;

    FrontEnd(List<String> open, List<String> finished) {
      this.open = String.join(",", open);
      this.finished = String.join(",", finished);
    }

    @Override
    public MockResponse dispatch(RecordedRequest request) {
      String target = request.getTarget();
      if (!isUp) {
        return new MockResponse.Builder().code(503).body("{\"code\":\"OVERLOADED\"}").build();
      }
      if (target.startsWith("/v1/events")) {
        String list =
            "event: list\ndata: {\"watch\":\"%s\",\"items\":[%s]}\n\n"
                .formatted(request.getUrl().queryParameter("watch"), open);
        // Announces more than it sends, so that the stream stays open.
        return new MockResponse.Builder()
            .body(list)
            .setHeader("Content-Length", list.length() + 1)
            .build();
      }
      String items =
          target.contains("status=all") ? finished : target.contains("status=open") ? open : "";
      return new MockResponse.Builder()
          .addHeader("Content-Type", "application/json")
          .body("{\"items\":[" + items + "]}")
          .build();
    }
  }

  @Test
  void each_order_of_the_gap_is_printed_once_or_named() throws IOException {
    FrontEnd lost =
        new FrontEnd(
            List.of(order(2, "ACCEPTED"), order(3, "PLACED"), order(4, "PLACED")),
            List.of(order(1, "COMPLETED")));
    FrontEnd other =
        new FrontEnd(
            List.of(order(2, "PREPARING"), order(3, "READY"), order(4, "ACCEPTED")),
            List.of(order(5, "COMPLETED"), order(1, "COMPLETED")));
    Path paper = folder.resolve("tickets");
    lost.isUp = true;
    try (MockWebServer first = serve(lost);
        MockWebServer second = serve(other);
        PipedClient kitchen =
            new PipedClient(
                first.url("/") + "," + second.url("/"),
                folder.resolve("session.json"),
                "kitchen",
                "r-1",
                "--print",
                paper.toString())) {
      kitchen.awaitText("kitchen > ");
      kill(first);
      kitchen.awaitText("NO CONNECTION");
      other.isUp = true;

      assertThat(kitchen.awaitText("KD 473 got NO TICKET"))
          .contains("before this start: KD 472.", "Connected again")
          .containsOnlyOnce("KD 475 got NO TICKET")
          .doesNotContain("KD 471");
      Polling.await().untilAsserted(() -> assertThat(paper).isNotEmptyFile());
    }
    assertThat(Files.readString(paper, ISO_8859_1))
        .containsOnlyOnce("KD 47")
        .containsOnlyOnce("KD 474");
  }

  private static MockWebServer serve(FrontEnd frontEnd) throws IOException {
    MockWebServer server = new MockWebServer();
    server.setDispatcher(frontEnd);
    server.start();
    return server;
  }

  /** Closes the open stream too. */
  private static void kill(MockWebServer frontEnd) {
    frontEnd.close();
  }

  private static String order(int number, String status) {
    return "{\"id\":\"o-%d\",\"number\":\"KD 47%d\",\"status\":\"%s\"}"
        .formatted(number, number, status);
  }
}

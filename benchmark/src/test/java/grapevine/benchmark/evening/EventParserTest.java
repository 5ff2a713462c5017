package grapevine.benchmark.evening;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventParserTest {
  private static final String EVENTS =
      "id: t1\nevent: list\ndata: {\"a\":1}\n\n: still here\n\nevent: gone\ndata: {\"b\":2}\n\n";

  @Test
  void events_are_the_same_wherever_chunks_and_packets_end() {
    for (int chunkEnd = 1; chunkEnd < EVENTS.length(); chunkEnd++) {
      String answer =
          "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"
              + chunk(EVENTS.substring(0, chunkEnd))
              + chunk(EVENTS.substring(chunkEnd))
              + chunk("");
      for (int cut = 1; cut < answer.length(); cut++) {
        assertThat(heard(answer.substring(0, cut), answer.substring(cut)))
            .containsExactly("t1 list {\"a\":1}", "null gone {\"b\":2}", "ended");
      }
    }
  }

  @Test
  void an_event_counts_only_when_it_is_whole() {
    assertThat(heard("HTTP/1.1 200 OK\r\n\r\n", EVENTS.substring(0, EVENTS.length() - 1)))
        .containsExactly("t1 list {\"a\":1}");
  }

  @Test
  void a_refusal_says_when_to_try_again() {
    assertThat(heard("HTTP/1.1 503 Busy\r\nRetry-After: 7\r\n\r\n", EVENTS))
        .containsExactly("refused 503 for 7000");
  }

  private static String chunk(String text) {
    return Integer.toHexString(text.length()) + "\r\n" + text + "\r\n";
  }

  private static List<String> heard(String... pieces) {
    List<String> heard = new ArrayList<>();
    EventParser parser =
        new EventParser(
            new EventParser.Listener() {
              @Override
              public void event(String id, String name, String data) {
                heard.add(id + " " + name + " " + data);
              }

              @Override
              public void refused(int status, long retryAfterMillis) {
                heard.add("refused " + status + " for " + retryAfterMillis);
              }

              @Override
              public void ended() {
                heard.add("ended");
              }
            });
    List.of(pieces).forEach(parser::read);
    return heard;
  }
}

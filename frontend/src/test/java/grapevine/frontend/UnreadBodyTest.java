package grapevine.frontend;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.frontend.fake.RunningFrontEnd;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import okio.BufferedSource;
import okio.Okio;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** After an answer, the connection either serves the next request, or the answer has said no. */
@NullMarked
class UnreadBodyTest {
  private static final String CLOSE = "Connection: close";
  private static final String UPLOAD = "POST /v1/restaurants/oak/photos";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private Socket socket;
  private BufferedSource answers;

  @BeforeEach
  void connect() throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), frontEnd.port());
    socket.setSoTimeout(10_000);
    answers = Okio.buffer(Okio.source(socket));
  }

  @AfterEach
  void disconnect() throws IOException {
    socket.close();
  }

  @ParameterizedTest
  @CsvSource({
    "POST /v1/quotes, Content-Length: 100000000, 413",
    "POST /v1/nothing, Content-Length: 100000000, 404",
    "POST /v1/nothing, Transfer-Encoding: chunked, 404",
    "'POST /v1/quotes', 'Content-Length: 5000000\r\nExpect: 100-continue', 413",
    "GET /healthz, Transfer-Encoding: chunked, 200",
    UPLOAD + ", Content-Length: 100000000, 401",
    UPLOAD + ", Transfer-Encoding: chunked, 401"
  })
  void every_answer_that_leaves_a_body_unread_says_that_the_connection_closes(
      String request, String header, String status) throws IOException {
    send(head(request, header));

    assertThat(nextAnswer()).contains(status, CLOSE);
    assertThat(answers.exhausted()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "POST /v1/quotes, 100000, 413",
    "POST /v1/quotes, 5000000, 413",
    "PUT /v1/quotes, 5000000, 405",
    UPLOAD + ", 5000000, 401"
  })
  void the_next_request_is_answered_after_a_refused_body_of_some_megabytes(
      String request, int bytes, String status) throws IOException {
    send(head(request, "Content-Length: " + bytes) + " ".repeat(bytes));
    assertThat(nextAnswer()).contains(status).doesNotContain(CLOSE);

    send(head("GET /healthz", "Accept: */*"));
    assertThat(nextAnswer()).contains("200");
  }

  /** Its session is not valid, so that an upload is refused at once. */
  private static String head(String request, String header) {
    return request + " HTTP/1.1\r\nHost: x\r\nAuthorization: none\r\n" + header + "\r\n\r\n";
  }

  private void send(String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(US_ASCII));
  }

  /** Returns its status and its headers. */
  private List<String> nextAnswer() throws IOException {
    List<String> lines = new ArrayList<>(List.of(answers.readUtf8LineStrict().split(" ", -1)[1]));
    long bodyBytes = 0;
    for (String line = answers.readUtf8LineStrict();
        !line.isEmpty();
        line = answers.readUtf8LineStrict()) {
      lines.add(line);
      if (line.startsWith("Content-Length: ")) {
        bodyBytes = Long.parseLong(line.substring("Content-Length: ".length()));
      }
    }
    answers.skip(bodyBytes);
    return lines;
  }
}

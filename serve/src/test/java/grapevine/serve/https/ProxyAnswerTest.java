package grapevine.serve.https;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A proxy in front of the shop raises no alarm, but a registrar's parking page does. */
@NullMarked
class ProxyAnswerTest {
  @ParameterizedTest
  @CsvSource({
    "200, Grapevine-Release, true",
    "403, Server, true",
    "200, Server, false",
    "404, Server, false"
  })
  void the_shops_own_page_and_a_refusal_of_programs_count_as_a_proxy(
      int status, String header, boolean isProxy) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.getResponseHeaders().add(header, "any");
          exchange.sendResponseHeaders(status, -1);
          exchange.close();
        });
    server.start();
    try {
      assertThat(NameCheck.isBehindProxy("http://127.0.0.1:" + server.getAddress().getPort()))
          .isEqualTo(isProxy);
    } finally {
      server.stop(0);
    }
  }
}

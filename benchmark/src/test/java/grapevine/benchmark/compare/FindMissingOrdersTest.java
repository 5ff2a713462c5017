package grapevine.benchmark.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.undertow.Undertow;
import io.undertow.server.HttpServerExchange;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@NullMarked
class FindMissingOrdersTest {
  private final Undertow server =
      Undertow.builder().addHttpListener(0, "127.0.0.1", FindMissingOrdersTest::answer).build();

  @BeforeEach
  void start() {
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop();
  }

  @Test
  void an_order_is_missing_if_the_system_does_not_show_it_to_its_customer() throws Exception {
    assertThat(missing("ann token kept lost", "bob token anns")).containsExactly("lost", "anns");
  }

  @Test
  void of_two_orders_with_one_id_one_is_missing() throws Exception {
    assertThat(missing("ann token kept", "ann token kept")).containsExactly("kept");
  }

  @Test
  void a_failed_read_is_neither_a_found_nor_a_missing_order() {
    assertThatIOException()
        .isThrownBy(() -> missing("ann token broken"))
        .withMessageContaining("500");
  }

  private List<String> missing(String... customers) throws Exception {
    int port = ((InetSocketAddress) server.getListenerInfo().get(0).getAddress()).getPort();
    return FindMissingOrdersMain.missing(
        URI.create("http://127.0.0.1:" + port), Stream.of(customers).map(Customer::parse).toList());
  }

  private static void answer(HttpServerExchange exchange) {
    String id = exchange.getRequestPath().substring("/v1/orders/".length());
    boolean isAnn = "ann".equals(exchange.getRequestHeaders().getFirst("Grapevine-Guest"));
    exchange.setStatusCode(id.equals("broken") ? 500 : isAnn && !id.equals("lost") ? 200 : 404);
    exchange.getResponseSender().send("{\"id\":\"" + id + "\"}");
  }
}

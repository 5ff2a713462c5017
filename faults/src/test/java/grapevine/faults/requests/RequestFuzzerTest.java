package grapevine.faults.requests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import grapevine.common.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The traffic finds what a front end must never do. */
class RequestFuzzerTest {
  private static final String CONTRACT =
      """
      {"paths":{"/v1/orders/{orderId}":{"parameters":[{"$ref":"#/components/parameters/Limit"}],
        "put":{"requestBody":{"content":{"application/json":{"schema":{"type":"object",
          "required":["quantity"],"properties":{"quantity":{"type":"integer","minimum":1,"maximum":9}}}}}},
          "responses":{"200":{},"503":{},"default":{}}}}},
       "components":{"parameters":{"Limit":{"name":"limit","in":"query","schema":{"type":"integer"}}}}}""";

  private HttpServer server;
  private volatile int statusOfWrong = 400;
  private volatile boolean isSilent;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private void answer(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    boolean isRight = body.matches("\\{\"quantity\":[1-9]}");
    if (!isRight && isSilent) {
      exchange.close();
      return;
    }
    exchange.sendResponseHeaders(isRight ? 200 : statusOfWrong, -1);
    exchange.close();
  }

  private FuzzReport send(long requests) throws Exception {
    JsonNode contract = Json.mapper().readTree(CONTRACT);
    String url = "http://127.0.0.1:" + server.getAddress().getPort();
    return new RequestFuzzer(List.of(url), contract, List.of(Caller.guest())).send(requests, 1, 2);
  }

  @Test
  void refusals_and_named_errors_are_right() throws Exception {
    assertThat(send(200).lines()).last().asString().contains("200 requests answered");
    statusOfWrong = 503;
    assertThat(send(200).isGood()).isTrue();
  }

  @Test
  void an_error_that_the_contract_does_not_name_is_found() throws Exception {
    statusOfWrong = 500;
    FuzzReport report = send(200);
    assertThat(report.isGood()).isFalse();
    assertThat(report.lines().get(0)).startsWith("status 500").contains("PUT /v1/orders/");
  }

  @Test
  void a_connection_that_is_closed_without_an_answer_is_found() throws Exception {
    isSilent = true;
    assertThat(send(200).isGood()).isFalse();
  }
}

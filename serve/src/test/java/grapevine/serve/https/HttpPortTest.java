package grapevine.serve.https;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import grapevine.common.machine.MachineSettings;
import grapevine.common.port.HeldPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Port 80, and what {@link NameCheck} makes of its answers. */
@NullMarked
class HttpPortTest {
  private static final String HERE = "127.0.0.1";

  private final HttpPort port =
      new HttpPort(new MachineSettings(2, "order.example.test", Map.of()), "shop", "THUMB");
  private int number;

  @BeforeEach
  void listen() throws IOException {
    number = port.start(0);
  }

  @AfterEach
  void stop() {
    port.close();
  }

  @Test
  void it_answers_a_challenge_that_another_machine_has_asked_for() throws IOException {
    assertThat(get("order.example.test", "/.well-known/acme-challenge/a-B_9"))
        .contains("200 OK", "text/plain")
        .endsWith("\r\n\r\na-B_9.THUMB");
    assertThat(get("order.example.test", "/.well-known/acme-challenge/a.html")).contains(" 307 ");
  }

  @Test
  void it_redirects_only_to_the_names_of_the_shop() throws IOException {
    assertThat(get("M2.order.example.test", "/r/vine?a=b"))
        .contains("Location: https://m2.order.example.test/r/vine?a=b\r\n");
    assertThat(get("elsewhere.test", "/kitchen"))
        .contains("Location: https://order.example.test/kitchen\r\n");
  }

  @Test
  void the_shared_name_may_lead_to_any_machine_but_an_own_name_may_not() {
    assertThat(NameCheck.of(HERE, number, "shop", "")).isEqualTo(new NameCheck(true, false, ""));
    assertThat(NameCheck.of(HERE, number, "shop", "m2").isReachable()).isTrue();
    NameCheck check = NameCheck.of(HERE, number, "shop", "m3");
    assertThat(check.isReachable()).isFalse();
    assertThat(check.advice()).contains("another machine of this shop", "Change its DNS record");
  }

  @Test
  void the_check_says_who_answers_instead() throws IOException {
    assertThat(NameCheck.of(HERE, number, "other", "").leadsToOtherShop()).isTrue();
    try (HeldPort closed = new HeldPort()) {
      assertThat(NameCheck.of(HERE, closed.number(), "shop", "").advice())
          .contains("127.0.0.1, where nothing answers");
    }
    HttpServer other =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    other.start();
    try {
      assertThat(NameCheck.of(HERE, other.getAddress().getPort(), "shop", "").advice())
          .contains("another web server answers");
    } finally {
      other.stop(0);
    }
  }

  @Test
  void another_server_at_an_aaaa_record_is_named_and_costs_no_order() throws IOException {
    NameCheck check = withAaaaRecord(Optional.of(""));
    assertThat(check.isReachable()).isFalse();
    assertThat(check.advice())
        .contains("(an AAAA record), where another web server answers", "Delete the AAAA record");
  }

  @Test
  void a_machine_without_ipv6_does_not_take_an_aaaa_record_for_a_dead_machine() throws IOException {
    NameCheck check = withAaaaRecord(Optional.empty());
    assertThat(check.isReachable()).isTrue();
    assertThat(check.advice())
        .contains("cannot check without IPv6", "Delete the AAAA record")
        .doesNotContain("Start the machine");
  }

  /** The answers are given, so nobody is called. */
  private static NameCheck withAaaaRecord(Optional<String> answer) throws IOException {
    InetAddress here = InetAddress.getLoopbackAddress();
    Map<InetAddress, Optional<String>> answers =
        Map.of(here, Optional.of("shop/m1"), InetAddress.getByName("2001:db8::1"), answer);
    return NameCheck.of("order.example.test", 80, "shop/", answers, List.of(here));
  }

  private String get(String host, String path) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), number)) {
      String request =
          "GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}

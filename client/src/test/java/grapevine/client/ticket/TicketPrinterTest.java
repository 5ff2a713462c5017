package grapevine.client.ticket;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import grapevine.common.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TicketPrinterTest {
  private static final Duration SOON = Duration.ofMillis(10);
  private static final Duration NEVER = Duration.ofHours(1);
  private static final int ACCEPT_MILLIS_MAX = 30_000;

  private final List<String> news = new CopyOnWriteArrayList<>();
  private final Semaphore told = new Semaphore(0);
  private final Semaphore done = new Semaphore(0);
  private final List<String> printed = new CopyOnWriteArrayList<>();

  private interface Obstacle {
    void meet() throws IOException;
  }

  @Test
  void a_file_gets_one_ticket_after_the_other(@TempDir Path folder) {
    Path file = folder.resolve("at 19:00");
    try (TicketPrinter printer = new TicketPrinter(PrinterPort.of(file.toString()), this::tell)) {
      print(printer, "KD 471", "KD 472");
    }
    assertThat(file).hasContent("KD 471KD 472");
    assertThat(news).isEmpty();
  }

  @Test
  void a_network_printer_gets_each_ticket_on_a_connection_of_its_own() throws IOException {
    try (ServerSocket server = listen();
        TicketPrinter printer = printerAt(server)) {
      print(printer, "KD 471", "KD 472");
      assertThat(List.of(take(server, false), take(server, false)))
          .containsExactly("KD 471", "KD 472");
    }
    assertThat(news).isEmpty();
  }

  @Test
  void a_ticket_that_the_printer_breaks_off_is_sent_again_but_not_for_ever() throws IOException {
    try (ServerSocket server = listen();
        TicketPrinter printer = printerAt(server)) {
      print(printer, "KD 471", "KD 472", "KD 473");
      for (boolean resets : new boolean[] {true, false, true, true, true, false}) {
        printed.add(take(server, resets));
      }
    }
    assertThat(printed)
        .map(ticket -> ticket.replaceFirst("(?s).*MAY BE A COPY\n", "copy of "))
        .containsExactly(
            "KD 471", "copy of KD 471", "KD 472", "copy of KD 472", "copy of KD 472", "KD 473");
    assertThat(news)
        .last()
        .asString()
        .startsWith("KD 472 may not have been printed")
        .endsWith("type print KD 472.");
  }

  @Test
  void tickets_wait_for_a_printer_that_is_away_and_the_cook_is_told() throws InterruptedException {
    AtomicBoolean isOn = new AtomicBoolean();
    PrinterPort port =
        port(
            () -> {
              if (!isOn.get()) {
                throw new IOException("Connection refused");
              }
            });
    try (TicketPrinter printer = new TicketPrinter(port, this::tell, SOON, NEVER)) {
      print(printer, "KD 471");
      await(told, 1);
      print(printer, "KD 472");
      isOn.set(true);
      await(done, 2);
    }
    assertThat(printed).containsExactly("KD 471", "KD 472");
    assertThat(news)
        .containsExactly(
            "NOT PRINTED yet: KD 471. Check the printer (Connection refused). Tickets are queued until the printer is back.",
            "KD 472 is NOT PRINTED yet: it is queued for the printer.",
            "Printing again. The queued tickets are coming out now.");
  }

  @Test
  void a_printer_that_takes_nothing_is_reported_and_so_is_what_waits_at_the_end()
      throws InterruptedException {
    Semaphore paper = new Semaphore(0);
    try (TicketPrinter printer =
        new TicketPrinter(port(paper::acquireUninterruptibly), this::tell, SOON, SOON)) {
      print(printer, "KD 471", "KD 472");
      await(told, 1);
    }
    assertThat(news).first().asString().contains("KD 471", "it is not accepting data");
    assertThat(news).last().asString().startsWith("NOT PRINTED: KD 471, KD 472.");
    paper.release();
  }

  /** These only read the text, and connect to nothing. */
  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1:9100", "localhost:9101", "[::1]:9100"})
  void an_address_is_a_printer_on_the_network(String address) {
    assertThat(PrinterPort.of(address).name()).isEqualTo("the printer at " + address);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "127.0.0.1",
        "127.0.0.1:",
        ":9100",
        "localhost:91000",
        "localhost:0",
        "::1",
        "tcp://localhost:9100",
        "/dev/no-such-printer"
      })
  void a_mistyped_printer_does_not_become_a_file(String typed) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> PrinterPort.of(typed))
        .withMessageContaining(":9100");
  }

  private void tell(String line) {
    news.add(line);
    told.release();
  }

  private static void await(Semaphore events, int count) throws InterruptedException {
    assertThat(events.tryAcquire(count, ACCEPT_MILLIS_MAX, TimeUnit.MILLISECONDS)).isTrue();
  }

  private static void print(TicketPrinter printer, String... names) {
    for (String name : names) {
      printer.print(name, name, name.getBytes(US_ASCII));
    }
  }

  private static ServerSocket listen() throws IOException {
    ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    server.setSoTimeout(ACCEPT_MILLIS_MAX);
    return server;
  }

  private TicketPrinter printerAt(ServerSocket server) {
    PrinterPort port =
        new PrinterPort.Network(new HostPort("127.0.0.1", server.getLocalPort()), NEVER);
    return new TicketPrinter(port, this::tell, SOON, NEVER);
  }

  private static String take(ServerSocket server, boolean resets) throws IOException {
    try (Socket socket = server.accept()) {
      socket.setSoLinger(resets, 0);
      return new String(socket.getInputStream().readAllBytes(), US_ASCII);
    }
  }

  private PrinterPort port(Obstacle obstacle) {
    return new PrinterPort() {
      @Override
      public void send(byte[] ticket) throws IOException {
        obstacle.meet();
        printed.add(new String(ticket, US_ASCII));
        done.release();
      }

      @Override
      public String name() {
        return "the printer";
      }
    };
  }
}

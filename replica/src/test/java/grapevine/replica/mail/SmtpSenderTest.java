package grapevine.replica.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import grapevine.common.port.HeldPort;
import grapevine.common.region.PhraseParser;
import grapevine.ordering.mail.Mail;
import grapevine.ordering.mail.MailSender.Outcome;
import grapevine.ordering.mail.MailSender.Status;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

@Timeout(120)
class SmtpSenderTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final String PASSWORD = "#se cret\"";
  private static final Mail MAIL =
      new Mail(
          "m1",
          0,
          "orders@shop.example",
          "Caf\u00e9 \"A\"\r\nBcc: bob@example.org",
          "ann@example.org",
          "oak@example.net",
          "Versp\u00e4tet\r\nX-Bad: 1",
          "\u00a35\n.\nRCPT TO:<bob@example.org>\n",
          "https://shop.example/mail#/stop/s",
          "nl");

  private GreenMail server;

  @AfterEach
  void stop() {
    if (server != null) {
      server.stop();
    }
  }

  @Test
  void a_mail_arrives_after_a_login_and_its_text_stays_text() throws Exception {
    int port = start("smtp");

    assertThat(send("smtp+plain", port, PASSWORD)).isEqualTo(Outcome.TAKEN);

    assertThat(server.getReceivedMessages()).hasSize(1);
    MimeMessage got = server.getReceivedMessages()[0];
    assertThat(((InternetAddress) got.getFrom()[0]).getPersonal())
        .isEqualTo("Caf\u00e9 \"A\" Bcc: bob@example.org");
    assertThat(got.getSubject()).isEqualTo("Versp\u00e4tet X-Bad: 1");
    assertThat(got.getContentLanguage()).containsExactly("nl");
    assertThat(got.getHeader("Reply-To")).containsExactly("oak@example.net");
    assertThat(got.getMessageID()).isEqualTo("<m1@shop.example>");
    assertThat(got.getHeader("List-Unsubscribe")).containsExactly("<" + MAIL.stopUrl() + ">");
    assertThat(((String) got.getContent()).lines())
        .containsExactlyElementsOf(MAIL.text().lines().toList());
  }

  @Test
  void a_wrong_password_is_named_and_not_quoted() {
    Outcome outcome = send("smtp+plain", start("smtp"), "wrong horse");

    assertThat(outcome.ending()).isEqualTo(Status.REFUSED);
    assertThat(outcome.note()).contains("refused the login", "535").doesNotContain("horse");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "#se\u00a0cret\"",
        "#se\u202fcret\"\u00a0",
        "\u200b#se\u2009cr\u00adet\"\n",
        "#se\tcret\""
      })
  void a_password_that_was_copied_from_a_web_page_is_sent_with_plain_spaces(String copied) {
    assertThat(send("smtp+plain", start("smtp"), copied)).isEqualTo(Outcome.TAKEN);
  }

  @Test
  void a_port_that_drops_or_refuses_connections_is_blamed_on_the_hosting_company()
      throws IOException {
    List<Socket> queued = new ArrayList<>();
    try (ServerSocket deaf = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        HeldPort closed = new HeldPort()) {
      // Once its queue is full, the kernel drops further attempts, as a firewall does.
      assertThatIOException()
          .isThrownBy(
              () -> {
                while (true) {
                  queued.add(new Socket());
                  queued.get(queued.size() - 1).connect(deaf.getLocalSocketAddress(), 200);
                }
              });
      for (int port : List.of(deaf.getLocalPort(), closed.number())) {
        SmtpServerSettings blocked = SmtpServerSettings.at("smtp://127.0.0.1:" + port, null, null);
        Outcome outcome = new SmtpSender(blocked, Duration.ofMillis(300)).send(MAIL);

        assertThat(outcome.ending()).isEqualTo(Status.NOT_NOW);
        assertThat(outcome.note()).contains("hosting companies block", "587 or 2525");
      }
    } finally {
      for (Socket socket : queued) {
        socket.close();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "535 5.7.139 Authentication unsuccessful; basic authentication is disabled, Microsoft",
    "550 5.7.30 Basic authentication is not supported for Client Submission, Microsoft",
    "534 5.7.9 Application-specific password required, app password",
    "535 5.7.8 Username and Password not accepted. - gsmtp, app password"
  })
  void a_provider_that_takes_no_ordinary_password_is_explained(String answer, String advice)
      throws Exception {
    Outcome outcome = answeredWith("MAIL", answer, PATIENCE);

    assertThat(outcome.ending()).isEqualTo(Status.REFUSED);
    assertThat(outcome.note()).contains(answer, advice);
    assertThat(PhraseParser.parse(outcome.note()).key()).isEqualTo(outcome.phrase().key());
  }

  @Test
  void a_server_without_starttls_gets_nothing() {
    assertThat(send("smtp", start("smtp"), PASSWORD).note())
        .contains("does not offer STARTTLS", "usually 587");
    assertThat(server.getReceivedMessages()).isEmpty();
  }

  @Test
  void a_server_whose_certificate_nobody_vouches_for_gets_nothing() {
    assertThat(send("smtps", start("smtps"), PASSWORD).note()).contains("certif");
    assertThat(server.getReceivedMessages()).isEmpty();
  }

  @Test
  void a_4xx_is_for_now_and_a_5xx_for_good_and_no_note_holds_the_address() throws Exception {
    Outcome later = answeredWith("RCPT", "451 4.7.1 <ann@example.org>: greylisted", PATIENCE);
    Outcome never = answeredWith("RCPT", "550 5.1.1 Ann is unknown here", PATIENCE);

    assertThat(later.ending()).isEqualTo(Status.NOT_NOW);
    assertThat(later.note()).endsWith("451 4.7.1 (address) greylisted");
    assertThat(never.ending()).isEqualTo(Status.NO_MAILBOX);
    assertThat(never.note()).endsWith("550 5.1.1 (address) is unknown here");
    assertThat(answeredWith("MAIL", "553 not your address", PATIENCE).ending())
        .isEqualTo(Status.REFUSED);
  }

  @ParameterizedTest
  @CsvSource({
    "554 5.7.1 <ann@example.org>: Relay access denied, REFUSED",
    "550 relay not permitted, REFUSED",
    "530 5.7.0 Authentication required, REFUSED",
    "550 SMTP AUTH is required for message submission on port 587, REFUSED",
    "553 sorry; that domain is not in my list of allowed rcpthosts (#5.7.1), REFUSED",
    "550 5.1.0 <orders@shop.example>: Sender address rejected: User unknown, REFUSED",
    "552 5.2.2 Mailbox full, REFUSED",
    "550 5.1.1 <ann@example.org>: User unknown in relay recipient table, NO_MAILBOX",
    "550 5.1.10 RESOLVER.ADR.RecipientNotFound, NO_MAILBOX",
    "550 No such user <author@example.org>, NO_MAILBOX",
    "501 5.1.3 Bad recipient address syntax, NO_MAILBOX"
  })
  void a_refusal_of_the_recipient_blames_the_address_only_if_the_server_does(
      String answer, Status expected) throws Exception {
    assertThat(answeredWith("RCPT", answer, PATIENCE).ending()).isEqualTo(expected);
  }

  @Test
  void a_try_ends_although_the_server_never_finishes_its_answer() throws Exception {
    Outcome outcome = answeredWith("RCPT", "250-one moment", Duration.ofSeconds(2));

    assertThat(outcome.ending()).isEqualTo(Status.NOT_NOW);
    assertThat(outcome.note()).endsWith("did not answer in time.");
  }

  @Test
  void the_options_take_the_password_as_it_is_and_never_show_it(@TempDir Path folder)
      throws IOException {
    Path file = Files.writeString(folder.resolve("password"), "\ufeff" + PASSWORD + "\r\n");

    SmtpServerSettings named =
        options(
            "--mail-server=SMTPS://mail.example/",
            "--mail-user=shop",
            "--mail-password-file=" + file);

    assertThat(named.password()).isEqualTo(PASSWORD);
    assertThat(named).hasToString("smtps://mail.example:465");
    assertThat(options("--mail-server=smtp://mail.example")).hasToString("smtp://mail.example:587");
    assertThatThrownBy(() -> options("--mail-server=smtp+plain://127.0.0.1.example"))
        .hasMessageContaining("only for a server on this machine");
    assertThatThrownBy(() -> options("--mail-server=mail.example:587"))
        .hasMessageContaining("smtp://HOST");
    assertThatThrownBy(() -> options("--mail-server=smtp://shop:horse@mail.example"))
        .hasMessageContaining("takes no login")
        .hasMessageNotContaining("horse");
    assertThatThrownBy(
            () ->
                options(
                    "--mail-server=smtp://mail.example",
                    "--mail-user=shop",
                    "--mail-password-file=horse"))
        .hasMessageContaining("no such file")
        .hasMessageNotContaining("horse");
  }

  private static SmtpServerSettings options(String... words) {
    return CommandLine.populateCommand(new MailOptions(), words).server().orElseThrow();
  }

  private int start(String protocol) {
    ServerSetup setup = new ServerSetup(0, "127.0.0.1", protocol);
    setup.setServerStartupTimeout(PATIENCE.toMillis());
    server = new GreenMail(setup);
    server.start();
    server.setUser("orders@shop.example", "shop", PASSWORD);
    return (protocol.equals("smtp") ? server.getSmtp() : server.getSmtps()).getPort();
  }

  private static Outcome send(String scheme, int port, String password) {
    return new SmtpSender(
            SmtpServerSettings.at(scheme + "://127.0.0.1:" + port, "shop", password), PATIENCE)
        .send(MAIL);
  }

  /** Sends to a server that agrees to all commands but one. */
  private static Outcome answeredWith(String command, String answer, Duration patience)
      throws Exception {
    try (ServerSocket listening = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      new Thread(() -> serve(listening, command, answer)).start();
      SmtpServerSettings stub =
          SmtpServerSettings.at("smtp+plain://127.0.0.1:" + listening.getLocalPort(), null, null);
      return new SmtpSender(stub, patience).send(MAIL);
    }
  }

  private static void serve(ServerSocket listening, String command, String answer) {
    try (Socket socket = listening.accept();
        BufferedReader in =
            new BufferedReader(
                new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))) {
      for (String line = ""; line != null; line = in.readLine()) {
        String reply =
            line.isEmpty() ? "220 ready" : line.startsWith(command) ? answer : "250 fine";
        socket.getOutputStream().write((reply + "\r\n").getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      // The sender has hung up.
    }
  }
}

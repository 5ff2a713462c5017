package grapevine.client;

import static grapevine.client.ClientFixture.problem;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.zxing.common.BitMatrix;
import com.google.zxing.qrcode.decoder.Decoder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import mockwebserver3.MockResponse;
import mockwebserver3.RecordedRequest;
import mockwebserver3.SocketEffect;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When the terminal asks for a password or a code, and what it does without anybody to ask. */
@NullMarked
class PasswordAndCodeTest extends ClientTestBase {
  private static final String NEW_SESSION =
      "{\"session\":\"new\",\"account\":{\"name\":\"Ann\",\"role\":\"OPERATOR\"}}";
  private static final String URI = "otpauth://totp/Shop:Ann?secret=JBSWY3DPEHPK3PXP&issuer=Shop";
  private static final String SECRET = "{\"secret\":\"JBSWY3DPEHPK3PXP\",\"uri\":\"" + URI + "\"}";

  @BeforeEach
  void logIn() throws IOException {
    Files.createDirectories(Objects.requireNonNull(client.session.getParent()));
    Files.writeString(client.session, "{\"version\":1,\"guest\":\"guest-1\"}");
    client.respond("{\"session\":\"old\"}");
    assertThat(client.run(ClientFixture.url(client.first), "pass word\n", "login", "Ann", "--json"))
        .isZero();
  }

  @Test
  void a_refused_request_is_repeated_with_its_key_after_the_password_and_the_code()
      throws Exception {
    client.typed = new TypedAnswers("pass word", "111111", "222 222");
    refuse("PASSWORD_REQUIRED", "CODE_REQUIRED", "CODE_WRONG");
    client.respond(NEW_SESSION, "{\"name\":\"Bob\"}");

    assertThat(client.runFirst("account", "delete", "Bob", "--key", "k1")).isZero();

    List<RecordedRequest> sent = sent();
    assertThat(sent)
        .extracting(PasswordAndCodeTest::summary)
        .containsExactly(
            "old DELETE /v1/accounts/Bob ",
            "old PUT /v1/sessions {'password':'pass word'}",
            "old PUT /v1/sessions {'password':'pass word','code':'111111'}",
            "old PUT /v1/sessions {'password':'pass word','code':'222 222'}",
            "new DELETE /v1/accounts/Bob ");
    assertThat(sent.get(4).getHeaders().get("Idempotency-Key")).isEqualTo("k1");
    assertThat(client.typed.secretQuestions).hasSize(3);
  }

  @Test
  void a_download_asks_for_the_password_too_but_only_once() throws Exception {
    client.typed = new TypedAnswers("pass word", "pass word");
    refuse("PASSWORD_REQUIRED");
    client.respond(NEW_SESSION);
    refuse("PASSWORD_REQUIRED");

    assertThat(client.runFirst("account", "export")).isEqualTo(4);

    assertThat(sent()).hasSize(3);
  }

  @Test
  void a_script_is_told_to_log_in_again_and_its_input_is_not_taken_for_a_password()
      throws Exception {
    refuse("PASSWORD_REQUIRED");

    int exitCode =
        client.run(
            ClientFixture.url(client.first), "next line\n", "account", "delete", "Bob", "--json");

    assertThat(exitCode).isEqualTo(4);
    assertThat(client.out).contains("\"code\":\"PASSWORD_REQUIRED\"");
    assertThat(client.errText).contains("grapevine login NAME", "--code CODE", "--cluster-key");
    assertThat(sent()).hasSize(1);
  }

  @Test
  void a_script_gives_its_code_as_an_option() throws Exception {
    String url = ClientFixture.url(client.first);
    refuse("CODE_REQUIRED");
    assertThat(client.run(url, "pass word\n", "login", "Ann")).isEqualTo(4);
    assertThat(client.errText).contains("Add --code CODE");

    client.respond(NEW_SESSION);
    assertThat(client.run(url, "pass word\n", "login", "Ann", "--code", "123456", "--json"))
        .isZero();
    assertThat(summary(sent().get(1))).endsWith("'password':'pass word','code':'123456'}");
  }

  @Test
  void a_person_is_asked_for_a_code_three_times_at_most() {
    client.typed = new TypedAnswers("pass word", "1", "2", "3", "4");
    refuse("CODE_REQUIRED", "CODE_WRONG", "CODE_WRONG", "CODE_WRONG");

    assertThat(client.runFirst("login", "Ann")).isEqualTo(4);

    assertThat(client.typed.secretQuestions).hasSize(4);
    assertThat(client.err).contains("CODE_WRONG");
  }

  @Test
  void a_new_password_whose_answers_were_lost_is_finished_by_its_key() throws Exception {
    Path next = Files.writeString(folder.resolve("new"), "other words\n");
    String[] change = {
      "account", "password", "--new-password-file", next.toString(), "--key", "k1"
    };
    String url = ClientFixture.url(client.first);
    for (int round = 0; round < 2; round++) {
      client.first.enqueue(
          new MockResponse.Builder().onResponseStart(new SocketEffect.CloseSocket()).build());
    }
    assertThat(client.run(url, "pass word\n", change)).isEqualTo(7);

    client.respond(
        """
        {"session":"new","toCheck":[{"kind":"EMAIL_ADDRESS","id":"a-1","name":"thief@example.test"},
         {"kind":"TABLET","id":"t-1","name":"Bar","restaurantId":"vine"}]}""");
    assertThat(client.run(url, "pass word\n", change)).isZero();

    assertThat(client.out)
        .contains("email address: thief@example.test", "tablet: Bar at vine", "keep-email");
    assertThat(sent())
        .extracting(PasswordAndCodeTest::summary)
        .containsOnly("old PUT /v1/password {'oldPassword':'pass word','password':'other words'}");
    assertThat(Files.readString(client.session)).contains("\"new\"").doesNotContain("\"old\"");
  }

  @Test
  void turning_the_second_factor_on_shows_a_readable_qr_code_and_survives_a_typing_error()
      throws Exception {
    client.colour = true;
    client.typed = new TypedAnswers("111111", "222222");
    client.respond(SECRET);
    refuse("CODE_WRONG");
    client.respond("{\"session\":\"new\",\"recoveryCodes\":[\"abcd-efgh\"]}");

    assertThat(client.runFirst("second-factor", "on")).isZero();

    assertThat(client.err).contains("Secret: JBSWY3DPEHPK3PXP", URI);
    assertThat(scanned(client.err)).isEqualTo(URI);
    assertThat(client.out).contains("abcd-efgh");
    assertThat(summary(sent().get(2)))
        .isEqualTo("old PUT /v1/second-factor {'secret':'JBSWY3DPEHPK3PXP','code':'222222'}");
  }

  @Test
  void the_email_address_is_kept_by_naming_it() throws Exception {
    client.respond("{}");
    assertThat(client.runFirst("account", "keep-email", "ann@example.test")).isZero();
    assertThat(summary(sent().get(0)))
        .isEqualTo("old POST /v1/email/kept {'email':'ann@example.test'}");
  }

  @Test
  void wrong_arguments_for_the_second_factor_are_reported_before_anything_is_sent()
      throws Exception {
    assertThat(client.runFirst("second-factor", "on")).as("no terminal").isEqualTo(2);
    assertThat(client.runFirst("second-factor", "on", "--code", "123456")).isEqualTo(2);
    assertThat(client.runFirst("second-factor", "require", "vine", "--of", "cooks")).isEqualTo(2);
    assertThat(sent()).isEmpty();
  }

  private void refuse(String... codes) {
    for (String code : codes) {
      client.first.enqueue(problem(403, code));
    }
  }

  /** The requests after the first login. */
  private List<RecordedRequest> sent() throws InterruptedException {
    List<RecordedRequest> all = new ArrayList<>();
    while (all.size() < client.first.getRequestCount()) {
      all.add(client.first.takeRequest());
    }
    return all.subList(1, all.size());
  }

  private static String summary(RecordedRequest request) {
    return String.join(
        " ",
        String.valueOf(request.getHeaders().get("Authorization")).replace("Bearer ", ""),
        request.getMethod(),
        request.getTarget(),
        request.getBody() == null ? "" : request.getBody().utf8().replace('"', '\''));
  }

  private static String scanned(String output) throws Exception {
    List<String> rows =
        output
            .lines()
            .filter(line -> line.contains("[30;107m"))
            .map(line -> line.replaceAll("\u001b\\[[0-9;]*m", ""))
            .toList();
    int border = 4;
    BitMatrix modules = new BitMatrix(rows.get(0).length() - 2 * border);
    for (int y = 0; y < modules.getHeight(); y++) {
      for (int x = 0; x < modules.getWidth(); x++) {
        if ((y % 2 == 0 ? "▀█" : "▄█").indexOf(rows.get((y + border) / 2).charAt(x + border))
            >= 0) {
          modules.set(x, y);
        }
      }
    }
    return new Decoder().decode(modules).getText();
  }
}

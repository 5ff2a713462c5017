package grapevine.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The owner has lost the phone and the recovery codes, but has the machine's shell. */
@NullMarked
@Tag("slow")
class ResetSecondFactorTest {
  private static final String NAME = "Zoë King";

  @Test
  void the_shell_lets_the_only_operator_back_in(@TempDir Path folder) throws Exception {
    try (BackedUpShop shop = new BackedUpShop(folder)) {
      shop.open();
      Caller.withClusterKey(shop).createAccount(NAME, "OPERATOR");
      enrol(Caller.loggedIn(shop, NAME, Caller.PASSWORD));
      assertThat(logIn(shop)).contains("CODE_REQUIRED");

      assertThat(shop.run(1, "--data shop --reset-second-factor Nobody"))
          .contains("The second factor is not reset", "Without a name");
      assertThat(shop.run(0, "--data shop --reset-second-factor"))
          .contains("has no second factor now");

      assertThat(logIn(shop)).contains("\"session\"");
    }
  }

  private static void enrol(Caller person) throws Exception {
    String secret = person.done("POST /v1/second-factor/secrets", "{}").path("secret").asText();
    Process app = new ProcessBuilder("oathtool", "--totp", "--base32", secret).start();
    String code = new String(app.getInputStream().readAllBytes(), UTF_8).strip();
    person.done("PUT /v1/second-factor", "{'secret':'%s','code':'%s'}", secret, code);
  }

  private static String logIn(BackedUpShop shop) throws Exception {
    return Caller.stranger(shop)
        .send("POST /v1/sessions", "{'name':'%s','password':'%s'}", NAME, Caller.PASSWORD)
        .body();
  }
}

package grapevine.serve;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.frontend.secondfactor.AppSecret;
import grapevine.serve.Commands.Running;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
@Tag("slow")
class SecondFactorProcessTest {
  private static final String LOGIN = "{'name':'Boss','password':'%s','code':'%s'}";

  @Test
  void an_operator_is_named_until_enrolled_and_a_used_code_outlasts_a_crash(@TempDir Path folder)
      throws Exception {
    try (BackedUpShop shop = new BackedUpShop(folder)) {
      Running running = shop.open();
      Caller key = Caller.withClusterKey(shop);
      key.createAccount("Boss", "OPERATOR");
      assertThat(problems(key))
          .singleElement()
          .satisfies(it -> assertThat(it.path("severity").asText()).isEqualTo("WARNING"))
          .satisfies(it -> assertThat(it.path("message").asText()).contains("Boss"));

      AppSecret secret = AppSecret.random();
      long step = AppSecret.stepAt(System.currentTimeMillis());
      String recoveryCode =
          Caller.loggedIn(shop, "Boss", Caller.PASSWORD)
              .done(
                  "PUT /v1/second-factor",
                  "{'secret':'%s','code':'%s'}",
                  secret.base32(),
                  secret.codeAt(step))
              .at("/recoveryCodes/0")
              .asText();
      Caller stranger = Caller.stranger(shop);
      stranger.done("POST /v1/sessions", LOGIN, Caller.PASSWORD, secret.codeAt(step + 1));
      stranger.done("POST /v1/sessions", LOGIN, Caller.PASSWORD, recoveryCode);
      assertThat(problems(key)).isEmpty();

      running.kill();
      shop.start("shop");
      for (String code : List.of(secret.codeAt(step + 1), recoveryCode)) {
        assertThat(stranger.send("POST /v1/sessions", LOGIN, Caller.PASSWORD, code).body())
            .contains("already used");
      }
    }
  }

  private static List<JsonNode> problems(Caller operator) throws Exception {
    return operator
        .done("GET /v1/office/problems", "")
        .path("problems")
        .valueStream()
        .filter(problem -> problem.path("code").asText().equals("NO_SECOND_FACTOR"))
        .toList();
  }
}

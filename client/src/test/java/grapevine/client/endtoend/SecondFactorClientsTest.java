package grapevine.client.endtoend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.api.AccountSecurity;
import grapevine.api.ConnectionSettings;
import grapevine.api.Grapevine;
import grapevine.api.Kitchen;
import grapevine.api.Request;
import grapevine.client.ClientFixture;
import grapevine.common.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A script, a person at a terminal and a program protect their accounts at a real cluster. */
@NullMarked
@Tag("slow")
class SecondFactorClientsTest {
  private static final String PASSWORD = "invented words for a test";
  private static final String NEW_PASSWORD = "other words that nobody knows";
  private static final String RESTAURANT = "dh1-3le-burger";
  private static final Duration NO_LONGER_RECENT = Duration.ofMinutes(11);

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 1, 1);

  @RegisterExtension final ClientFixture script = new ClientFixture(() -> folder);

  @Test
  void a_script_logs_in_again_with_a_code_or_gives_the_cluster_key() throws Exception {
    String key = Files.writeString(folder.resolve("key"), RunningCluster.KEY_TEXT).toString();
    run(0, "account", "create", "Sam", "--role", "operator", "--cluster-key", key);
    run(0, "login", "Sam");
    String secret = json(run(0, "second-factor", "secret", "--json")).path("secret").asText();
    String file = Files.writeString(folder.resolve("secret"), secret).toString();
    JsonNode recoveryCodes =
        json(run(0, "second-factor", "on", "--secret-file", file, "--code", code(secret), "--json"))
            .path("recoveryCodes");
    assertThat(run(0, "second-factor", "status"))
        .contains("On since", "left: " + recoveryCodes.size());

    cluster.skipTimeOfDay(NO_LONGER_RECENT);
    run(4, "account", "create", "Deputy", "--role", "operator");
    assertThat(script.err).contains("PASSWORD_REQUIRED");
    run(0, "account", "create", "Deputy", "--role", "operator", "--cluster-key", key);
    run(4, "login", "Sam");
    run(0, "login", "Sam", "--code", code(secret));
    run(0, "account", "create", "Second Deputy", "--role", "operator");

    run(0, "account", "logout-others", "--code", recoveryCodes.get(0).asText());
    String next = Files.writeString(folder.resolve("new"), NEW_PASSWORD).toString();
    run(
        0,
        "account",
        "password",
        "--new-password-file",
        next,
        "--code",
        recoveryCodes.get(1).asText());
    assertThat(run(0, "whoami")).contains("Sam, operator");

    run(0, "second-factor", "reset", "sam", "--cluster-key", key);
    // The reset has ended the login in the session file, and the key needs none.
    run(0, "account", "list", "Sam", "--cluster-key", key);
    assertThat(script.err).contains("You are no longer logged in.");
    assertThat(script.run(cluster.frontEnd(1), NEW_PASSWORD + "\n", "login", "Sam")).isZero();
    run(0, "logout");
  }

  @Test
  void a_person_is_asked_even_if_the_output_goes_to_a_file() throws Exception {
    Path session = folder.resolve("pat.json");
    String secret;
    try (Grapevine pat = loggedIn("Pat", "OPERATOR", session)) {
      secret = pat.security().newSecret().secret();
      pat.security().turnOnSecondFactor(secret, code(secret));
    }
    cluster.skipTimeOfDay(NO_LONGER_RECENT);

    Path output = folder.resolve("link.json");
    Map<String, String> environment =
        Map.of("GRAPEVINE_FRONT_ENDS", cluster.frontEnd(1), "XDG_STATE_HOME", folder.toString());
    try (Tmux terminal =
        Tmux.runInto(
            output,
            environment,
            "api",
            "POST",
            "/v1/links",
            "{\"purpose\": \"OPERATOR\"}",
            "--session",
            session.toString(),
            "--timeout",
            "60")) {
      terminal.awaitPrompt("your password:");
      terminal.enter(PASSWORD);
      terminal.awaitPrompt("a recovery code:");
      terminal.enter(code(secret));
      terminal.awaitText("ended with 0 sane");
      assertThat(terminal.screen()).doesNotContain(PASSWORD);
    }
    assertThat(json(Files.readString(output)).has("secret")).isTrue();
  }

  @Test
  void a_program_goes_on_with_each_new_session() throws Exception {
    try (Grapevine owner = loggedIn("Olga", "RESTAURANT", folder.resolve("olga.json"))) {
      owner.send(
          asOperator(
              Request.put("/v1/restaurants/{id}/owner", RESTAURANT), Map.of("account", "Olga")));
      AccountSecurity security = owner.security();
      String secret = security.newSecret().secret();
      List<String> codes = security.turnOnSecondFactor(secret, code(secret));
      security.changePassword(PASSWORD, NEW_PASSWORD, codes.get(0));
      security.logOutEverywhereElse(NEW_PASSWORD, codes.get(1));

      cluster.skipTimeOfDay(NO_LONGER_RECENT);
      assertThatThrownBy(security::newRecoveryCodes).hasMessageContaining("(PASSWORD_REQUIRED)");
      security.confirmPassword(NEW_PASSWORD, codes.get(2));
      assertThat(security.secondFactor().recoveryCodesLeft()).isEqualTo(codes.size() - 3);
      assertThat(security.newRecoveryCodes()).isNotEmpty().doesNotContainAnyElementsOf(codes);

      Kitchen kitchen = owner.kitchen(RESTAURANT);
      kitchen.requireSecondFactorOfManagers(true);
      assertThat(kitchen.isSecondFactorRequiredOfManagers()).isTrue();
      security.turnOffSecondFactor();
      assertThat(security.secondFactor().isEnrolled()).isFalse();
    }
  }

  /** Returns the output. The password is on the standard input, for a command that reads one. */
  private String run(int exitCode, String... command) {
    int actual = script.run(cluster.frontEnd(1), PASSWORD + "\n", command);
    assertThat(actual).as("%s: %s", List.of(command), script.err).isEqualTo(exitCode);
    return script.out;
  }

  private static Grapevine loggedIn(String name, String role, Path session) {
    Grapevine user =
        Grapevine.connect(
            ConnectionSettings.of(cluster.frontEnd(1))
                .withTimeout(Duration.ofMinutes(1))
                .withSessionFile(session));
    user.send(
        asOperator(
            Request.post("/v1/accounts"),
            Map.of("name", name, "password", PASSWORD, "role", role)));
    user.logIn(name, PASSWORD);
    return user;
  }

  private static Request asOperator(Request request, Map<String, String> body) {
    return request.withJson(Json.text(body)).withCredential(RunningCluster.KEY.linkCredential());
  }

  /** What an authenticator app shows at the cluster's time. */
  private static String code(String secret) throws IOException {
    String now = "--now=@" + cluster.clock().instant().getEpochSecond();
    Process app = new ProcessBuilder("oathtool", "--totp", "--base32", now, secret).start();
    return new String(app.getInputStream().readAllBytes(), UTF_8).strip();
  }

  private static JsonNode json(String text) {
    return Json.read(text, JsonNode.class);
  }
}

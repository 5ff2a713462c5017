package grapevine.client.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.ClientFixture;
import grapevine.frontend.secondfactor.AppSecret;
import grapevine.ordering.secondfactor.CountWrongCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Used and wrong codes count at every front end of a cluster with three replica managers. */
@NullMarked
@Tag("slow")
class CodesInAClusterTest {
  private static final String PASSWORD = "invented words for a test\n";

  @TempDir static Path folder;

  @RegisterExtension
  private static final RunningCluster cluster = new RunningCluster(() -> folder, 3, 2);

  @RegisterExtension final ClientFixture client = new ClientFixture(() -> folder);

  private final AppSecret phone = AppSecret.random();

  @Test
  void another_front_end_gives_no_second_use_and_no_more_guesses() throws Exception {
    // Wrong codes are counted for each day, so the test must not span midnight.
    cluster.setTimeOfDay(
        cluster.clock().instant().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(1)));
    String secret = Files.writeString(folder.resolve("secret"), phone.base32()).toString();
    assertThat(run(1, "account", "create", "Sam")).isZero();
    assertThat(run(1, "login", "Sam")).isZero();
    assertThat(run(1, "second-factor", "on", "--secret-file", secret, "--code", code(0))).isZero();

    String used = code(1);
    assertThat(logInAsStranger(1, used)).isZero();
    assertThat(logInAsStranger(2, used)).isNotZero();
    assertThat(client.err).contains("already used");

    for (int guess = 0; guess < CountWrongCode.DAILY_MAX; guess++) {
      assertThat(logInAsStranger(1 + guess % 2, code(1_000))).isNotZero();
      assertThat(client.err).contains("CODE_WRONG");
    }
    cluster.skipTimeOfDay(Duration.ofMinutes(2));
    assertThat(logInAsStranger(2, code(0))).isNotZero();
    assertThat(client.err).contains("TOO_MANY_ATTEMPTS");
  }

  /** Without a session file, the caller has no known device and no causal token. */
  private int logInAsStranger(int frontEnd, String code) throws Exception {
    cluster.awaitConvergence();
    Files.deleteIfExists(folder.resolve("grapevine").resolve("session.json"));
    return run(frontEnd, "login", "Sam", "--code", code);
  }

  private int run(int frontEnd, String... arguments) {
    return client.run(cluster.frontEnd(frontEnd), PASSWORD, arguments);
  }

  private String code(int stepsAhead) {
    return phone.codeAt(AppSecret.stepAt(cluster.clock().millis()) + stepsAhead);
  }
}

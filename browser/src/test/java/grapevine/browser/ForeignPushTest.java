package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.endtoend.RunningCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that an independent library, {@code http_ece}, can decrypt our push messages. The test is
 * in this module because it needs npm.
 */
class ForeignPushTest {
  @TempDir Path folder;
  @AutoClose private PushService service;
  @AutoClose private RunningCluster cluster;

  @BeforeEach
  void start(@TempDir Path programs) throws Exception {
    service = new PushService(programs);
    cluster = new RunningCluster(() -> folder, 3, 1).callingOnly(service.sockets());
    cluster.beforeAll(null);
  }

  @Test
  void a_message_is_decrypted_and_another_member_sends_it_when_its_sender_ends_before_the_answer()
      throws Exception {
    String home = cluster.frontEnd(1);
    service.allowAt(home);
    Kitchen kitchen = Kitchen.open(home);
    Workers.account(home, "Ann", "CUSTOMER");
    String[] ann = Workers.session(home, "Ann");
    cluster.awaitConvergence();
    Customer.post(
        home + "/v1/push-subscriptions",
        """
        {"purpose":"CUSTOMER","endpoint":"%s/ann","p256dh":"%s","auth":"%s"}
        """
            .formatted(service.origin(), service.key("p256dh"), service.key("auth")),
        ann);
    String order = Workers.order(home, ann);

    JsonNode placed = service.next();
    assertThat(placed.at("/message/title").asText()).isEqualTo("Your order is placed");
    assertThat(placed.at("/message/path").asText()).isEqualTo("/#/order/" + order);
    assertThat(placed.at("/claims/aud").asText()).isEqualTo(service.origin());
    assertThat(placed.at("/claims/sub").asText()).matches("mailto:\\S+@\\S+\\.\\S+");
    assertThat(Instant.ofEpochSecond(placed.at("/claims/exp").asLong()))
        .isBetween(Instant.now(), Instant.now().plus(Duration.ofDays(1)));

    cluster.close(sender());
    service.accept();

    assertThat(service.next().path("message")).isEqualTo(placed.path("message"));
    service.accept();
    kitchen.does("accept", order);
    JsonNode accepted = service.next();
    service.accept();
    assertThat(accepted.at("/message/title").asText()).isEqualTo("Your order is accepted");
    assertThat(accepted.at("/headers/topic")).isEqualTo(placed.at("/headers/topic"));
  }

  /** The member that waits for the push service's answer. Its name begins that of its threads. */
  private static String sender() {
    return Thread.getAllStackTraces().entrySet().stream()
        .filter(thread -> Arrays.toString(thread.getValue()).contains("PushPerformer.send"))
        .map(thread -> thread.getKey().getName().split("-", 2)[0])
        .findFirst()
        .orElseThrow();
  }
}

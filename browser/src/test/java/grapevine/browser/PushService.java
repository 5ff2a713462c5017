package grapevine.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.endtoend.RunningCluster;
import grapevine.common.Json;
import grapevine.common.port.OnePort;
import grapevine.common.tls.VapidKey;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;

/** Runs {@code push-service.js}: a push service on loopback that decrypts what it gets. */
final class PushService implements AutoCloseable {
  private static final Duration SENT_MAX = Duration.ofSeconds(30);

  private final Process process;
  private final BufferedReader printed;
  private final JsonNode subscription;

  PushService(Path folder) throws Exception {
    process =
        NodeProgram.install("http_ece", "push-service.js", folder)
            .start(new VapidKey(RunningCluster.KEY).applicationServerKey());
    printed = process.inputReader(UTF_8);
    subscription = Json.read(printed.readLine(), JsonNode.class);
  }

  /** The only sockets that the cluster gets. */
  OnePort sockets() {
    return new OnePort(subscription.path("port").asInt());
  }

  /** An operator must allow it, because it is not public. */
  void allowAt(String frontEnd) {
    Workers.putAsOperator(
        frontEnd + "/v1/address-exceptions", "{\"addresses\":[\"%s\"]}".formatted(place()));
  }

  String origin() {
    return "http://" + place();
  }

  String key(String name) {
    return subscription.path(name).asText();
  }

  /** Waits for a call, and returns its headers, claims and message. It is not answered yet. */
  JsonNode next() throws IOException {
    await("a push message").atMost(SENT_MAX).until(printed::ready);
    JsonNode call = Json.read(printed.readLine(), JsonNode.class);
    assertThat(call.path("error").asText()).isEmpty();
    return call;
  }

  /** Answers calls until one comes for this path, and returns its message. */
  JsonNode messageAt(String path) throws IOException {
    while (true) {
      JsonNode call = next();
      accept();
      if (call.path("url").asText().equals(path)) {
        return call.path("message");
      }
    }
  }

  /** Answers the oldest call that has no answer. */
  void accept() throws IOException {
    Writer input = process.outputWriter(UTF_8);
    input.write("201\n");
    input.flush();
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }

  private String place() {
    return "push.test:" + subscription.path("port").asInt();
  }
}

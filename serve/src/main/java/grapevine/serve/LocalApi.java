package grapevine.serve;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.InvalidJsonException;
import grapevine.common.Json;
import grapevine.common.machine.MachineSettings;
import grapevine.common.machine.OfficeCall;
import grapevine.common.net.Http;
import grapevine.common.security.ClusterKey;
import grapevine.common.time.Scheduler.PacedJob;
import grapevine.common.tls.ClusterTls;
import grapevine.common.tls.ReplicaCaller;
import grapevine.replica.member.MemberClient;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls the machine that runs on this host, as an operator with the cluster key. */
final class LocalApi {
  private static final Logger LOG = LoggerFactory.getLogger(LocalApi.class);
  private static final String CLUSTER = "/v1/cluster";
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
  private static final Duration DRILL_MAX = Duration.ofHours(1);

  private final MachineSettings settings;
  private final ClusterKey key;
  private final ReplicaCaller replica;
  private final OkHttpClient frontEnd = Http.plainClient(PATIENCE, PATIENCE).build();

  LocalApi(MachineSettings settings, ClusterKey key) {
    this.settings = settings;
    this.key = key;
    this.replica = new ReplicaCaller(ClusterTls.ofOperator(key), PATIENCE);
  }

  MachineStatus status() throws IOException {
    return replica.post(settings.localReplica(), Machine.STATUS, Map.of(), MachineStatus.class);
  }

  /** Whether the machines have a leader, and so can confirm changes. */
  boolean hasMajority() throws IOException {
    return new MemberClient(ClusterTls.ofOperator(key)).members(settings.localReplica()).majority();
  }

  <T> T office(OfficeCall call, Class<T> answer) throws IOException {
    return replica.post(settings.localReplica(), OfficeCall.PATH, call, answer);
  }

  MachineUpgrade.Status upgrade() throws IOException {
    return replica.post(
        settings.localReplica(), MachineUpgrade.STATUS, Map.of(), MachineUpgrade.Status.class);
  }

  MachineUpgrade.Status finishUpgrade() throws IOException {
    return replica.post(
        settings.localReplica(), MachineUpgrade.FINISH, Map.of(), MachineUpgrade.Status.class);
  }

  /** Has a backup made and restored. False if that fails, or takes longer than an hour. */
  boolean drill() throws IOException, InterruptedException {
    JsonNode before = progress(OfficeCall.Kind.BACKUPS);
    JsonNode now = progress(OfficeCall.Kind.DRILL);
    long beganNanos = System.nanoTime();
    while (now.path("drilling").asBoolean()) {
      if (System.nanoTime() - beganNanos > DRILL_MAX.toNanos()) {
        return false;
      }
      Thread.sleep(RETRY_PAUSE.toMillis());
      now = progress(OfficeCall.Kind.BACKUPS);
    }
    return !now.path("restoredAt").equals(before.path("restoredAt"));
  }

  private JsonNode progress(OfficeCall.Kind kind) throws IOException {
    return office(OfficeCall.of(kind), JsonNode.class).path("progress");
  }

  /** It fails until the front end can answer customers. */
  JsonNode shopSettings() throws IOException {
    return send("GET", "/v1/settings", Map.of());
  }

  boolean needsSetUp() throws IOException {
    return shopSettings().path("needsSetUp").asBoolean();
  }

  int machines() throws IOException {
    return cluster().at("/machines/total").asInt();
  }

  /** Whether the front end sends calls to this machine's replica manager. */
  boolean isTakingCalls() throws IOException {
    return cluster()
        .path("replicaManagers")
        .valueStream()
        .filter(each -> each.path("name").asText().equals(settings.replicaManager()))
        .anyMatch(own -> own.path("status").asText().equals("ACTIVE"));
  }

  private JsonNode cluster() throws IOException {
    return send("GET", CLUSTER, Map.of());
  }

  /** The first person to open it becomes the operator. */
  String newSetUpLink() throws IOException {
    return newLink(Map.of("purpose", "SET_UP"));
  }

  String newOperatorLink() throws IOException {
    return newLink(Map.of("purpose", "OPERATOR"));
  }

  String newResetLink(String username) throws IOException {
    return newLink(Map.of("purpose", "RESET", "account", username));
  }

  private String newLink(Map<String, String> link) throws IOException {
    return settings.publicUrl() + send("POST", "/v1/links", link).path("path").asText();
  }

  void resetSecondFactor(String username) throws IOException {
    String name = URLEncoder.encode(username, StandardCharsets.UTF_8).replace("+", "%20");
    send("DELETE", "/v1/accounts/" + name + "/second-factor", Map.of());
  }

  /** Fails, and says why, if a machine's clock shows another day. */
  void confirmDate(LocalDate today) throws IOException {
    send("PUT", "/v1/office/date", Map.of("date", today.toString()));
  }

  /** Their usernames. */
  List<String> operators() throws IOException {
    return office(OfficeCall.of(OfficeCall.Kind.OPERATORS), OfficeService.Operators.class).names();
  }

  /**
   * Makes the shop's name the address in emails and other links. This needs a majority, so it is a
   * job that retries, and no step of the start.
   */
  Duration storeAddress() {
    try {
      if (!shopSettings().path("publicUrl").asText().equals(settings.publicUrl())) {
        send("PUT", "/v1/settings", Map.of("publicUrl", settings.publicUrl()));
        LOG.info("the shop's public address is now {}", settings.publicUrl());
      }
      return PacedJob.END;
    } catch (IOException e) {
      LOG.debug("cannot store the public address yet", e);
      return RETRY_PAUSE;
    }
  }

  private JsonNode send(String method, String path, Map<String, String> body) throws IOException {
    Request.Builder request =
        new Request.Builder().url(settings.localUrl() + path).header("Accept", "application/json");
    boolean isWrite = !method.equals("GET");
    if (isWrite || path.equals(CLUSTER)) {
      request.header("Grapevine-Credential", key.linkCredential());
    }
    if (isWrite) {
      request
          .header("Idempotency-Key", UUID.randomUUID().toString())
          .method(method, body.isEmpty() ? null : Http.json(Json.bytes(body)));
    }
    try (Response response = frontEnd.newCall(request.build()).execute()) {
      JsonNode answer = Json.read(response.body().bytes(), JsonNode.class);
      if (!response.isSuccessful()) {
        throw new IOException(answer.path("detail").asText(answer.path("title").asText()));
      }
      return answer;
    } catch (InvalidJsonException e) {
      throw new IOException("another program answers at " + settings.localUrl(), e);
    }
  }
}

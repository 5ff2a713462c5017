package grapevine.client.endtoend;

import static grapevine.client.endtoend.Office.MAIL;
import static grapevine.client.endtoend.Office.STRIPE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.icegreen.greenmail.util.GreenMail;
import grapevine.common.Json;
import grapevine.common.security.ClusterKey;
import grapevine.common.time.TestClock;
import grapevine.database.ClusterRestore;
import grapevine.ordering.mail.MailSender;
import grapevine.protocol.MemberId;
import grapevine.standin.StripeStandIn;
import grapevine.standin.WebhookEndpoints.Endpoint;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mail and Stripe are set in the office of a running cluster, and their secrets stay secret. */
@NullMarked
@Tag("slow")
class ConnectionsTest {
  private static final String PASSWORD = "tr0ub4dor-and-three";
  private static final String CREDENTIAL = RunningCluster.KEY.linkCredential();

  @TempDir Path folder;
  @AutoClose private final StripeStandIn stripe = new StripeStandIn(TestClock::nowMillis);

  @AutoClose("stop")
  private final GreenMail mail = MailServers.started();

  private final PrintStream realLog = System.err;
  private final ByteArrayOutputStream log = new ByteArrayOutputStream();

  ConnectionsTest() throws IOException {}

  @BeforeEach
  void open() {
    mail.setUser("shop@shop.example", "shop", PASSWORD);
    System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
  }

  @AfterEach
  void showLog() {
    System.setErr(realLog);
    realLog.print(log.toString(StandardCharsets.UTF_8));
  }

  @Test
  void every_process_uses_them_without_a_restart_and_no_byte_shows_them() throws Exception {
    Map<String, String> texts = new TreeMap<>();
    List<String> secrets = new ArrayList<>(List.of(PASSWORD, stripe.key()));
    try (RunningCluster cluster = started(new RunningCluster(() -> folder, 3, 2))) {
      Office office = new Office(cluster.frontEnd(1), CREDENTIAL);
      // The other front end gets the events.
      switchOn(office, cluster.frontEnd(2));
      assertThat(testMail(office)).contains("There is no mail server");
      office.done("PUT", MAIL, server("wrong"));
      assertThat(testMail(office)).contains("refused the login");
      office.done("PUT", MAIL, server(PASSWORD));
      office.done("PUT", MAIL, server(""));
      office.paste(" " + stripe.key() + " ");
      stripe.webhooks().all().forEach(endpoint -> secrets.add(endpoint.secret()));

      // The first member by name makes all calls.
      cluster.join("rm0", "rm1");
      cluster.close("rm1");
      assertThat(testMail(office)).contains("has taken it");
      pay(office, cluster);

      assertThat(mail.getReceivedMessages()).isNotEmpty();
      await().until(() -> stripe.events().counts().delivered() > 0);
      Stream.of(
              MAIL, STRIPE, "/v1/record", "/v1/settings", "/v1/cluster/steps", "/v1/personal-data")
          .forEach(office::get);
      texts.put("answers", office.answers());
      cluster.backUp("rm0", folder.resolve("backup.db"));
    }
    texts.put("log", log.toString(StandardCharsets.UTF_8));
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        texts.put(
            folder.relativize(file).toString(),
            Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }

    assertThat(texts)
        .hasEntrySatisfying(
            "backup.db", text -> assertThat(text.contains(stripe.account())).isTrue());
    assertThat(secrets).hasSize(4);
    assertThat(texts.entrySet())
        .filteredOn(text -> secrets.stream().anyMatch(text.getValue()::contains))
        .map(Map.Entry::getKey)
        .isEmpty();
  }

  @Test
  void after_a_restore_with_another_cluster_key_both_are_entered_again() throws Exception {
    Path backup = folder.resolve("backup.db");
    try (RunningCluster cluster = started(new RunningCluster(() -> folder.resolve("old"), 1, 1))) {
      Office office = new Office(cluster.frontEnd(1), CREDENTIAL);
      office.done("PUT", MAIL, server(PASSWORD));
      office.paste(stripe.key());
      cluster.backUp("rm1", backup);
    }
    List<Endpoint> old = stripe.webhooks().all();
    ClusterRestore.prepare(backup, folder.resolve("prepared.db"))
        .plant(folder.resolve("new").resolve("rm1"), new MemberId("rm1", 77));
    ClusterKey key = ClusterKey.of("another key, long enough");

    try (RunningCluster cluster = started(RunningCluster.withKey(folder.resolve("new"), key))) {
      Office office = new Office(cluster.frontEnd(1), key.linkCredential());
      switchOn(office, cluster.frontEnd(1));
      assertThat(Stream.of(MAIL, STRIPE).map(path -> office.get(path).path("state").asText()))
          .containsOnly("UNREADABLE");
      assertThat(testMail(office)).contains("another cluster key");
      assertThat(office.refusal("POST", STRIPE + "/test", "")).contains("paste it again");

      office.done("PUT", MAIL, server(PASSWORD));
      assertThat(office.paste(stripe.key()).has("warning")).isFalse();

      assertThat(stripe.webhooks().all()).hasSameSizeAs(old).doesNotContainAnyElementsOf(old);
      assertThat(testMail(office)).contains("has taken it");
      pay(office, cluster);
    }
  }

  @Test
  void options_win_and_the_office_says_so() throws Exception {
    MailSender given = sent -> new MailSender.Outcome(MailSender.Status.TAKEN, "By option.");
    try (RunningCluster cluster =
        started(new RunningCluster(() -> folder, 1, 1).withStripe().withMail(member -> given))) {
      Office office = new Office(cluster.frontEnd(1), CREDENTIAL);
      switchOn(office, cluster.frontEnd(1));

      assertThat(office.done("PUT", MAIL, server(PASSWORD)).findValuesAsText("option"))
          .containsExactly("--mail-server");
      JsonNode connected = office.paste(stripe.key());

      assertThat(connected.findValuesAsText("option"))
          .containsExactly("--stripe-key-file", "--stripe-webhook-secret-file");
      assertThat(connected.at("/connection/webhook").asText()).isEqualTo("BY_OPTION");
      assertThat(stripe.webhooks().all()).isEmpty();
      assertThat(testMail(office)).isEqualTo("By option.");
      assertThat(pay(office, cluster)).startsWith(cluster.stripe().url());
      office.done("DELETE", STRIPE, "");
      assertThat(office.get("/v1/settings").path("onlinePayments").asBoolean()).isTrue();
    }
  }

  private RunningCluster started(RunningCluster cluster) throws Exception {
    cluster.withStandInAt(stripe.url()).beforeAll(null);
    return cluster;
  }

  private static void switchOn(Office office, String site) {
    office.done(
        "PUT",
        "/v1/settings",
        "{'publicUrl':'" + site + "','mailFrom':'shop@shop.example','onlinePayments':true}");
  }

  private String server(String password) {
    return "{'host':'127.0.0.1','port':%d,'encryption':'NONE','user':'shop','password':'%s'}"
        .formatted(mail.getSmtp().getPort(), password);
  }

  /** What the office says about a test mail. */
  private static String testMail(Office office) {
    office.done("POST", "/v1/mails/test", "{'email':'boss@example.org'}");
    return await()
        .until(
            () -> office.get("/v1/mails").at("/items/0"),
            sent -> sent.path("state").asText().matches("DONE|GIVEN_UP"))
        .path("note")
        .asText();
  }

  /** Returns the address of the page on which the order was paid. */
  private String pay(Office office, RunningCluster cluster) {
    ObjectNode basket =
        Json.mapper().valueToTree(new Customer(folder.resolve("ann")).basket(cluster.frontEnd(1)));
    JsonNode placed =
        office.done("POST", "/v1/orders", basket.put("paymentMethod", "ONLINE").toString());
    String order = "/v1/orders/" + placed.path("id").asText();
    String page =
        await().until(() -> office.get(order).at("/payment/url"), JsonNode::isTextual).asText();
    PlainHttp.postForm(page, "card=accepted");
    await().until(() -> office.get(order).path("status").asText().equals("PLACED"));
    return page;
  }
}

package grapevine.client.endtoend;

import static grapevine.client.endtoend.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.api.internal.Answer;
import grapevine.common.Json;
import grapevine.common.time.TestClock;
import grapevine.database.ClusterRestore;
import grapevine.protocol.MemberId;
import grapevine.standin.Payment;
import grapevine.standin.StripeOperation;
import grapevine.standin.StripeStandIn;
import grapevine.standin.WebhookEventSender;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster is restored from a backup that is older than what Stripe has done. */
@Tag("slow")
class RestoredMoneyTest {
  private static final String PASSWORD = "correct horse";
  private static final String CREDENTIAL = RunningCluster.KEY.linkCredential();
  private static final String ACCOUNT = "acct_demo";

  @TempDir Path folder;
  @AutoClose private StripeStandIn stripe;

  private final PrintStream realLog = System.err;
  private final ByteArrayOutputStream log = new ByteArrayOutputStream();
  private final StringBuilder answers = new StringBuilder();
  private Calls guest;
  private Calls owner;
  private Calls boss;
  private ObjectNode basket;

  @BeforeEach
  void open() throws IOException {
    stripe = new StripeStandIn(TestClock::nowMillis);
    System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
  }

  @AfterEach
  void showLog() {
    System.setErr(realLog);
    realLog.print(log.toString(StandardCharsets.UTF_8));
  }

  @Test
  void a_restored_backup_charges_and_refunds_nobody_again_and_holds_no_secret() throws Exception {
    Path backup = folder.resolve("backup.db");
    String held;
    String refunded;
    String refundedAgain;
    String lost;
    // An event could keep an action taken in the backup, which would then wait for its lease.
    stripe.events().setMode(WebhookEventSender.Mode.LOSE);
    try (RunningCluster cluster = start("old")) {
      openShop(cluster.frontEnd(1));
      held = held();
      refunded = cooked(held());
      refundedAgain = cooked(held());
      cluster.awaitConvergence();
      cluster.backUp("rm1", backup);
      stripe.events().setMode(WebhookEventSender.Mode.SEND);
      cooked(held);
      refund(refunded, "DONE");
      refund(refundedAgain, "DONE");
      lost = held();
      await().until(() -> stripe.events().counts().waiting() == 0);
      assertThat(stripe.events().counts().delivered()).isPositive();
    }
    List<Payment> before = stripe.ledger().payments();
    List<Long> writes = writes();
    ClusterRestore.prepare(backup, folder.resolve("prepared.db"))
        .plant(folder.resolve("new").resolve("rm1"), new MemberId("rm1", 77));

    try (RunningCluster cluster = start("new")) {
      meet(cluster.frontEnd(1));
      boss.logIn("Boss", PASSWORD);
      owner.logIn("Vine", PASSWORD);
      refund(refundedAgain, "STOPPED");
      write(boss, "POST", "/v1/office/comparisons", body().put("account", ACCOUNT));
      JsonNode compared =
          await()
              .until(
                  () -> get(boss, "/v1/office/comparisons").at("/items/0/last"),
                  JsonNode::isObject);
      cooked(held);
      awaitOrder(refunded, "/payment/refunds/0/state", "DONE");

      assertThat(compared.path("differences"))
          .extracting(each -> each.path("orderId").asText() + " " + each.at("/found/kind").asText())
          .containsExactlyInAnyOrder(
              held + " PAYMENT_DIFFERED", refunded + " REFUND_DIFFERED", lost + " PAYMENT_UNKNOWN");
      assertThat(get(boss, "/v1/office/money-cases").findValuesAsText("kind"))
          .containsExactlyInAnyOrder("SURPRISE", "SURPRISE", "PAYMENT_UNKNOWN");
    }

    assertThat(stripe.ledger().payments()).isEqualTo(before);
    assertThat(writes()).isEqualTo(writes);
    String backedUp = Files.readString(backup, StandardCharsets.ISO_8859_1);
    assertThat(backedUp.contains(stripe.ledger().payment(held).intentId()))
        .as("the backup is readable")
        .isTrue();
    for (String text :
        List.of(backedUp, answers.toString(), log.toString(StandardCharsets.UTF_8))) {
      assertThat(
              text.isEmpty()
                  || text.contains(stripe.key())
                  || text.contains(stripe.webhookSecret()))
          .isFalse();
    }
  }

  private RunningCluster start(String name) throws Exception {
    RunningCluster cluster =
        new RunningCluster(() -> folder.resolve(name), 1, 1).withStripe(stripe);
    cluster.beforeAll(null);
    return cluster;
  }

  private void meet(String frontEnd) {
    guest = new Customer(folder.resolve("guest.json")).through(frontEnd);
    owner = new Customer(folder.resolve("owner.json")).through(frontEnd);
    boss = new Customer(folder.resolve("boss.json")).through(frontEnd);
  }

  private void openShop(String frontEnd) {
    meet(frontEnd);
    basket = Json.mapper().valueToTree(new Customer(folder.resolve("guest.json")).basket(frontEnd));
    basket.put("paymentMethod", "ONLINE");
    boss.create("Boss", PASSWORD, "OPERATOR", "boss", CREDENTIAL);
    boss.logIn("Boss", PASSWORD);
    boss.create("Vine", PASSWORD, "RESTAURANT", "vine", CREDENTIAL);
    boss.own(basket.path("restaurantId").asText(), "Vine", "own", CREDENTIAL);
    write(boss, "PUT", "/v1/settings", body().put("onlinePayments", true));
    owner.logIn("Vine", PASSWORD);
  }

  private String held() {
    String id = write(guest, "POST", "/v1/orders", basket).path("id").asText();
    await().until(() -> get(guest, "/v1/orders/" + id).path("payment").has("url"));
    stripe.ledger().pay(id);
    write(guest, "POST", "/v1/orders/" + id + "/payment/check", body());
    awaitOrder(id, "/payment/online", "HELD");
    return id;
  }

  private String cooked(String id) {
    for (String command : List.of("accept", "prepare", "ready")) {
      write(owner, "POST", "/v1/orders/" + id + "/" + command, body());
    }
    awaitOrder(id, "/payment/online", "TAKEN");
    return id;
  }

  private void refund(String id, String end) {
    write(
        owner,
        "POST",
        "/v1/orders/" + id + "/refunds",
        body().put("pence", 300).put("reason", "Cold"));
    awaitOrder(id, "/payment/refunds/0/state", end);
  }

  private void awaitOrder(String id, String pointer, String value) {
    await().until(() -> get(guest, "/v1/orders/" + id).at(pointer).asText(), value::equals);
  }

  private List<Long> writes() {
    return Stream.of(
            StripeOperation.OPEN,
            StripeOperation.CAPTURE,
            StripeOperation.CANCEL,
            StripeOperation.REFUND)
        .map(stripe.faults()::count)
        .toList();
  }

  private JsonNode get(Calls who, String path) {
    return kept(who.get(path));
  }

  private JsonNode write(Calls who, String method, String path, JsonNode body) {
    return kept(who.write(method, path, body, UUID.randomUUID().toString(), null));
  }

  private JsonNode kept(Answer answer) {
    answers.append(answer.text());
    return answer.json();
  }

  private static ObjectNode body() {
    return Json.mapper().createObjectNode();
  }
}

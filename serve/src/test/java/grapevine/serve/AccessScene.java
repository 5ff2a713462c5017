package grapevine.serve;

import static grapevine.serve.Caller.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.common.machine.JoinCode;
import grapevine.common.machine.MachineSettings;
import grapevine.common.tls.ReplicaCaller;
import grapevine.ordering.grants.AccessKind;
import grapevine.ordering.mail.MailTokensAndHashes;
import grapevine.replica.endpoint.MachineEndpoint;
import grapevine.serve.join.MachineAdmission;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.NullMarked;

/**
 * A new restaurant in a real shop, with one entry of every kind of access, and a way to use each.
 *
 * <p>An ending of an account happens to two people, and to a cook with a second factor. The
 * <em>manager</em> has the personal entries, and pairs the tablet. The <em>deputy</em> grants what
 * only owners and operators can. No owner can be dismissed, so the deputy is an operator who is
 * also a manager of this restaurant. Entries that belong to no account, such as a join code, are
 * only used before and after the ending.
 */
@NullMarked
final class AccessScene {
  /** An operator to whom no ending of an account happens. */
  static final String BOSS = "Boss";

  static final String OWNER = "Owner";
  static final Duration DELIVERY_MAX = Duration.ofSeconds(30);
  static final Duration POLL = Duration.ofMillis(20);

  private static final String NEW_PASSWORD = "other invented words";
  private static final int WRONG_PASSWORDS_MAX = 10;
  private static final String PIN = "482916";
  private static final String DEVICE_KEYS =
      "'auth':'BTBZMqHH6r4Tts7J_aSIgg','p256dh':'BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-"
          + "AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4'";

  private final BackedUpShop shop;
  private final Outside outside;
  private final String suffix;
  private final Caller stranger;
  private final Caller manager;
  private final Caller deputy;
  private final GuardedAccount guarded;
  private final String managerId;
  private final String restaurantId;
  private final String path;
  private final String lines;
  private Caller boss;
  private int tablets;
  private String managerPassword = PASSWORD;

  /**
   * @param id as the list of access names it; empty if the list never asks about it
   * @param use tries the entry, and says whether it has worked
   */
  record Entry(String id, Callable<Boolean> use) {
    Entry(Callable<Boolean> use) {
      this("", use);
    }
  }

  /**
   * @param suffix makes the names of this scene unique
   */
  AccessScene(BackedUpShop shop, Outside outside, Caller boss, String suffix) throws Exception {
    this.shop = shop;
    this.outside = outside;
    this.boss = boss;
    this.suffix = suffix;
    stranger = Caller.stranger(shop);
    restaurantId =
        boss.done("POST /v1/restaurants", "{'name':'%s','postcode':'D06 X285'}", name("chipper"))
            .path("restaurantId")
            .asText();
    path = "/v1/restaurants/" + restaurantId;
    boss.done("PUT " + path + "/hours", "{'hours':'24/7'}");
    String dish = "{'category':'Fish','name':'Cod','pricePence':1250}";
    lines =
        "'restaurantId':'%s','lines':[{'itemId':'%s','quantity':1}]"
            .formatted(
                restaurantId, boss.done("POST " + path + "/menu/items", dish).path("id").asText());

    boss.createAccount(name("deputy"), "OPERATOR");
    deputy = Caller.loggedIn(shop, name("deputy"), PASSWORD);
    deputy.done("PUT " + path + "/owner", "{'account':'%s'}", OWNER);
    deputy.done("POST /v1/links/use", "{'secret':'%s'}", boss.invite(restaurantId, "MANAGER"));
    manager = boss.hire(restaurantId, "MANAGER", name("manager"));
    managerId = manager.accountId();
    manager.done("PUT /v1/email", "{'email':'%s'}", email("manager"));
    boss.done("POST /v1/links/use", "{'secret':'%s'}", boss.invite(restaurantId, "COOK"));
    subscribe(boss, "witness");
    guarded = new GuardedAccount(boss, restaurantId, name("guarded"));
  }

  /** The compiler asks for a case for each new kind. */
  Entry make(AccessKind kind) throws Exception {
    return switch (kind) {
      case SESSION -> session();
      case KNOWN_DEVICE -> knownDevice();
      case PUSH_SUBSCRIPTION -> pushSubscription();
      case PIN -> pin();
      case INVITATION -> link(deputy.invite(restaurantId, "COOK"));
      case RESET_LINK -> resetLink();
      case TABLET -> tablet();
      case STAFF -> staff();
      case OPERATOR -> operator();
      case WEBHOOK -> webhook();
      case OWNER ->
          new Entry(
              logIn(OWNER).accountId(), () -> logIn(OWNER).may("GET " + path + "/takings", ""));
      case COURIER_APPROVAL -> courierApproval();
      case GUEST -> guest();
      case ORDER_LINK -> orderLink();
      case CONFIRMATION_LINK -> confirmationLink();
      case EMAIL_ADDRESS -> emailAddress();
      case SECOND_FACTOR -> new Entry(guarded::hasWorkingApp);
      case RECOVERY_CODE -> new Entry(guarded::logsInWithRecoveryCode);
      case UNSUBSCRIBE_LINK -> unsubscribeLink();
      case JOIN_CODE -> joinCode();
      case CLUSTER_KEY -> clusterKey();
      case CONNECTION -> new Entry(this::sendsTestMail);
    };
  }

  // Each ending returns the entries that its answers ask the owner to check.

  List<JsonNode> changePasswords() throws Exception {
    managerPassword = NEW_PASSWORD;
    guarded.changePassword(NEW_PASSWORD);
    String change = "{'oldPassword':'%s','password':'%s'}".formatted(PASSWORD, NEW_PASSWORD);
    return toCheck(
        logIn(name("manager")).done("PUT /v1/password", change),
        logIn(name("deputy")).done("PUT /v1/password", change));
  }

  List<JsonNode> logOutEverywhere() throws Exception {
    guarded.logOutEverywhere();
    return toCheck(
        logIn(name("manager")).done("POST /v1/sessions/others", "{'password':'%s'}", PASSWORD),
        logIn(name("deputy")).done("POST /v1/sessions/others", "{'password':'%s'}", PASSWORD));
  }

  List<JsonNode> dismiss() throws Exception {
    Caller owner = logIn(OWNER);
    owner.done("DELETE " + path + "/staff/" + name("guarded"), "");
    return toCheck(
        owner.done("DELETE " + path + "/staff/" + name("manager"), ""),
        owner.done("DELETE " + path + "/staff/" + name("deputy"), ""));
  }

  List<JsonNode> deleteAccounts() throws Exception {
    boss.done("DELETE /v1/accounts/" + name("guarded"), "");
    return toCheck(
        boss.done("DELETE /v1/accounts/" + name("manager"), ""),
        boss.done("DELETE /v1/accounts/" + name("deputy"), ""));
  }

  List<JsonNode> changeOwner() throws Exception {
    return toCheck(boss.done("PUT " + path + "/owner", "{'account':'%s'}", BOSS));
  }

  void logInAgain() throws Exception {
    boss = logIn(BOSS);
    subscribe(boss, "witness");
  }

  /**
   * The items of the restaurant's list of access, and of the site's. Only the manager is asked
   * about the address.
   */
  List<JsonNode> listed(AccessKind kind) throws Exception {
    if (kind == AccessKind.EMAIL_ADDRESS) {
      return questionAboutAddress();
    }
    List<JsonNode> items = new ArrayList<>();
    boss.done("GET /v1/access?restaurantId=" + restaurantId, "").path("items").forEach(items::add);
    boss.done("GET /v1/access", "").path("items").forEach(items::add);
    return items;
  }

  private List<JsonNode> questionAboutAddress() throws Exception {
    String login = "{'name':'%s','password':'%s'}";
    if (!stranger.may("POST /v1/sessions", login, name("manager"), managerPassword)) {
      return List.of();
    }
    String reason =
        Caller.loggedIn(shop, name("manager"), managerPassword)
            .done("GET /v1/email", "")
            .path("reasonToCheck")
            .asText();
    Map<String, Object> item =
        Map.of(
            "kind",
            AccessKind.EMAIL_ADDRESS,
            "reasonsToCheck",
            reason.isEmpty() ? List.of() : List.of(reason));
    return List.of(Json.read(Json.text(item), JsonNode.class));
  }

  void keep(AccessKind kind, String id) throws Exception {
    if (kind == AccessKind.EMAIL_ADDRESS) {
      Caller.loggedIn(shop, name("manager"), managerPassword)
          .done("POST /v1/email/kept", "{'email':'%s'}", email("manager"));
      return;
    }
    String where = kind == AccessKind.OPERATOR ? "" : "'restaurantId':'" + restaurantId + "',";
    boss.done(
        "POST /v1/access/kept", "{" + where + "'entries':[{'kind':'%s','id':'%s'}]}", kind, id);
  }

  private Entry session() {
    return new Entry(() -> manager.may("GET /v1/email", ""));
  }

  /**
   * Logins from elsewhere reset the count that everybody shares. So only a device with a count of
   * its own is ever refused here.
   */
  private Entry knownDevice() throws Exception {
    String login = "{'name':'" + name("manager") + "','password':'%s'}";
    String text = stranger.done("POST /v1/sessions", login, PASSWORD).path("device").asText();
    Caller device = stranger.with("Grapevine-Device", text);
    return new Entry(
        () -> {
          for (int guess = 0; guess <= WRONG_PASSWORDS_MAX; guess++) {
            if (device.send("POST /v1/sessions", login, "a guess").statusCode() == 429) {
              return true;
            }
            if (!stranger.may("POST /v1/sessions", login, managerPassword)) {
              return false;
            }
          }
          return false;
        });
  }

  private Entry pushSubscription() throws Exception {
    return calledOnOrders("", subscribe(manager, "phone"), outside.url(name("witness")));
  }

  private String subscribe(Caller who, String device) throws Exception {
    String url = outside.url(name(device));
    String body = "{'endpoint':'%s','purpose':'KITCHEN','restaurantId':'%s'," + DEVICE_KEYS + "}";
    who.done("POST /v1/push-subscriptions", body, url, restaurantId);
    return url;
  }

  /** It is typed on a new tablet, because an ending can unpair the old ones. */
  private Entry pin() throws Exception {
    manager.done("PUT /v1/pin", "{'pin':'%s'}", PIN);
    String tap = "{\"author\":\"%s\",\"pin\":\"%s\"}".formatted(managerId, PIN);
    return new Entry(
        () -> {
          String sale = "{" + lines + ",'paymentMethod':'CASH','handedOver':true}";
          String id = boss.done("POST /v1/counter-orders", sale).path("id").asText();
          return Caller.withSession(shop, pair(boss))
              .with("Grapevine-Tap", tap)
              .may("POST /v1/orders/" + id + "/refunds", "{'reason':'Cold'}");
        });
  }

  private Entry link(String secret) {
    return new Entry(() -> stranger.may("POST /v1/links/look", "{'secret':'%s'}", secret));
  }

  private Entry resetLink() throws Exception {
    String link = "{'purpose':'RESET','account':'%s'}";
    return link(deputy.done("POST /v1/links", link, OWNER).path("secret").asText());
  }

  private Entry tablet() throws Exception {
    JsonNode paired = pair(manager);
    return new Entry(
        paired.path("id").asText(), () -> readsOrders(Caller.withSession(shop, paired)));
  }

  private JsonNode pair(Caller who) throws Exception {
    return who.done("POST " + path + "/tablets", "{'name':'Tablet %d'}", ++tablets);
  }

  private Entry staff() throws Exception {
    String id = deputy.hire(restaurantId, "COOK", name("cook")).accountId();
    return new Entry(id, () -> readsOrders(logIn(name("cook"))));
  }

  private boolean readsOrders(Caller who) throws Exception {
    return who.may("GET " + path + "/orders", "");
  }

  private Entry operator() throws Exception {
    String id = deputy.createAccount(name("operator"), "OPERATOR");
    return new Entry(id, () -> logIn(name("operator")).may("GET /v1/record", ""));
  }

  private Entry webhook() throws Exception {
    String url = outside.url(name("hook"));
    String body = "{'restaurantId':'%s','url':'%s','types':['order.placed']}";
    String id = deputy.done("POST /v1/webhooks", body, restaurantId, url).path("id").asText();
    return calledOnOrders(id, url, outside.url(BOSS));
  }

  /**
   * @param witness an address that is always called, which shows that the shop has sent its calls
   */
  private Entry calledOnOrders(String id, String url, String witness) {
    return new Entry(
        id,
        () -> {
          int before = outside.count(url);
          // Two rounds leave a late call the time to arrive.
          for (int round = 0; round < 2 && outside.count(url) == before; round++) {
            awaitCall(witness, this::order);
          }
          return outside.count(url) > before;
        });
  }

  private void awaitCall(String address, Callable<?> cause) throws Exception {
    int before = outside.count(address);
    cause.call();
    await(address)
        .atMost(DELIVERY_MAX)
        .pollInterval(POLL)
        .until(() -> outside.count(address) > before);
  }

  private HttpResponse<String> order() throws Exception {
    String rest = ",'service':'COLLECTION','deliverTo':{'name':'Customer','phone':'01 555 0100'}}";
    HttpResponse<String> answer = stranger.send("POST /v1/orders", "{" + lines + rest);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
    return answer;
  }

  private Entry courierApproval() throws Exception {
    stranger.createAccount(name("courier"), "COURIER");
    deputy.done("PUT /v1/accounts/" + name("courier") + "/approval", "{'approved':true}");
    return new Entry(() -> logIn(name("courier")).may("GET /v1/deliveries", ""));
  }

  private Entry guest() throws Exception {
    HttpResponse<String> order = order();
    Caller guest =
        stranger.with(
            "Grapevine-Guest", order.headers().firstValue("Grapevine-Guest").orElseThrow());
    return new Entry(
        () -> {
          HttpResponse<String> answer = guest.send("GET /v1/orders/" + idOf(order), "");
          assertThat(answer.body()).containsAnyOf("Customer", "GUEST_INVALID");
          return answer.statusCode() == 200;
        });
  }

  private Entry orderLink() throws Exception {
    String secret = mailKeys().orderSecret(idOf(order()));
    return new Entry(() -> stranger.may("POST /v1/mail-links/order", "{'secret':'%s'}", secret));
  }

  private Entry confirmationLink() throws Exception {
    String secret = mailKeys().confirmSecret(managerId, email("manager"));
    String body = "{'secret':'%s','password':'%s'}";
    return new Entry(
        () -> stranger.may("POST /v1/mail-links/confirm", body, secret, managerPassword));
  }

  private Entry emailAddress() throws Exception {
    assertThat(confirmationLink().use().call()).isTrue();
    String address = email("manager");
    return new Entry(
        () -> {
          int before = outside.count(address);
          stranger.done("POST /v1/password-resets", "{'name':'%s'}", address);
          for (int round = 0; round < 2 && outside.count(address) == before; round++) {
            sendsTestMail();
          }
          return outside.count(address) > before;
        });
  }

  private boolean sendsTestMail() throws Exception {
    String address = email("boss");
    awaitCall(address, () -> boss.done("POST /v1/mails/test", "{'email':'%s'}", address));
    return true;
  }

  private Entry unsubscribeLink() throws Exception {
    String secret = mailKeys().stopSecret(mailKeys().hashes(email("manager")).mailbox());
    String body = "{'secret':'%s','stopped':false}";
    return new Entry(() -> stranger.may("POST /v1/mail-links/stop", body, secret));
  }

  /** A joining machine asks first in this way, which does not use the code up. */
  private Entry joinCode() throws Exception {
    MachineSettings settings = shop.directory().settings().orElseThrow();
    JoinCode code =
        JoinCode.issue(
            shop.directory().key(),
            settings.replicaAddress(),
            settings.withNumber(2),
            JoinCode.LIFETIME,
            System.currentTimeMillis());
    MachineAdmission.Request request = new MachineAdmission.Request(code.text(), "1", null);
    return new Entry(
        () -> {
          try {
            ReplicaCaller.invited(code.invitation(), DELIVERY_MAX)
                .post(
                    code.cluster(), MachineEndpoint.JOIN, request, MachineAdmission.Response.class);
            return true;
          } catch (ReplicaCaller.Refused | SSLException e) {
            return false;
          }
        });
  }

  private Entry clusterKey() throws Exception {
    Caller holder = Caller.withClusterKey(shop);
    return new Entry(() -> holder.may("GET /v1/record", ""));
  }

  /** It makes the secrets of the links in emails. */
  private MailTokensAndHashes mailKeys() throws Exception {
    return new MailTokensAndHashes(shop.directory().key());
  }

  private Caller logIn(String name) throws Exception {
    return Caller.loggedIn(shop, name, PASSWORD);
  }

  private String name(String who) {
    return who + suffix;
  }

  private String email(String who) {
    return name(who) + "@example.org";
  }

  private static String idOf(HttpResponse<String> answer) {
    return Json.read(answer.body(), JsonNode.class).path("id").asText();
  }

  private static List<JsonNode> toCheck(JsonNode... answers) {
    List<JsonNode> items = new ArrayList<>();
    for (JsonNode answer : answers) {
      answer.path("toCheck").forEach(items::add);
    }
    return items;
  }
}

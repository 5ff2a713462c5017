package grapevine.client.endtoend;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Fills a new cluster with one of everything that the public API stores, for {@link
 * ReleasedDataTest}. Extend it whenever the API stores something new. Leave no order unanswered: it
 * would expire, and the stored data would depend on the time of the test.
 */
final class SampleData {
  private static final String PASSWORD = "correct horse battery";
  private static final String BURGER = "/v1/restaurants/dh1-3le-burger";
  private static final String PIZZA = "/v1/restaurants/dh1-3le-pizza";

  private final String frontEnd;
  private final Path folder;
  private final String credential;
  private final TreeMap<String, OldReleaseUser> residents = new TreeMap<>();
  private final InstantSource clock;
  private final OldReleaseUser boss;
  private final OldReleaseUser vine;
  private final OldReleaseUser rider;
  private final OldReleaseUser slow;
  private final OldReleaseUser ann;
  private final OldReleaseUser guest;
  private String dish;

  /**
   * @param folder the folder for the session files
   * @param credential the cluster's credential
   */
  SampleData(String frontEnd, Path folder, String credential, InstantSource clock) {
    this.clock = clock;
    this.frontEnd = frontEnd;
    this.folder = folder;
    this.credential = credential;
    guest = new OldReleaseUser("guest", null, frontEnd, folder);
    boss = account("boss", "OPERATOR");
    vine = account("vine", "RESTAURANT");
    rider = account("rider", "COURIER");
    slow = account("slow", "COURIER");
    ann = account("Ann Lee", null);
    residents.put("guest", guest);
  }

  private OldReleaseUser account(String name, String role) {
    OldReleaseUser resident = new OldReleaseUser(name, PASSWORD, frontEnd, folder).following(guest);
    resident.signUp(role, credential);
    residents.put(name, resident);
    return resident;
  }

  /** Creates all the data, then stores the answers that each user gets. */
  void live() {
    openRestaurants();
    eraseGuest();
    order();
    workInKitchen();
    talk();
    openShop();
    leaveContacts();
    account("gone soon", null);
    residents.remove("gone soon").delete("/v1/accounts/gone%20soon");
    look();
  }

  /** The users by name, in the format that {@link OldReleaseUser#of} reads. */
  ObjectNode kept() throws IOException {
    ObjectNode kept = Json.mapper().createObjectNode();
    for (Map.Entry<String, OldReleaseUser> resident : residents.entrySet()) {
      kept.set(resident.getKey(), resident.getValue().kept());
    }
    return kept;
  }

  private void openRestaurants() {
    boss.put(BURGER + "/owner", "{\"account\": \"vine\"}");
    boss.put(PIZZA + "/owner", "{\"account\": \"vine\"}");
    vine.put(BURGER + "/hours", "{\"hours\": {\"mon-sun\": [[\"00:00\", \"00:00\"]]}}");
    vine.put(
        PIZZA + "/hours",
        """
        {"hours": {"tue-thu": [["12:00", "14:30"], ["17:00", "22:00"]], "fri": [["18:00", "02:00"]]}}
        """);
    vine.put(PIZZA + "/pause", "{\"until\": \"%s\"}".formatted(in(30, ChronoUnit.DAYS)));
    vine.put(
        BURGER + "/terms",
        """
        {"minimumOrderPence": 500,
         "bands": [{"minimumAmountPence": 0, "feePence": 250}, {"minimumAmountPence": 3000, "feePence": 0}]}
        """);
    String items = BURGER + "/menu/items";
    dish =
        vine.post(
                items,
                """
                {"category": "Specials", "name": "Crème brûlée 🍮", "pricePence": 495,
                 "diet": ["vegetarian"], "allergens": ["milk", "eggs"]}
                """)
            .path("id")
            .asText();
    vine.put(
        items + "/" + dish, "{\"pricePence\": 525, \"number\": \"18\", \"kitchenName\": \"焦糖布丁\"}");
    vine.post(
        BURGER + "/menu/option-groups",
        """
        {"name": "Dips", "repeatable": true, "free": 2, "choices": [{"name": "Aioli", "pricePence": 100, "max": 3}]}
        """);
    vine.put(items + "/" + dish + "/stock", "{\"portions\": 9}");
    vine.put(items + "/skin-on-chips/availability", "{\"inStock\": false}");
    boss.post("/v1/vouchers", "{\"code\": \"WELCOME-1\", \"discountPence\": 300, \"limit\": 3}");
  }

  /**
   * It comes early, because its purge empties the logs. Retention stays off: one day it would erase
   * the stored orders.
   */
  private void eraseGuest() {
    OldReleaseUser leaver = new OldReleaseUser("leaver", null, frontEnd, folder).following(guest);
    String collected = order(leaver, 1, "COLLECTION", null);
    List.of("accept", "prepare", "ready", "collect").forEach(word -> move(vine, collected, word));
    JsonNode asked = leaver.post("/v1/erasures", "{}");
    boss.awaitErasure(asked);
    boss.see("/v1/erasures/" + asked.path("id").asText());
  }

  private Instant in(int amount, ChronoUnit unit) {
    return clock.instant().plus(amount, unit).truncatedTo(ChronoUnit.SECONDS);
  }

  private void order() {
    String eaten = order(ann, 2, "DELIVERY", "\"WELCOME-1\"");
    List.of("accept", "prepare", "ready").forEach(word -> move(vine, eaten, word));
    List.of("claim", "release").forEach(word -> move(slow, eaten, word));
    List.of("claim", "pick-up", "deliver").forEach(word -> move(rider, eaten, word));
    ann.put("/v1/orders/" + eaten + "/review", "{\"stars\": 5, \"text\": \"Still warm.\"}");
    ann.post("/v1/orders/" + eaten + "/messages", text("Where is the sauce?"));
    vine.post("/v1/orders/" + eaten + "/messages", text("In the bag's pocket."));

    String refused = order(guest, 1, "DELIVERY", null);
    vine.post("/v1/orders/" + refused + "/reject", "{\"reason\": \"No beef left\"}");
    move(guest, order(guest, 2, "DELIVERY", null), "cancel");
    String carried = order(ann, 3, "DELIVERY", null);
    move(vine, carried, "accept");
    move(slow, carried, "claim");
    String cooking = order(guest, 4, "COLLECTION", null);
    List.of("accept", "prepare").forEach(word -> move(vine, cooking, word));
    vine.post(
        "/v1/orders/" + cooking + "/delay",
        "{\"readyAt\": \"%s\"}".formatted(in(1, ChronoUnit.HOURS)));
    vine.post(
        "/v1/orders/" + cooking + "/shorten",
        "{\"lines\": [{\"line\": 1, \"quantity\": 2}], \"reason\": \"No more beef\"}");
    orderForLater();
  }

  /** It is accepted, because it would expire before a later release reads it. */
  private void orderForLater() {
    vine.put(BURGER + "/slots", "{\"perQuarter\": 5}");
    String party =
        ann.post(
                "/v1/orders",
                """
                {"restaurantId": "dh1-3le-burger", "service": "COLLECTION", "wantedAt": "%s",
                 "lines": [{"itemId": "classic-beef-burger", "quantity": 9, "note": "Well done"}]}
                """
                    .formatted(in(9, ChronoUnit.DAYS)))
            .path("id")
            .asText();
    move(vine, party, "accept");
    String flooded = order(guest, 1, "COLLECTION", null);
    boss.post("/v1/orders/" + flooded + "/cancel", "{\"reason\": \"The street is flooded\"}");
  }

  private void workInKitchen() {
    vine.put(
        BURGER + "/vat",
        "{\"number\": \"GB123456789\", \"address\": \"1 Elvet Bridge\", \"rates\": [{\"of\": \"ALL_DISHES\", \"percent\": 20}]}");
    vine.post(BURGER + "/vouchers", "{\"code\": \"VINE-2\", \"discountPence\": 200, \"limit\": 5}");
    String invitation =
        """
        {"purpose": "STAFF", "restaurantId": "dh1-3le-burger", "job": "DRIVER"}
        """;
    String secret = vine.post("/v1/links", invitation).path("secret").asText();
    OldReleaseUser driver = account("driver", "COURIER");
    driver.post("/v1/links/use", "{\"secret\": \"%s\"}".formatted(secret));
    driver.see("/v1/sessions");
    String called =
        vine.post(
                "/v1/telephone-orders",
                """
                {"restaurantId": "dh1-3le-burger", "service": "COLLECTION",
                 "lines": [{"itemId": "classic-beef-burger", "quantity": 2}],
                 "deliverTo": {"name": "A caller", "phone": "01910000001"}}
                """)
            .path("id")
            .asText();
    List.of("prepare", "ready", "collect").forEach(word -> move(vine, called, word));
    vine.post("/v1/orders/" + called + "/refunds", "{\"reason\": \"Cold\"}");
    vine.see("/v1/orders/" + called + "/receipt");
    List.of("/vat", "/vouchers", "/staff").forEach(part -> vine.see(BURGER + part));
  }

  /**
   * @param voucher a JSON value
   */
  private String order(OldReleaseUser who, int burgers, String service, String voucher) {
    return who.post(
            "/v1/orders",
            """
            {"restaurantId": "dh1-3le-burger", "service": "%s", "postcode": "DH1 3LE",
             "lines": [{"itemId": "%s", "quantity": 1}, {"itemId": "classic-beef-burger", "quantity": %d}],
             "deliverTo": {"name": "Zoë O'Neil-Łukasz", "line1": "1 Palace Green", "phone": "01910000000"},
             "note": "Ring twice, café side", "tipPence": 150, "voucher": %s}
            """
                .formatted(service, dish, burgers, voucher))
        .path("id")
        .asText();
  }

  private static void move(OldReleaseUser who, String order, String word) {
    who.post("/v1/orders/" + order + "/" + word, "{}");
  }

  private void talk() {
    for (OldReleaseUser customer : List.of(ann, guest)) {
      customer.put("/v1/favourites/dh1-3le-burger", "{}");
      customer.put("/v1/favourites/dh1-3le-pizza", "{}");
      customer.delete("/v1/favourites/dh1-3le-pizza");
    }
    ann.post("/v1/names", "{\"kind\": \"RESTAURANT\", \"name\": \"The Vine\"}");
    ann.post("/v1/notices", text("first"));
    guest.post("/v1/notices", text("second"));
    ann.post("/v1/messages", "{\"to\": \"vine\", \"text\": \"Do you cater?\"}");
    String read = vine.get("/v1/messages").at("/items/0/id").asText();
    vine.post("/v1/messages/read", "{\"ids\": [\"%s\"]}".formatted(read));
    boss.post("/v1/broadcasts", text("Mind the ice"));
    vine.post(BURGER + "/broadcasts", text("New: crème brûlée"));
  }

  private void openShop() {
    boss.put("/v1/settings", "{\"publicUrl\": \"https://order.example.org\"}");
    vine.put(BURGER + "/shop", "{\"address\": \"burgers\"}");
    vine.put(
        BURGER + "/shop",
        "{\"address\": \"the-vine\", \"colour\": \"#1f7a4d\", \"logo\": \"%s\"}"
            .formatted(vine.upload(BURGER, 0x1F7A4D)));
    vine.put(
        BURGER + "/menu/items/" + dish + "/photo",
        "{\"picture\": \"%s\"}".formatted(vine.upload(BURGER, 0xE8C070)));
    vine.put(BURGER + "/payments", "{\"methods\": [\"CASH\", \"CARD_AT_DOOR\"]}");
  }

  /** No mail server is set and the pizzeria has no orders, so nothing is ever sent to these. */
  private void leaveContacts() {
    rider.put("/v1/email", "{\"email\": \"rider@example.com\"}");
    ann.post(
        "/v1/addresses",
        """
    {"name": "Ann Lee", "line1": "1 Palace Green", "postcode": "DH1 3LE", "doorNote": "Ring twice"}
    """);
    vine.post(
        "/v1/push-subscriptions",
        """
    {"endpoint": "https://push.example.com/vine", "purpose": "KITCHEN", "restaurantId": "dh1-3le-pizza",
     "auth": "BTBZMqHH6r4Tts7J_aSIgg",
     "p256dh": "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4"}
    """);
    vine.post(
        "/v1/webhooks",
        "{\"restaurantId\": \"dh1-3le-pizza\", \"url\": \"https://till.example.com/orders\"}");
  }

  private static String text(String text) {
    return "{\"text\": \"%s\"}".formatted(text);
  }

  private void look() {
    for (OldReleaseUser customer : List.of(ann, guest)) {
      customer.see("/v1/favourites");
      customer.see("/v1/orders?limit=100");
      for (JsonNode order : customer.get("/v1/orders?limit=100").path("items")) {
        String path = "/v1/orders/" + order.path("id").asText();
        List.of("", "/messages", "/basket").forEach(part -> customer.see(path + part));
      }
    }
    for (String restaurant : List.of(BURGER, PIZZA)) {
      List.of("", "/menu", "/reviews").forEach(part -> guest.see(restaurant + part));
      List.of("/orders?status=all&limit=100", "/menu/items", "/hours", "/pause", "/terms")
          .forEach(part -> vine.see(restaurant + part));
    }
    for (OldReleaseUser account : List.of(ann, boss, vine, rider, slow)) {
      account.see("/v1/sessions");
      account.see("/v1/messages?limit=100");
    }
    guest.see(BURGER + "/shop");
    guest.see(BURGER + "/payments");
    rider.see("/v1/email");
    ann.see("/v1/addresses");
    vine.see("/v1/push-subscriptions");
    vine.see("/v1/webhooks?restaurantId=dh1-3le-pizza");
    slow.see("/v1/deliveries?mine=true");
    guest.see("/v1/notices?limit=100");
    boss.see("/v1/accounts?limit=100");
    boss.see("/v1/record");
  }
}

package grapevine.frontend.api.office;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.SetStaffRole;
import grapevine.ordering.accounts.StaffRole;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What operators find with what people say on the phone. */
class BackOfficeApiTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private Shop shop;
  private String pie;

  @BeforeEach
  void open() {
    shop = new Shop(frontEnd);
    pie = shop.addDish("Pies", "Leek pie", 650);
  }

  @Test
  void an_order_is_found_by_what_its_customer_says() {
    JsonNode order = deliver(shop, pie, "Zoë O'Neil", "+44 (0)7700 900456");
    deliver(shop, pie, "Bob Ray", "0191 496 0000");
    String id = order.path("id").asText();
    String number = order.path("number").asText().toLowerCase(Locale.ROOT).replace(" ", "-");

    for (String said :
        List.of(id, number, "oneil zoe", "Zoe dh1", "07700 900456", "447700900456", "0456")) {
      assertThat(all("orders?q=" + encoded(said), "id")).as(said).containsExactly(id);
    }
    assertThat(all("orders?q=" + encoded("+44 191 496-0000"), "id")).hasSize(1).doesNotContain(id);
    assertThat(all("orders?q=dh13le", "id")).hasSize(2);
    assertThat(all("orders?q=DH13", "id")).isEmpty();
  }

  @Test
  void an_amended_order_is_found_by_its_present_and_its_earlier_details() {
    frontEnd.cluster().raiseLevel();
    String id = deliver(shop, pie, "Ann Lee", "07700 900301").path("id").asText();
    deliver(shop, pie, "Bob Ray", "0191 496 0000");
    shop.work(id, "accept");
    amend(id, "Cy Moss", "07700 900302", "4 Kiln Way");
    amend(id, "Di Frost", "07700 900303", "9 Quay Side");

    for (String said :
        List.of("di frost", "07700 900303", "9 quay", "frost dh1", "cy moss", "ann lee", "0301")) {
      assertThat(all("orders?q=" + encoded(said), "id")).as(said).containsExactly(id);
    }
    assertThat(all("orders?q=" + encoded("ann frost"), "id")).isEmpty();
  }

  @Test
  void a_pasted_number_finds_its_order_in_the_office_and_in_the_kitchen() {
    for (String phone :
        List.of(
            "07700 900305 ext 12",
            "01632 960306 or 07700 900306",
            "+44 7700 900307 x3",
            "07700 900308, 01632 960308",
            "07700\u2013900309")) {
      String id = deliver(shop, pie, "Ann", phone).path("id").asText();

      assertThat(all("orders?q=" + encoded(phone), "id")).as(phone).containsExactly(id);
      JsonNode inKitchen =
          done(
              frontEnd.get(
                  "/v1/restaurants/" + shop.id() + "/orders/search?q=" + encoded(phone),
                  "Authorization",
                  shop.owner()));
      assertThat(inKitchen.path("items")).as(phone).hasSize(1);
      assertThat(inKitchen.at("/items/0/id").asText()).isEqualTo(id);
    }
  }

  @Test
  void a_search_goes_back_as_many_days_as_asked_but_an_id_always_finds() {
    String id = deliver(shop, pie, "Ann", "07700 900123").path("id").asText();
    frontEnd.skipMillis(TimeUnit.HOURS.toMillis(25));

    assertThat(get("orders?q=ann").path("looked").asInt()).isZero();
    assertThat(all("orders?q=ann&days=2", "id")).containsExactly(id);
    assertThat(all("orders?q=" + id, "id")).containsExactly(id);
  }

  @Test
  void pages_go_through_all_restaurants_and_show_each_order_once() {
    Shop other = new Shop(frontEnd);
    String tart = other.addDish("Pies", "Tart", 400);
    List<String> here = new ArrayList<>();
    List<String> there = new ArrayList<>();
    for (int i = 0; i < 21; i++) {
      here.add(deliver(shop, pie, "Ann", "07700 900123").path("id").asText());
      there.add(deliver(other, tart, "Ann", "07700 900123").path("id").asText());
    }
    List<String> both = Stream.concat(here.stream(), there.stream()).toList();

    JsonNode first = get("orders?q=ann");
    assertThat(first.path("looked").asInt()).isEqualTo(20);
    assertThat(first.path("restaurantsLeft").asInt()).isGreaterThanOrEqualTo(2);
    assertThat(all("orders?q=ann", "id")).containsExactlyInAnyOrderElementsOf(both);
    assertThat(all("orders?restaurantId=" + other.id(), "id"))
        .containsExactlyInAnyOrderElementsOf(there);
    frontEnd.skipMillis(TimeUnit.MINUTES.toMillis(3));
    assertThat(stuck("UNANSWERED")).containsExactlyInAnyOrderElementsOf(both);
  }

  @Test
  void an_order_is_stuck_for_one_reason_until_somebody_acts() {
    String id = deliver(shop, pie, "Ann", "07700 900123").path("id").asText();
    assertThat(reasons(id)).isEmpty();
    frontEnd.skipMillis(TimeUnit.MINUTES.toMillis(3));
    assertThat(reasons(id)).containsExactly("UNANSWERED");
    shop.work(id, "accept", "prepare");
    frontEnd.skipMillis(TimeUnit.MINUTES.toMillis(15));
    assertThat(reasons(id)).isEmpty();
    frontEnd.skipMillis(TimeUnit.HOURS.toMillis(1));
    assertThat(reasons(id)).containsExactly("LATE");
    shop.work(id, "ready");
    assertThat(reasons(id)).containsExactly("NO_COURIER");
    frontEnd.skipMillis(TimeUnit.HOURS.toMillis(1));
    assertThat(reasons(id)).containsExactly("NO_COURIER");
    shop.work(id, "hand-over");
    assertThat(reasons(id)).containsExactly("LATE");
    shop.work(id, "pick-up", "deliver");
    assertThat(reasons(id)).isEmpty();
  }

  @Test
  void a_delivery_on_a_way_of_unknown_length_is_late_only_after_an_hour() {
    shop.put("/profile", "{'postcode':'LS6 2UE','outcodes':['LS6']}");
    String id =
        done(shop.order(
                "ann", shop.basket(pie).put("service", "DELIVERY").put("postcode", "LS6 1AB")))
            .path("id")
            .asText();
    shop.work(id, "accept", "prepare", "ready", "hand-over", "pick-up");
    frontEnd.skipMillis(TimeUnit.MINUTES.toMillis(50));
    assertThat(reasons(id)).isEmpty();
    frontEnd.skipMillis(TimeUnit.MINUTES.toMillis(11));
    assertThat(reasons(id)).containsExactly("LATE");
  }

  @Test
  void an_order_for_later_is_not_stuck_before_its_time() {
    ObjectNode basket = shop.basket(pie);
    long quarter = TimeUnit.MINUTES.toMillis(15);
    basket.put("wantedAt", Rfc3339.ofMillis((frontEnd.nowMillis() / quarter + 20) * quarter));
    String id = done(shop.order("ann", basket)).path("id").asText();
    shop.work(id, "accept");
    frontEnd.skipMillis(TimeUnit.HOURS.toMillis(4));
    assertThat(reasons(id)).isEmpty();
    frontEnd.skipMillis(TimeUnit.HOURS.toMillis(2));
    assertThat(reasons(id)).containsExactly("LATE");
  }

  @Test
  void a_restaurant_is_found_even_while_it_is_off_the_lists() {
    shop.put("/profile", "{'name':'Café Oak','phone':'0191 334 2000','address':'2 Mill Lane'}");
    shop.put("/listed", "{'listed':false}");

    for (String said : List.of("cafe", "+44191 3342000", "dh1 3le", "mill lane", shop.id())) {
      assertThat(all("restaurants?q=" + encoded(said), "id")).as(said).containsExactly(shop.id());
    }
    assertThat(all("restaurants?q=oak", "listed")).containsExactly("false");
    assertThat(all("restaurants", "id")).contains(shop.id(), FakeCluster.RESTAURANT);
  }

  @Test
  void a_street_is_found_in_its_long_and_its_short_form() {
    shop.put("/profile", "{'name':'Yard Pies','address':'7 St. David\u2019s Rd, Mill Lane'}");

    for (String said : List.of("st davids road", "saint david's rd", "davids mill ln")) {
      assertThat(all("restaurants?q=" + encoded(said), "id")).as(said).containsExactly(shop.id());
    }
    shop.put("/profile", "{'name':'Yard Pies','address':'7 Mill Lane'}");
    assertThat(all("restaurants?q=" + encoded("yard pies road"), "id")).isEmpty();
  }

  @Test
  void an_own_driver_waits_for_no_approval() {
    frontEnd.cluster().raiseLevel();
    signUp("Cy Rider", "COURIER", frontEnd.bearer("ann", Role.CUSTOMER));
    String id = all("accounts?approval=WAITING", "id").get(0);

    frontEnd.cluster().force(new SetStaffRole(shop.id(), id, StaffRole.DRIVER));
    assertThat(all("accounts?approval=WAITING", "id")).isEmpty();
    assertThat(all("accounts?q=rider", "approval")).containsExactly("WAITING");

    frontEnd.cluster().force(new SetStaffRole(shop.id(), id, null));
    assertThat(all("accounts?approval=WAITING", "id")).containsExactly(id);
  }

  @Test
  void couriers_wait_until_an_operator_has_decided() {
    frontEnd.cluster().raiseLevel();
    signUp("Cy Rider", "COURIER", frontEnd.bearer("ann", Role.CUSTOMER));
    signUp("Di Rider", "CUSTOMER", operator());
    assertThat(all("accounts?q=rider", "name")).containsExactly("Di Rider", "Cy Rider");
    assertThat(all("accounts?approval=WAITING", "name")).containsExactly("Cy Rider");

    done(
        frontEnd.put(
            "/v1/accounts/Cy%20Rider/approval",
            "{\"approved\":true}", "Authorization", operator()));

    assertThat(all("accounts?approval=WAITING", "name")).isEmpty();
    assertThat(all("accounts?approval=APPROVED&q=rider", "name")).containsExactly("Cy Rider");
  }

  @Test
  void an_operator_works_in_a_kitchen_only_after_becoming_its_owner() {
    signUp("Boss", "OPERATOR", operator());
    String login = "{\"name\":\"Boss\",\"password\":\"correct horse\"}";
    String boss = "Bearer " + frontEnd.post("/v1/sessions", login).text("session");
    done(shop.post("/v1/restaurants", "{\"name\":\"Elm\",\"postcode\":\"DH1 3LE\"}", boss));
    String order = "/v1/orders/" + deliver(shop, pie, "Ann", "07700 900123").path("id").asText();
    assertThat(frontEnd.get("/v1/sessions", "Authorization", boss).json().path("restaurants"))
        .isEmpty();
    assertThat(shop.post(order + "/accept", "{}", boss).refusal()).isEqualTo("403 NOT_ALLOWED");

    done(
        frontEnd.put(
            "/v1/restaurants/" + shop.id() + "/owner",
            "{\"account\":\"boss\"}",
            "Authorization",
            boss));

    assertThat(
            frontEnd
                .get("/v1/sessions", "Authorization", boss)
                .json()
                .at("/restaurants/0")
                .asText())
        .isEqualTo(shop.id());
    assertThat(all("restaurants?q=oak", "owner")).containsExactly("Boss");
    for (String command : List.of("accept", "prepare", "ready", "hand-over", "pick-up")) {
      done(shop.post(order + "/" + command, "{}", boss));
    }
    assertThat(shop.post(order + "/deliver", "{}", boss).text("status")).isEqualTo("COMPLETED");
  }

  @Test
  void wrong_parameters_are_refused() {
    for (String wrong :
        List.of(
            "stuck",
            "stuck?reason=late",
            "stuck?reason=LATE&cursor=none",
            "accounts?approval=SOON",
            "accounts?cursor=none",
            "orders?days=0",
            "restaurants?q=" + "a".repeat(101))) {
      assertThat(frontEnd.get("/v1/office/" + wrong, "Authorization", operator()).refusal())
          .as(wrong)
          .isEqualTo("400 PARAMETER_INVALID");
    }
  }

  private JsonNode deliver(Shop from, String dish, String name, String phone) {
    ObjectNode order = from.basket(dish).put("service", "DELIVERY");
    order.putObject("deliverTo").put("name", name).put("line1", "North Lodge").put("phone", phone);
    return done(from.post("/v1/orders", order.toString(), frontEnd.bearer("ann", Role.CUSTOMER)));
  }

  private void signUp(String name, String role, String by) {
    String account = "{\"name\":\"%s\",\"password\":\"correct horse\",\"role\":\"%s\"}";
    done(shop.post("/v1/accounts", account.formatted(name, role), by));
  }

  private List<String> reasons(String orderId) {
    return Stream.of("UNANSWERED", "NO_COURIER", "LATE")
        .filter(reason -> stuck(reason).contains(orderId))
        .toList();
  }

  private List<String> stuck(String reason) {
    return all("stuck?reason=" + reason, "id");
  }

  /** One field of the items of all pages. */
  private List<String> all(String path, String field) {
    List<String> found = new ArrayList<>();
    for (JsonNode page = get(path);
        ;
        page = get(path + "&cursor=" + page.path("nextCursor").asText())) {
      page.path("items").forEach(item -> found.add(item.path(field).asText()));
      if (page.path("nextCursor").isNull()) {
        return found;
      }
    }
  }

  private JsonNode get(String path) {
    return done(frontEnd.get("/v1/office/" + path, "Authorization", operator()));
  }

  private String operator() {
    return frontEnd.bearer("op", Role.OPERATOR);
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private void amend(String id, String name, String phone, String street) {
    String body =
        "{\"deliverTo\":{\"name\":\"%s\",\"phone\":\"%s\",\"line1\":\"%s\"},\"postcode\":\"DH1 3LE\"}"
            .formatted(name, phone, street);
    done(shop.post("/v1/orders/" + id + "/amend", body, shop.owner()));
  }
}

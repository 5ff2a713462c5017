package grapevine.frontend.api.takings;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.region.Region;
import grapevine.frontend.fake.Basket;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.orders.OrderNumber;
import grapevine.ordering.orders.OrderStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import okhttp3.Response;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Past orders, takings and files, for a restaurant's owner. */
class TakingsApiTest {
  private static final String RESTAURANT = "/v1/restaurants/" + FakeCluster.RESTAURANT;

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private String[] owner;
  private int keys;

  @BeforeEach
  void own() {
    owner = new String[] {"Authorization", frontEnd.bearer("owner", Role.RESTAURANT)};
    frontEnd.cluster().give(FakeCluster.RESTAURANT, "owner");
  }

  private String place(String name, String phone, String note) {
    String order =
        Basket.order("\"note\":\"" + note + "\"")
            .replace("\"name\":\"Ann\"", "\"name\":\"" + name + "\"")
            .replace("07700 900123", phone);
    return frontEnd.post("/v1/orders", order, "Idempotency-Key", "k" + ++keys).text("id");
  }

  private List<String> search(String text) {
    return list("q=" + text);
  }

  private List<String> list(String query) {
    HttpAnswer found = frontEnd.get(RESTAURANT + "/orders/search?" + query, owner);
    List<String> ids = new ArrayList<>();
    for (JsonNode order : found.json().path("items")) {
      ids.add(order.path("id").asText());
    }
    return ids;
  }

  private String export(String query) throws IOException {
    try (Response file = frontEnd.stream(RESTAURANT + "/orders/export" + query, owner)) {
      assertThat(file.header("Content-Type")).startsWith("text/csv");
      // Not string(), which would drop the byte order mark.
      return new String(file.body().bytes(), java.nio.charset.StandardCharsets.UTF_8);
    }
  }

  @Test
  void an_order_is_found_by_number_name_phone_or_dish() {
    String zoe = place("Zo\u00eb \u00dcnal", "+44 191 334 2000", "");
    String bob = place("Bob", "07700 900123", "");
    frontEnd.cluster().move(bob, OrderStatus.COMPLETED);
    String number = OrderNumber.of(bob).replace(" ", "").toLowerCase(java.util.Locale.ROOT);
    assertThat(search(number)).contains(bob).doesNotContain(zoe);
    assertThat(search("zoe")).containsExactly(zoe);
    assertThat(search("01913342000")).containsExactly(zoe);
    assertThat(search("900123")).containsExactly(bob);
    assertThat(search("chana")).containsExactly(bob, zoe);
    assertThat(search("chana%20bob")).containsExactly(bob);
    assertThat(search("pizza")).isEmpty();
    assertThat(frontEnd.get(RESTAURANT + "/orders/search?q=x", owner).refusal())
        .isEqualTo("400 PARAMETER_INVALID");
    assertThat(search("x".repeat(100))).isEmpty();
    assertThat(frontEnd.get(RESTAURANT + "/orders/search?q=" + "x".repeat(101), owner).refusal())
        .isEqualTo("400 PARAMETER_INVALID");
  }

  @Test
  void a_search_can_leave_out_newer_days() {
    String old = place("Ann", "07700 900123", "");
    BusinessDay today = BusinessDay.at(frontEnd.nowMillis(), Region.byDefault().zone());
    assertThat(search("ann&to=" + today.date())).containsExactly(old);
    assertThat(search("ann&to=" + today.plus(-1).date())).isEmpty();
    assertThat(frontEnd.get(RESTAURANT + "/orders/search?q=ann&to=soon", owner).refusal())
        .isEqualTo("400 PARAMETER_INVALID");
  }

  @Test
  void the_orders_of_a_period_are_listed_without_a_search_text() {
    String first = place("Ann", "07700 900123", "");
    BusinessDay day = BusinessDay.at(frontEnd.nowMillis(), Region.byDefault().zone());
    frontEnd.setClock(frontEnd.nowMillis() + Duration.ofDays(1).toMillis());
    owner = new String[] {"Authorization", frontEnd.bearer("owner", Role.RESTAURANT)};
    String second = place("Bob", "07700 900124", "");
    String path = RESTAURANT + "/orders/search";

    assertThat(list("from=" + day.date())).containsExactly(second, first);
    assertThat(search("ann&from=" + day.date())).containsExactly(first);
    assertThat(list("from=" + day.date() + "&to=" + day.date())).containsExactly(first);
    assertThat(list("from=" + day.plus(1).date())).containsExactly(second);
    assertThat(frontEnd.get(path + "?from=2026-12-02&to=2026-12-01", owner).refusal())
        .isEqualTo("400 PARAMETER_INVALID");
    assertThat(frontEnd.get(path, owner).refusal()).isEqualTo("400 PARAMETER_INVALID");
  }

  @Test
  void a_day_of_orders_opens_right_in_a_spreadsheet() throws IOException {
    place("Zo\u00eb", "01913342000", "=1+1");
    String file = export("");
    assertThat(file).startsWith("\uFEFFNumber,Placed (London),");
    assertThat(file).contains(",Zo\u00eb,01913 342000,1 Stockton Road,", ",'=1+1,", ",20.35,");
    assertThat(file.lines()).hasSize(2);
    BusinessDay today = BusinessDay.at(frontEnd.nowMillis(), Region.byDefault().zone());
    assertThat(export("?from=" + today.plus(-1).date()).lines()).hasSize(1);
    assertThat(export("?from=" + today.plus(-1).date() + "&to=" + today.date()).lines()).hasSize(2);
    assertThat(
            frontEnd
                .get(RESTAURANT + "/orders/export?from=2026-01-01&to=2026-12-31", owner)
                .refusal())
        .isEqualTo("400 PARAMETER_INVALID");
  }

  @Test
  void takings_are_the_sums_of_completed_orders() {
    frontEnd.cluster().move(place("Ann", "07700 900123", ""), OrderStatus.COMPLETED);
    place("Bob", "07700 900123", "");
    BusinessDay today = BusinessDay.at(frontEnd.nowMillis(), Region.byDefault().zone());
    HttpAnswer day = frontEnd.get(RESTAURANT + "/takings", owner);
    assertThat(day.text("from")).isEqualTo(today.date().toString());
    assertThat(day.json().path("orders").asInt()).isEqualTo(1);
    assertThat(day.json().path("totalPence").asInt()).isEqualTo(2035);
    assertThat(day.json().path("open").asInt()).isEqualTo(1);
    assertThat(day.json().at("/services/0/service").asText()).isEqualTo("DELIVERY");
    assertThat(day.json().at("/dishes/0/quantity").asInt()).isEqualTo(2);
    HttpAnswer year =
        frontEnd.get(
            RESTAURANT + "/takings?from=" + today.plus(-365).date() + "&to=" + today.date(), owner);
    assertThat(year.json().path("orders").asInt()).isEqualTo(1);
  }

  @Test
  void only_the_owner_looks_them_up() {
    String[] rival = {"Authorization", frontEnd.bearer("rival", Role.RESTAURANT)};
    for (String path : List.of("/orders/search?q=ann", "/orders/export", "/takings")) {
      assertThat(frontEnd.get(RESTAURANT + path).refusal()).isEqualTo("401 LOGIN_REQUIRED");
      assertThat(frontEnd.get(RESTAURANT + path, rival).refusal()).isEqualTo("403 NOT_ALLOWED");
    }
  }
}

package grapevine.frontend.api.reviews;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.ordering.accounts.Role;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A restaurant answers a review. */
class ReviewAnswerTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private Shop shop;
  private String order;

  @BeforeEach
  void eat() {
    frontEnd.cluster().raiseLevel();
    shop = new Shop(frontEnd);
    order = shop.order("ann", shop.basket(shop.addDish("Pies", "Leek pie", 600))).text("id");
    shop.work(order, "accept", "prepare", "ready", "collect");
    review(2);
  }

  private void review(int stars) {
    Shop.done(
        frontEnd.put(
            "/v1/orders/" + order + "/review",
            "{\"stars\":" + stars + "}",
            "Authorization",
            frontEnd.bearer("ann", Role.CUSTOMER)));
  }

  private JsonNode shown() {
    return frontEnd.get("/v1/restaurants/" + shop.id() + "/reviews").json().at("/items/0");
  }

  private void answer(String json) {
    shop.put("/reviews/" + shown().path("id").asText() + "/answer", "{'text':" + json + "}");
  }

  @Test
  void everybody_sees_the_newest_answer_but_not_the_orders_id() {
    answer("'Sorry'");
    answer("'Sorry.\\nCome again'");
    assertThat(shown().at("/answer/text").asText()).isEqualTo("Sorry.\nCome again");
    assertThat(shown().at("/answer/reviewChanged").asBoolean()).isFalse();
    assertThat(order).doesNotContain(shown().path("id").asText());
    answer("null");
    assertThat(shown().has("answer")).isFalse();
  }

  @Test
  void an_answer_stays_and_is_marked_when_the_review_changes() {
    answer("'Sorry'");
    review(5);
    assertThat(shown().at("/answer/reviewChanged").asBoolean()).isTrue();
    answer("'Thank you'");
    assertThat(shown().at("/answer/reviewChanged").asBoolean()).isFalse();
  }

  @Test
  void a_restaurant_can_answer_only_its_own_reviews() {
    String other = frontEnd.bearer("other", Role.RESTAURANT);
    frontEnd.cluster().give(FakeCluster.RESTAURANT, "other");
    for (String id : List.of(shown().path("id").asText(), order.substring(2), "none")) {
      String path = "/v1/restaurants/" + FakeCluster.RESTAURANT + "/reviews/" + id + "/answer";
      assertThat(
              frontEnd
                  .put(path, "{\"text\":\"Ours are better\"}", "Authorization", other)
                  .refusal())
          .isEqualTo("404 REVIEW_UNKNOWN");
    }
  }
}

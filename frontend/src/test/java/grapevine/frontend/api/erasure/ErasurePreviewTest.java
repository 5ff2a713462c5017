package grapevine.frontend.api.erasure;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.frontend.fake.Basket;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.accounts.Role;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An operator learns whom an erasure would take. */
class ErasurePreviewTest {
  private static final String PATH = "/v1/erasure-preview?";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  @Test
  void it_names_the_account_behind_an_order_and_counts_each_order_once() {
    Person operator = Person.withCredential(frontEnd);
    Person ann = Person.account(frontEnd, "ann", Role.CUSTOMER);
    String first = order(ann);
    order(ann);
    String guests = order(Person.guest(frontEnd));

    assertThat(shown(operator, "account=ann")).isEqualTo("ann 2");
    assertThat(shown(operator, "orderIds=" + first)).isEqualTo("- 1");
    assertThat(shown(operator, "wholeCustomer=true&orderIds=" + first + "," + guests))
        .isEqualTo("ann 3");
    assertThat(operator.get(PATH + "account=bob").refusal()).isEqualTo("404 ACCOUNT_UNKNOWN");
    assertThat(operator.get(PATH + "orderIds=o-1").refusal()).isEqualTo("404 ORDER_UNKNOWN");
    assertThat(operator.get(PATH + "account=ann&orderIds=" + first).status()).isEqualTo(400);
    assertThat(ann.get(PATH + "account=ann").refusal()).isEqualTo("403 NOT_ALLOWED");
  }

  private static String order(Person person) {
    return done(person.post("/v1/orders", Basket.order())).path("id").asText();
  }

  private static String shown(Person operator, String query) {
    JsonNode preview = done(operator.get(PATH + query));
    return preview.at("/account/name").asText("-") + " " + preview.path("orders");
  }
}

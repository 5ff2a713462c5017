package grapevine.frontend.api.accounts;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.frontend.fake.Takeaway;
import grapevine.ordering.accounts.Role;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** After a sign-up, the guest's id alone opens nothing new. */
class GuestAfterSignUpTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private Takeaway takeaway;
  private Person guest;
  private Person account;
  private String before;

  @BeforeEach
  void orderAndSignUp() {
    takeaway = new Takeaway(frontEnd);
    guest = Person.guest(frontEnd);
    before = takeaway.place(guest);
    account = guest.signUp("Ada", Role.CUSTOMER);
  }

  @Test
  void the_guests_id_opens_no_order_of_the_account() {
    String id = takeaway.place(account);
    String order = "/v1/orders/" + id;
    assertThat(
            List.of(
                guest.get(order),
                guest.get(order + "/basket"),
                guest.get(order + "/messages"),
                guest.get(order + "/events"),
                guest.get("/v1/events?watch=order:" + id),
                guest.post(order + "/messages", "{'text':'Hello'}"),
                guest.put(order + "/review", "{'stars':1}"),
                guest.command(id, "cancel")))
        .extracting(HttpAnswer::refusal)
        .containsOnly("404 ORDER_UNKNOWN");
    assertThat(guest.get("/v1/orders/" + before).status()).isEqualTo(200);
    assertThat(account.ids("/v1/orders")).containsExactly(id, before);
    assertThat(account.get(order + "/basket").status()).isEqualTo(200);
  }

  @Test
  void the_guests_list_does_not_hint_at_the_accounts_orders() {
    for (int n = 0; n < 3; n++) {
      takeaway.place(account);
    }
    JsonNode page = guest.get("/v1/orders?limit=1").json();
    assertThat(page.at("/items/0/id").asText()).isEqualTo(before);
    assertThat(page.path("nextCursor").isNull()).isTrue();
  }

  @Test
  void the_guests_id_shows_no_favourite_of_the_account() {
    String later = new Shop(frontEnd).id();
    done(guest.put("/v1/favourites/" + takeaway.id(), "{}"));
    done(account.put("/v1/favourites/" + later, "{}"));
    assertThat(account.ids("/v1/favourites")).containsExactly(later, takeaway.id());

    done(account.delete("/v1/favourites/" + takeaway.id()));

    assertThat(account.ids("/v1/favourites")).containsExactly(later);
    assertThat(guest.ids("/v1/favourites")).containsExactly(takeaway.id());
  }

  @Test
  void a_second_account_of_the_guest_gets_nothing_of_the_first() {
    String id = takeaway.place(account);
    Person second = guest.signUp("Eve", Role.CUSTOMER);
    assertThat(second.ids("/v1/orders")).isEmpty();
    assertThat(second.get("/v1/orders/" + id).refusal()).isEqualTo("404 ORDER_UNKNOWN");
  }
}

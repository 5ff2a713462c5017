package grapevine.frontend.api.deliveries;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.StreamedEvent;
import grapevine.frontend.fake.Takeaway;
import grapevine.ordering.accounts.ApproveCourier;
import grapevine.ordering.accounts.Role;
import java.io.IOException;
import okhttp3.Response;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who may take the deliveries that are offered to all. */
@Timeout(60)
class ApprovalTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private Takeaway takeaway;

  @BeforeEach
  void open() {
    takeaway = new Takeaway(frontEnd);
  }

  @Test
  void a_courier_who_signs_up_works_once_an_operator_has_approved() {
    String id = takeaway.accepted();
    Person cat = Person.guest(frontEnd).signUp("Cat", Role.COURIER);
    assertThat(cat.get("/v1/sessions").text("deliversForAll")).isEqualTo("false");
    assertThat(cat.get("/v1/deliveries?postcode=DH13LE").refusal()).isEqualTo("403 NOT_APPROVED");

    assertThat(approve("cat", true).text("approval")).isEqualTo("APPROVED");

    assertThat(cat.ids("/v1/deliveries")).containsExactly(id);
    cat.work(id, "claim");
  }

  @Test
  void a_courier_whom_an_operator_creates_is_approved() {
    String id = takeaway.accepted();
    assertThat(takeaway.operator().signUp("Cat", Role.COURIER).ids("/v1/deliveries"))
        .containsExactly(id);
  }

  @Test
  void only_couriers_are_approved() {
    Person.account(frontEnd, "ann", Role.CUSTOMER);
    assertThat(approve("ann", true).refusal()).isEqualTo("404 ACCOUNT_UNKNOWN");
    assertThat(approve("nobody", true).refusal()).isEqualTo("404 ACCOUNT_UNKNOWN");
  }

  @Test
  void the_setting_opens_the_cluster_to_those_who_wait_but_not_to_the_withdrawn() {
    Person waiting = Person.account(frontEnd, "wes", Role.COURIER);
    Person withdrawn = takeaway.courier("wyn");
    done(approve("wyn", false));
    done(takeaway.operator().put("/v1/settings", "{'openToCouriers':true}"));

    assertThat(waiting.get("/v1/deliveries").status()).isEqualTo(200);
    assertThat(withdrawn.get("/v1/deliveries").refusal()).isEqualTo("403 NOT_APPROVED");
  }

  @Test
  void a_withdrawn_courier_loses_the_delivery_and_the_kitchen_can_offer_it_again() {
    String id = takeaway.accepted();
    Person cat = takeaway.courier("cat");
    cat.work(id, "claim");

    done(approve("cat", false));

    assertThat(cat.ids("/v1/deliveries?mine=true")).isEmpty();
    assertThat(cat.get("/v1/orders/" + id).refusal()).isEqualTo("404 ORDER_UNKNOWN");
    assertThat(cat.command(id, "claim").refusal()).isEqualTo("403 NOT_APPROVED");
    takeaway.owner().work(id, "take-back");
    assertThat(takeaway.courier("dan").ids("/v1/deliveries")).containsExactly(id);
  }

  @ParameterizedTest
  @ValueSource(strings = {"offers", "offers:DH13LE:3000", "claimed", "order:"})
  void a_withdrawn_couriers_stream_ends(String thing) throws IOException {
    String id = takeaway.accepted();
    Person cat = takeaway.courier("cat");
    cat.work(id, "claim");
    try (Response stream = cat.watch(thing.endsWith(":") ? thing + id : thing)) {
      assertThat(StreamedEvent.next(stream).name()).isEqualTo("list");

      // As if at another front end.
      frontEnd.cluster().force(new ApproveCourier("cat", false));

      StreamedEvent.requireEnd(stream);
    }
  }

  @Test
  void the_stream_of_a_courier_who_waits_ends_when_the_cluster_closes() throws IOException {
    done(takeaway.operator().put("/v1/settings", "{'openToCouriers':true}"));
    try (Response stream = Person.account(frontEnd, "wes", Role.COURIER).watch("offers")) {
      StreamedEvent.next(stream);
      done(takeaway.operator().put("/v1/settings", "{'openToCouriers':false}"));
      StreamedEvent.requireEnd(stream);
    }
  }

  private HttpAnswer approve(String name, boolean isApproved) {
    return takeaway
        .operator()
        .put("/v1/accounts/" + name + "/approval", "{'approved':" + isApproved + "}");
  }
}

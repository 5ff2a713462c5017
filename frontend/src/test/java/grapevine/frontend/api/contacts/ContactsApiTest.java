package grapevine.frontend.api.contacts;

import static grapevine.frontend.api.contacts.Listeners.subscribe;
import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.net.OutboundDestination;
import grapevine.frontend.fake.Devices;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.webhooks.SetAddressAllowlist;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Saved addresses and push subscriptions: whose they are, and what is refused. */
class ContactsApiTest {
  private static final String ADDRESSES = "/v1/addresses";
  private static final String SUBSCRIPTIONS = "/v1/push-subscriptions";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();
  private Person ann;

  @BeforeEach
  void logIn() {
    frontEnd.cluster().raiseLevel();
    ann = Person.account(frontEnd, "ann", Role.CUSTOMER);
  }

  @Test
  void an_address_is_saved_once_however_it_is_spelled_and_the_last_used_comes_first() {
    save("1 North Road", "DH1 3LE");
    save("2 South Street", "DH1 3LE");

    JsonNode saved = done(save("1, north  road", "dh13le"));

    assertThat(saved.findValuesAsText("line1")).hasSize(2).last().isEqualTo("2 South Street");
    assertThat(saved.findValuesAsText("postcode")).containsOnly("DH1 3LE");
    assertThat(Person.account(frontEnd, "bob", Role.CUSTOMER).ids(ADDRESSES)).isEmpty();
    assertThat(save("1 North Road", "nowhere").refusal()).isEqualTo("422 POSTCODE_INVALID");
  }

  @Test
  void an_eleventh_address_is_refused_until_one_is_removed() {
    for (int i = 1; i <= 10; i++) {
      done(save(i + " North Road", "DH1 3LE"));
    }
    assertThat(save("11 North Road", "DH1 3LE").refusal()).isEqualTo("409 ADDRESSES_FULL");
    done(save("1 North Road", "DH1 3LE"));

    done(ann.delete(ADDRESSES + "/" + ann.ids(ADDRESSES).get(0)));

    assertThat(done(save("11 North Road", "DH1 3LE")).findValuesAsText("line1"))
        .hasSize(10)
        .doesNotContain("1 North Road");
  }

  @Test
  void a_browser_has_one_subscription_and_the_oldest_of_ten_makes_room() {
    String first = subscribe(ann, "phone0", "CUSTOMER", "");
    assertThat(subscribe(ann, "phone0", "CUSTOMER", "")).isEqualTo(first);
    assertThat(ann.ids(SUBSCRIPTIONS)).containsExactly(first);

    for (int i = 1; i <= 10; i++) {
      subscribe(ann, "phone" + i, "CUSTOMER", "");
    }

    assertThat(ann.ids(SUBSCRIPTIONS)).hasSize(10).doesNotContain(first);
    assertThat(done(ann.get(SUBSCRIPTIONS)).toString()).doesNotContain("example.com");
  }

  @Test
  void only_its_person_can_end_a_subscription() {
    String id = subscribe(ann, "phone", "CUSTOMER", "");

    done(Person.guest(frontEnd).delete(SUBSCRIPTIONS + "/" + id));
    assertThat(ann.ids(SUBSCRIPTIONS)).containsExactly(id);
    done(ann.delete(SUBSCRIPTIONS + "/" + id));

    assertThat(ann.ids(SUBSCRIPTIONS)).isEmpty();
  }

  @Test
  void an_endpoint_is_checked_like_the_address_of_a_webhook() {
    String own = frontEnd.url().replaceFirst("^http://", "");
    String toOwn =
        Devices.of("phone", "CUSTOMER", "").replace("https://push.example.com", "http://" + own);
    HttpAnswer refused = ann.post(SUBSCRIPTIONS, toOwn);
    assertThat(refused.refusal()).isEqualTo("400 FIELD_INVALID");
    assertThat(refused.text("pointer")).isEqualTo("/endpoint");

    frontEnd.cluster().force(new SetAddressAllowlist(List.of(OutboundDestination.exception(own))));

    assertThat(ann.post(SUBSCRIPTIONS, toOwn).status()).isEqualTo(200);
  }

  @Test
  void keys_that_no_browser_gives_are_refused() {
    HttpAnswer refused =
        ann.post(SUBSCRIPTIONS, Devices.of("phone", "CUSTOMER", "").replace("BTBZ", ""));

    assertThat(refused.refusal()).isEqualTo("400 FIELD_INVALID");
    assertThat(refused.text("pointer")).isEqualTo("/auth");
  }

  private HttpAnswer save(String line1, String postcode) {
    return ann.post(
        ADDRESSES, "{'name':'Ann','line1':'%s','postcode':'%s'}".formatted(line1, postcode));
  }
}

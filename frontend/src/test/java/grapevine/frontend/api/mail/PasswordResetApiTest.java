package grapevine.frontend.api.mail;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.mail.Mail;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Who gets a password reset link by email, and when the link stops working. */
class PasswordResetApiTest extends MailFixture {
  @Test
  void a_reset_goes_to_a_confirmed_address_works_once_and_is_answered_alike_for_every_name() {
    Person ann = Person.guest(frontEnd).signUp("Ann", Role.CUSTOMER);
    String confirming = link(ann, ANN);
    JsonNode unconfirmed = reset("Ann");
    assertThat(sent()).isEmpty();
    done(confirm(confirming, FakeCluster.PASSWORD));

    assertThat(reset(" ann")).isEqualTo(unconfirmed).isEqualTo(reset("Nobody"));

    String use = "{'secret':'" + secretIn(next(), "join") + "','password':'three new words'}";
    done(Person.guest(frontEnd).post("/v1/links/use", use));
    done(ann.tryLogIn("Ann", "three new words"));
    assertThat(Person.guest(frontEnd).post("/v1/links/use", use).refusal())
        .isEqualTo("410 LINK_GONE");
    IntStream.range(0, 5).forEach(i -> reset("Ann"));
    assertThat(sent()).hasSize(2);
  }

  @Test
  void a_reset_by_address_goes_to_the_last_account_that_has_confirmed_it_and_still_has_it() {
    Person ann = Person.guest(frontEnd).signUp("Ann", Role.CUSTOMER);
    String confirming = link(ann, ANN);
    JsonNode unconfirmed = reset(ANN);
    assertThat(sent()).isEmpty();
    done(confirm(confirming, FakeCluster.PASSWORD));
    Person bob = Person.guest(frontEnd).signUp("Bob", Role.CUSTOMER);
    done(confirm(link(bob, ANN), FakeCluster.PASSWORD));
    done(confirm(link(Person.guest(frontEnd), ANN), null));

    assertThat(reset(" Ann@Example.org")).isEqualTo(unconfirmed).isEqualTo(reset("no@example.org"));
    assertThat(next().text()).contains("account \"Bob\"");
    done(confirm(linkReplacing(ANN, bob, "bob@example.org"), FakeCluster.PASSWORD));
    reset(ANN);
    Mail mail = next();
    assertThat(mail.to()).isEqualTo(ANN);
    assertThat(mail.text()).contains("account \"Ann\"");
  }

  @Test
  void a_stolen_session_cannot_get_a_reset_to_another_address() {
    Person ann = Person.guest(frontEnd).signUp("Ann", Role.CUSTOMER);
    String own = link(ann, ANN);
    done(confirm(own, FakeCluster.PASSWORD));

    String thiefs = linkReplacing(ANN, ann, "thief@example.org");

    assertThat(confirm(thiefs, null).text("pointer")).isEqualTo("/password");
    assertThat(confirm(thiefs, "a good guess").text("pointer")).isEqualTo("/password");
    assertThat(confirm(own, FakeCluster.PASSWORD).refusal()).isEqualTo("410 LINK_GONE");
    reset("Ann");
    assertThat(sent()).isEmpty();
  }

  @Test
  void a_reset_link_ends_when_its_address_is_replaced_and_does_not_come_back_with_it() {
    Person ann = confirmedAnn();
    String old = resetLink();

    done(ann.put(EMAIL, body("new@example.org")));
    assertWarned(ANN);
    assertGone(old);
    done(ann.put(EMAIL, body(ANN)));

    assertGone(old);
    done(use(resetLink()));
  }

  @Test
  void a_reset_link_ends_when_its_address_is_removed() {
    Person ann = confirmedAnn();
    String old = resetLink();

    done(ann.delete(EMAIL));

    assertGone(old);
  }

  @Test
  void confirming_a_new_address_ends_mailed_links_and_those_of_an_operator() {
    Person ann = confirmedAnn();
    String mailed = resetLink();
    String confirming = linkReplacing(ANN, ann, "new@example.org");
    String given =
        takeaway.operator().post("/v1/links", "{'purpose':'RESET','account':'Ann'}").text("secret");

    done(confirm(confirming, FakeCluster.PASSWORD));

    assertGone(mailed);
    assertGone(given);
    done(use(resetLink()));
  }

  @Test
  void a_new_password_ends_older_reset_links_and_the_same_address_does_not() {
    Person ann = confirmedAnn();
    String first = resetLink();
    String second = resetLink();
    done(confirm(link(ann, ANN), FakeCluster.PASSWORD));

    done(use(second));

    assertGone(first);
  }

  @Test
  void an_operator_gets_no_reset_by_mail() {
    Person chief = Person.withCredential(frontEnd).signUp("Chief", Role.OPERATOR);
    done(confirm(link(chief, ANN), FakeCluster.PASSWORD));

    reset("Chief");

    assertThat(sent()).isEmpty();
  }

  @Test
  void changing_the_password_ends_mailed_links_and_those_of_an_operator() {
    Person ann = confirmedAnn();
    String mailed = resetLink();
    String given =
        takeaway.operator().post("/v1/links", "{'purpose':'RESET','account':'Ann'}").text("secret");

    String body = "{'oldPassword':'%s','password':'four other new words'}";
    done(ann.put("/v1/password", body.formatted(FakeCluster.PASSWORD)));

    assertGone(mailed);
    assertGone(given);
  }

  private Person confirmedAnn() {
    Person ann = Person.guest(frontEnd).signUp("Ann", Role.CUSTOMER);
    done(confirm(link(ann, ANN), FakeCluster.PASSWORD));
    return ann;
  }

  private String resetLink() {
    reset("Ann");
    return secretIn(next(), "join");
  }

  private HttpAnswer lookAtLink(String secret) {
    return Person.guest(frontEnd).ask("/v1/links/look", "{'secret':'" + secret + "'}");
  }

  private HttpAnswer use(String secret) {
    return Person.guest(frontEnd)
        .post("/v1/links/use", "{'secret':'" + secret + "','password':'three new words'}");
  }

  private void assertGone(String secret) {
    assertThat(lookAtLink(secret).refusal()).isEqualTo("410 LINK_GONE");
    assertThat(use(secret).refusal()).isEqualTo("410 LINK_GONE");
  }
}

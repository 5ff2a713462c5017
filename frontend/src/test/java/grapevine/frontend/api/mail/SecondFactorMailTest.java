package grapevine.frontend.api.mail;

import static grapevine.frontend.fake.FakeCluster.PASSWORD;
import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.Phone;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.mail.Mail;
import grapevine.ordering.mail.SetMailOptOut;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An account hears of every change of its second factor, and its mailbox cannot replace it. */
@NullMarked
class SecondFactorMailTest extends MailFixture {
  private Person ann;

  @BeforeEach
  void confirmAddress() {
    ann = Person.account(frontEnd, "ann", Role.CUSTOMER);
    done(confirm(link(ann, ANN), PASSWORD));
  }

  @Test
  void every_change_is_mailed_even_after_an_opt_out() {
    frontEnd.cluster().force(new SetMailOptOut(KEYS.hashes(ANN).mailbox(), true));

    Phone first = Phone.enrol(frontEnd, ann);
    Mail enrolled = next();
    assertThat(enrolled.to()).isEqualTo(ANN);
    assertThat(enrolled.text())
        .contains("\"ann\"", "now needs a code")
        .doesNotContain(first.secret().base32());
    Person owner = Phone.enrol(frontEnd, first.owner()).owner();
    assertThat(next().subject()).isEqualTo("Your second factor was replaced");
    done(owner.post("/v1/second-factor/recovery-codes", ""));
    assertThat(next().subject()).isEqualTo("You have new recovery codes");
    done(owner.delete("/v1/second-factor"));
    assertThat(next().subject()).isEqualTo("Your second factor was removed");
    Phone.enrol(frontEnd, owner);
    next();
    done(takeaway.operator().delete("/v1/accounts/ann/second-factor"));
    assertThat(next().subject()).isEqualTo("Your second factor was reset");
    done(takeaway.operator().get("/v1/mails"));
  }

  @Test
  void a_mailed_reset_and_a_new_address_need_the_code() {
    Phone phone = Phone.enrol(frontEnd, ann);
    next();
    reset("ann");
    String use = "{'secret':'" + secretIn(next(), "join") + "','password':'olives and oil'}";

    assertThat(Person.guest(frontEnd).post("/v1/links/use", use).refusal())
        .isEqualTo("403 CODE_REQUIRED");
    assertThat(confirm(link(phone.owner(), "new@example.org"), PASSWORD).refusal())
        .isEqualTo("403 CODE_REQUIRED");
  }
}

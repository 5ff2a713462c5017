package grapevine.frontend.api.mail;

import static grapevine.frontend.fake.FakeCluster.PASSWORD;
import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.release.FeatureLevel;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.Phone;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.mail.Mail;
import grapevine.ordering.mail.SetMailOptOut;
import java.time.Duration;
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
        .contains("\"ann\"", "now needs a code", "grapevine serve --reset-second-factor")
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
  void a_warning_is_sent_however_late_it_is() {
    done(ann.put(EMAIL, body("thief@example.org")));
    frontEnd.skipMillis(Duration.ofDays(3).toMillis());

    assertWarned(ANN);
  }

  @Test
  void a_thief_who_first_changes_or_removes_the_address_cannot_do_so_in_silence() {
    done(ann.put(EMAIL, body("thief@example.org")));
    Mail warning = next();
    assertThat(warning.to()).isEqualTo(ANN);
    assertThat(warning.text())
        .contains("no longer uses this email address")
        .doesNotContain("thief");

    done(confirm(link(ann, "thief@example.org"), PASSWORD));
    done(ann.delete(EMAIL));
    assertThat(next().to()).isEqualTo("thief@example.org");
  }

  @Test
  void a_warning_that_has_not_left_yet_still_goes_to_the_replaced_address() {
    done(Phone.enrol(frontEnd, ann).owner().delete(EMAIL));

    assertThat(sent())
        .allMatch(mail -> mail.to().equals(ANN))
        .map(Mail::subject)
        .containsExactlyInAnyOrder(
            "Your account has a second factor", "Your email address was changed");
  }

  @Test
  void a_removed_address_hears_of_no_later_change() {
    done(ann.delete(EMAIL));
    next();
    frontEnd.skipMillis(1_000);

    Phone.enrol(frontEnd, ann);

    assertThat(sent()).isEmpty();
  }

  @Test
  void on_the_waiting_day_an_address_changes_without_the_warning() {
    frontEnd.cluster().hasLevel(FeatureLevel.FLOOR);
    frontEnd.cluster().isOnWaitingDay(Duration.ofHours(5));

    done(ann.delete(EMAIL));

    assertThat(sent()).isEmpty();
  }

  @Test
  void a_login_by_the_email_address_needs_the_code() {
    Phone.enrol(frontEnd, ann);

    assertThat(Person.guest(frontEnd).tryLogIn(ANN, PASSWORD).refusal())
        .isEqualTo("403 CODE_REQUIRED");
  }

  @Test
  void a_mailed_reset_and_a_new_address_need_the_code() {
    Phone phone = Phone.enrol(frontEnd, ann);
    next();
    reset("ann");
    String use = "{'secret':'" + secretIn(next(), "join") + "','password':'olives and oil'}";

    assertThat(Person.guest(frontEnd).post("/v1/links/use", use).refusal())
        .isEqualTo("403 CODE_REQUIRED");
    done(phone.owner().delete(EMAIL));
    next();
    assertThat(confirm(link(phone.owner(), "new@example.org"), PASSWORD).refusal())
        .isEqualTo("403 CODE_REQUIRED");
  }
}

package grapevine.serve.problems;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.region.Phrase;
import grapevine.ordering.mail.MailSender.Outcome;
import grapevine.ordering.mail.MailSender.Status;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class MailRefusalTest {
  private static final Optional<Outcome> REFUSED =
      Optional.of(new Outcome(Status.REFUSED, "unknown sender"));

  private final MailRefusal refusal = new MailRefusal();

  @Test
  void a_refusal_lasts_until_an_email_gets_through() {
    refusal.look(REFUSED, false);
    refusal.look(Optional.empty(), false);
    refusal.look(Optional.of(new Outcome(Status.NOT_NOW, "busy")), false);
    assertThat(refusal.note()).contains(Phrase.of("unknown sender"));

    refusal.look(Optional.of(Outcome.TAKEN), false);
    assertThat(refusal.note()).isEmpty();
  }

  @Test
  void a_refused_alert_about_another_machines_mail_does_not_outlast_that_problem() {
    refusal.look(REFUSED, true);
    assertThat(refusal.note()).isEmpty();

    // The other machine's problem ended between the refusal and this look.
    refusal.look(REFUSED, false);
    assertThat(refusal.note()).isEmpty();

    refusal.look(REFUSED, false);
    assertThat(refusal.note()).contains(Phrase.of("unknown sender"));
  }
}

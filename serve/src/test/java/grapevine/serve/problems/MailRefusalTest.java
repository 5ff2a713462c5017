package grapevine.serve.problems;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.region.Phrase;
import grapevine.common.time.VirtualTime;
import grapevine.ordering.mail.MailSender.Outcome;
import grapevine.ordering.mail.MailSender.Status;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The test plays the mail server, and looks as often as {@link ProblemMonitor} does. */
@NullMarked
class MailRefusalTest {
  private static final Outcome REFUSED = new Outcome(Status.REFUSED, "unknown sender");
  private static final Outcome BUSY = new Outcome(Status.NOT_NOW, "busy");

  private final VirtualTime time = new VirtualTime();
  private final MailRefusal refusal = new MailRefusal(time);
  private Outcome answerToTests = Outcome.TAKEN;
  private int tests;

  @Test
  void a_refusal_lasts_until_an_email_gets_through() {
    refusal.look(Optional.of(REFUSED));
    refusal.look(Optional.empty());
    refusal.look(Optional.of(BUSY));
    assertThat(refusal.note()).contains(Phrase.of("unknown sender"));

    refusal.look(Optional.of(Outcome.TAKEN));
    assertThat(refusal.note()).isEmpty();
    stayQuiet(Duration.ofDays(1));
    assertThat(tests).isZero();
  }

  @Test
  void a_machine_that_sends_nothing_more_ends_its_refusal_with_one_test() {
    refusal.look(Optional.of(REFUSED));

    stayQuiet(Duration.ofMinutes(2));
    assertThat(refusal.note()).isEmpty();

    stayQuiet(Duration.ofDays(1));
    assertThat(tests).isOne();
  }

  @Test
  void a_refusal_lasts_long_enough_for_an_alert_even_if_a_test_would_pass() {
    refusal.look(Optional.of(REFUSED));

    stayQuiet(Duration.ofSeconds(110));

    assertThat(refusal.note()).isPresent();
  }

  @Test
  void refused_tests_slow_down_to_two_an_hour_and_go_on_until_one_passes() {
    answerToTests = REFUSED;
    refusal.look(Optional.of(REFUSED));
    stayQuiet(Duration.ofHours(2));
    assertThat(tests).isBetween(5, 12);

    tests = 0;
    stayQuiet(Duration.ofHours(10));
    assertThat(tests).isEqualTo(20);
    assertThat(refusal.note()).isPresent();

    answerToTests = Outcome.TAKEN;
    stayQuiet(Duration.ofMinutes(30));
    assertThat(refusal.note()).isEmpty();
  }

  @Test
  void a_test_that_is_put_off_keeps_the_refusal_and_is_not_repeated_at_once() {
    answerToTests = BUSY;
    refusal.look(Optional.of(REFUSED));

    stayQuiet(Duration.ofMinutes(3));

    assertThat(tests).isOne();
    assertThat(refusal.note()).contains(Phrase.of("unknown sender"));
  }

  @Test
  void a_sender_without_a_mailbox_passes_the_test() {
    answerToTests = new Outcome(Status.NO_MAILBOX, "no such user");
    refusal.look(Optional.of(REFUSED));

    stayQuiet(Duration.ofMinutes(2));

    assertThat(refusal.note()).isEmpty();
  }

  @Test
  void a_server_that_takes_only_the_tests_does_not_get_one_for_each_refused_email() {
    for (int email = 0; email < 200; email++) {
      refusal.look(Optional.of(REFUSED));
      stayQuiet(Duration.ofMinutes(3));
    }

    assertThat(tests).isLessThan(5);
    assertThat(refusal.note()).isPresent();
  }

  @Test
  void the_pauses_begin_anew_after_a_real_email_has_got_through() {
    refusal.look(Optional.of(REFUSED));
    stayQuiet(Duration.ofHours(2));
    refusal.look(Optional.of(Outcome.TAKEN));

    refusal.look(Optional.of(REFUSED));
    stayQuiet(Duration.ofMinutes(2));

    assertThat(refusal.note()).isEmpty();
  }

  private void stayQuiet(Duration duration) {
    for (long look = 0; look < duration.dividedBy(ProblemMonitor.PAUSE); look++) {
      time.advance(ProblemMonitor.PAUSE);
      refusal.look(Optional.empty());
      refusal.testIfDue(
          () -> {
            tests++;
            return answerToTests;
          });
    }
  }
}

package grapevine.serve.problems;

import grapevine.common.region.Phrase;
import grapevine.common.time.HostClock;
import grapevine.common.upkeep.RetryTimer;
import grapevine.ordering.mail.MailSender.Outcome;
import grapevine.ordering.mail.MailSender.Status;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Remembers that the mail server has refused this machine's last email. A server may accept the
 * login and still refuse each email, for example for its sender, so only an email that gets through
 * shows that this has ended. A machine that has no other email to send therefore sends a test. One
 * thread changes it; any may read it.
 */
@NullMarked
final class MailRefusal {
  /** Longer than an alert waits, because a server may take the test and refuse all other email. */
  private static final Duration TEST_PAUSE_MIN = Duration.ofMinutes(2);

  private static final Duration TEST_PAUSE_MAX = Duration.ofMinutes(30);

  private final HostClock clock;
  private final RetryTimer retry = new RetryTimer(TEST_PAUSE_MIN, TEST_PAUSE_MAX);
  private volatile Optional<Phrase> note = Optional.empty();

  MailRefusal(HostClock clock) {
    this.clock = clock;
  }

  Optional<Phrase> note() {
    return note;
  }

  /**
   * @param last the outcome of the newest real email since the last call
   */
  void look(Optional<Outcome> last) {
    if (last.filter(MailRefusal::isSenderAccepted).isPresent()) {
      forget();
    } else if (last.filter(outcome -> outcome.ending() == Status.REFUSED).isPresent()) {
      note = last.map(Outcome::phrase);
      retry.failed(clock.nanos());
    }
  }

  /** A test that passes does not shorten the pauses, so a refusal that returns brings few tests. */
  void testIfDue(Supplier<Outcome> test) {
    if (note.isPresent() && retry.isDue(clock.nanos())) {
      retry.failed(clock.nanos());
      if (isSenderAccepted(test.get())) {
        note = Optional.empty();
      }
    }
  }

  void forget() {
    note = Optional.empty();
    retry.reset();
  }

  private static boolean isSenderAccepted(Outcome outcome) {
    return outcome.ending() == Status.TAKEN || outcome.ending() == Status.NO_MAILBOX;
  }
}

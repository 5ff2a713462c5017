package grapevine.serve.problems;

import grapevine.common.region.Phrase;
import grapevine.ordering.mail.MailSender.Outcome;
import grapevine.ordering.mail.MailSender.Status;
import java.util.Optional;

/**
 * Remembers that the mail server has refused this machine's last email. A server may accept the
 * login and still refuse each email, for example for its sender, so only an email that gets through
 * shows that this has ended. One thread changes it; any may read it.
 */
final class MailRefusal {
  private volatile Optional<Phrase> note = Optional.empty();
  private boolean wasFailingElsewhere;

  Optional<Phrase> note() {
    return note;
  }

  /**
   * A refusal does not count while another machine reports failing mail. This machine then sends
   * the alerts in its place, and may send nothing afterwards, so its refusal would never end.
   *
   * @param last the outcome of the newest email since the last call
   */
  void look(Optional<Outcome> last, boolean isFailingElsewhere) {
    boolean isKnown = isFailingElsewhere || wasFailingElsewhere;
    wasFailingElsewhere = isFailingElsewhere;
    Status ending = last.map(Outcome::ending).orElse(Status.NOT_NOW);
    if (ending == Status.TAKEN || ending == Status.NO_MAILBOX) {
      forget();
    } else if (ending == Status.REFUSED && !isKnown) {
      note = last.map(Outcome::phrase);
    }
  }

  void forget() {
    note = Optional.empty();
  }
}

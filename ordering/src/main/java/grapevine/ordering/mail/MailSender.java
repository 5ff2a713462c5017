package grapevine.ordering.mail;

import grapevine.common.region.Phrase;

/**
 * Delivers an email to a mail server, with a timeout of 30 seconds. Several threads send email
 * concurrently.
 */
public interface MailSender {
  /** For a cluster that has no mail server. */
  MailSender NONE =
      mail ->
          new Outcome(
              Status.NOT_NOW,
              "There is no mail server. Enter one in the office, under Settings, Email.");

  Outcome send(Mail mail);

  enum Status {
    TAKEN,
    /** The server has answered 4xx, or not at all. */
    NOT_NOW,
    /** The server has answered 5xx to the recipient. */
    NO_MAILBOX,
    /** The server has answered 5xx to anything else. */
    REFUSED
  }

  /**
   * @param phrase for the operator. It is stored, so it holds no address and no password
   */
  record Outcome(Status ending, Phrase phrase) {
    public static final Outcome TAKEN = new Outcome(Status.TAKEN, "The mail server has taken it.");

    public Outcome(Status ending, String note) {
      this(ending, Phrase.of(note));
    }

    /** In English, as it is stored. */
    public String note() {
      return phrase.toString();
    }
  }
}

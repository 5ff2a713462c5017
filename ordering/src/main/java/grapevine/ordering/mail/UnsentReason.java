package grapevine.ordering.mail;

/** The reason why an e-mail was not sent. The names are stored on disk. */
public enum UnsentReason {
  STOPPED(
      "The owner of this address has stopped our mails. If that is you, open the last link in one of them, and allow them again."),
  MAILBOX_LIMIT(
      "This address is not confirmed, and has had as many mails as it may. Confirm it by the link in one of them, or try again in two days."),
  SENDER_LIMIT(
      "Too many mails to unconfirmed addresses were asked for from here. Try again later."),
  CLUSTER_LIMIT(
      "This site has sent as many mails to unconfirmed addresses as it may for now. Try again later."),
  NO_MAILBOX("The mail server has refused this address. Check its spelling."),
  NOT_DELIVERED("Our mail server has not taken the mail. Try again later.");

  private final String words;

  UnsentReason(String words) {
    this.words = words;
  }

  /** For the person who has given the address. */
  public String words() {
    return words;
  }

  /** For operators, who can see which limit it was. */
  String note() {
    return switch (this) {
      case STOPPED -> "the reader has stopped our mails.";
      case MAILBOX_LIMIT -> "this unconfirmed address is at its limit.";
      case SENDER_LIMIT ->
          "this customer, or the customer's network, is at the limit for unconfirmed addresses.";
      case CLUSTER_LIMIT -> "the cluster is at its limit for unconfirmed addresses.";
      case NO_MAILBOX, NOT_DELIVERED -> "the mail server has not taken it.";
    };
  }
}

package grapevine.ordering.mail;

import grapevine.ordering.ForcedFacts;
import grapevine.ordering.accounts.AccountFacts;
import java.util.SortedMap;
import java.util.TreeMap;

/** The forced facts about mail, and their keys. They are on disks, so they must never change. */
public final class MailFacts {
  private MailFacts() {}

  /** The address that a person has confirmed last, as in {@link MailKeys.Hashes}. */
  record Confirmed(String address) {}

  /**
   * Why a person's last mail has not gone to this address.
   *
   * @param hindrance null if a later mail was let through
   */
  public record KeptBack(String address, Hindrance hindrance, long atMillis) {}

  record Stopped(boolean stopped) {}

  /**
   * The mails about one order that an unconfirmed mailbox may get.
   *
   * @param tasks the id of one task for each occasion
   * @param refusedTask the last task that a limit has kept back, for {@code hindrance}; or null
   */
  record Admitted(SortedMap<String, String> tasks, String refusedTask, Hindrance hindrance) {
    static final Admitted NONE = new Admitted(new TreeMap<>(), null, null);
  }

  static String confirmedKey(String personId) {
    return ForcedFacts.key("mail-confirmed", personId);
  }

  static String keptBackKey(String personId) {
    return ForcedFacts.key("mail-kept-back", personId);
  }

  static String stoppedKey(String mailbox) {
    return ForcedFacts.key("mail-stopped", mailbox);
  }

  static String admittedKey(String orderId, String mailbox) {
    return ForcedFacts.key("mail-admitted", orderId, mailbox);
  }

  static <E extends Exception> boolean isStopped(String mailbox, AccountFacts.Source<E> facts)
      throws E {
    return facts.find(stoppedKey(mailbox), Stopped.class).filter(Stopped::stopped).isPresent();
  }
}

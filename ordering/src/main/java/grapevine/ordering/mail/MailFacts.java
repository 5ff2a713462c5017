package grapevine.ordering.mail;

import grapevine.ordering.ForcedFacts;
import grapevine.ordering.ForcedState;
import grapevine.ordering.accounts.AccountFacts;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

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

  /** The accounts that have confirmed an address, the last first. Some may have another by now. */
  record Holders(List<String> accountIds) {
    static final int ACCOUNTS_MAX = 5;
  }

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

  static String holdersKey(String address) {
    return ForcedFacts.key("mail-holders", address);
  }

  static Stream<String> holders(String address, ForcedState state) {
    return state.find(holdersKey(address), Holders.class).stream()
        .flatMap(holders -> holders.accountIds().stream());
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

package grapevine.ordering.mail;

import grapevine.ordering.Erased;
import grapevine.ordering.ForcedFacts;
import grapevine.ordering.ForcedState;
import grapevine.ordering.accounts.AccountFacts;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The forced facts about mail, and their keys. They are on disks, so they must never change. Each
 * audience is an {@link Erased#audienceOf}, because these facts hold hashes of addresses.
 */
public final class MailFacts {
  private MailFacts() {}

  /** The address that a person has confirmed last, as in {@link MailKeys.Hashes}. */
  record Confirmed(String address, String audience) {}

  /**
   * Why a person's last mail has not gone to this address.
   *
   * @param hindrance null if a later mail was let through
   */
  public record KeptBack(String address, Hindrance hindrance, long atMillis, String audience) {}

  /**
   * An account that has confirmed an address, and may have another by now. Each has a fact of its
   * own, which is erased with it.
   *
   * @param turn the one that has confirmed last has the highest
   */
  private record Holder(String accountId, long turn, String audience) {
    static final int COUNT_MAX = 5;
    static final Holder NOBODY = new Holder(null, 0, null);
  }

  /** It is never erased: the reader's wish has to outlive everybody who has given the address. */
  record Stopped(boolean stopped) {}

  /**
   * The mails about one order that an unconfirmed mailbox may get.
   *
   * @param tasks the id of one task for each occasion
   * @param refusedTask the last task that a limit has kept back, for {@code hindrance}; or null
   */
  record Admitted(
      SortedMap<String, String> tasks, String refusedTask, Hindrance hindrance, String audience) {
    static final Admitted NONE = new Admitted(new TreeMap<>(), null, null, null);
  }

  static String confirmedKey(String personId) {
    return ForcedFacts.key("mail-confirmed", personId);
  }

  /** The accounts that have confirmed an address, the last first. */
  static Stream<String> holders(String address, ForcedState state) {
    return places(address, state).stream()
        .sorted(Comparator.comparingLong(Holder::turn).reversed())
        .map(Holder::accountId)
        .filter(Objects::nonNull);
  }

  /** The account keeps its place, or takes that of the one that has confirmed longest ago. */
  static void addHolder(String address, String accountId, ForcedState state) {
    List<Holder> places = places(address, state);
    Comparator<Holder> byTurn = Comparator.comparingLong(Holder::turn);
    Holder replaced =
        places.stream()
            .filter(holder -> accountId.equals(holder.accountId))
            .findFirst()
            .orElse(Collections.min(places, byTurn));
    state.keep(
        holderKey(address, places.indexOf(replaced)),
        new Holder(
            accountId, Collections.max(places, byTurn).turn + 1, Erased.audienceOf(accountId)));
  }

  private static List<Holder> places(String address, ForcedState state) {
    return IntStream.range(0, Holder.COUNT_MAX)
        .mapToObj(
            place -> state.find(holderKey(address, place), Holder.class).orElse(Holder.NOBODY))
        .toList();
  }

  private static String holderKey(String address, int place) {
    return ForcedFacts.key("mail-holder", address, Integer.toString(place));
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

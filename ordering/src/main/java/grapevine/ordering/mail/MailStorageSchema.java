package grapevine.ordering.mail;

import grapevine.ordering.ErasedValues;
import grapevine.ordering.FactSource;
import grapevine.ordering.ForcedState;
import grapevine.ordering.ForcedStorageSchema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The stored facts about email, and their keys. These facts and keys are stored on disk, so they
 * must never change. The facts about email contain hashes of email addresses, so each is indexed
 * for erasure with {@link ErasedValues#audienceOf}.
 */
public final class MailStorageSchema {
  /** How many accounts an address leads to. */
  public static final int HOLDERS_MAX = 5;

  private MailStorageSchema() {}

  /**
   * The address that a person has confirmed last, as in {@link MailTokensAndHashes.Hashes}. It is
   * empty if that confirmation was undone.
   */
  record ConfirmedAddress(String address, String audience) {}

  /**
   * The reason why a person's most recent email was not sent to this address.
   *
   * @param hindrance null if a later mail was let through
   */
  public record LastUnsent(
      String address, UnsentReason hindrance, long atMillis, String audience) {}

  /**
   * An account that has confirmed an email address; it may have changed its address since. Each
   * account has its own fact, which is erased with the account.
   *
   * @param turn the one that has confirmed last has the highest
   */
  private record AddressOwner(String accountId, long turn, String audience) {
    static final AddressOwner NOBODY = new AddressOwner(null, 0, null);
  }

  /**
   * Records that a mailbox has opted out of email. It is never erased, because the opt-out must
   * still apply after everybody who entered the address is erased.
   */
  record OptOut(boolean stopped) {}

  /**
   * The mails about one order that an unconfirmed mailbox may get.
   *
   * @param tasks the ids of their tasks by occasion, which has a number behind it if it repeats
   * @param refusedTask the last task that a limit has kept back, for {@code hindrance}; or null
   */
  record AllowedMails(
      SortedMap<String, String> tasks,
      String refusedTask,
      UnsentReason hindrance,
      String audience) {
    static final AllowedMails NONE = new AllowedMails(new TreeMap<>(), null, null, null);
  }

  static String confirmedKey(String personId) {
    return ForcedStorageSchema.key("mail-confirmed", personId);
  }

  /** The accounts whose last confirmed address this is. The last to confirm it comes first. */
  static <E extends Exception> List<String> holders(String address, FactSource<E> facts) throws E {
    List<AddressOwner> places = places(address, facts);
    places.sort(Comparator.comparingLong(AddressOwner::turn).reversed());
    List<String> holders = new ArrayList<>();
    for (AddressOwner place : places) {
      if (place.accountId != null
          && facts
              .find(confirmedKey(place.accountId), ConfirmedAddress.class)
              .filter(last -> last.address.equals(address))
              .isPresent()) {
        holders.add(place.accountId);
      }
    }
    return holders;
  }

  /** The account keeps its place, or takes that of the one that has confirmed longest ago. */
  static void addHolder(String address, String accountId, ForcedState state) {
    List<AddressOwner> places = MailStorageSchema.<RuntimeException>places(address, state::find);
    Comparator<AddressOwner> byTurn = Comparator.comparingLong(AddressOwner::turn);
    AddressOwner replaced =
        places.stream()
            .filter(holder -> accountId.equals(holder.accountId))
            .findFirst()
            .orElse(Collections.min(places, byTurn));
    state.keep(
        holderKey(address, places.indexOf(replaced)),
        new AddressOwner(
            accountId,
            Collections.max(places, byTurn).turn + 1,
            ErasedValues.audienceOf(accountId)));
  }

  private static <E extends Exception> List<AddressOwner> places(
      String address, FactSource<E> facts) throws E {
    List<AddressOwner> places = new ArrayList<>();
    for (int place = 0; place < HOLDERS_MAX; place++) {
      places.add(
          facts.find(holderKey(address, place), AddressOwner.class).orElse(AddressOwner.NOBODY));
    }
    return places;
  }

  private static String holderKey(String address, int place) {
    return ForcedStorageSchema.key("mail-holder", address, Integer.toString(place));
  }

  static String keptBackKey(String personId) {
    return ForcedStorageSchema.key("mail-kept-back", personId);
  }

  static String stoppedKey(String mailbox) {
    return ForcedStorageSchema.key("mail-stopped", mailbox);
  }

  static String admittedKey(String orderId, String mailbox) {
    return ForcedStorageSchema.key("mail-admitted", orderId, mailbox);
  }

  static <E extends Exception> boolean isStopped(String mailbox, FactSource<E> facts) throws E {
    return facts.find(stoppedKey(mailbox), OptOut.class).filter(OptOut::stopped).isPresent();
  }
}

package grapevine.ordering.accounts;

import grapevine.common.Hash128;
import grapevine.ordering.FactSource;
import grapevine.ordering.ForcedState;
import grapevine.ordering.accounts.AccountStorageSchema.OwnerFact;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lets a restore end every login (R30). Each restore stores a new mark, and a login puts the
 * present mark at the end of its session's id. A session with another mark, or with none, has
 * ended. That needs no clock, and it also ends the sessions that the backup knows nothing about.
 *
 * <p>The mark is stored as the owner of an id that no restaurant can have. A restored backup of the
 * previous release is still at that release's feature level, which allows no new fact or query.
 */
@NullMarked
public final class RestoreMark {
  private static final String NO_RESTAURANT = "the last restore";
  private static final int CHARS = 12;

  /** Its answer has the mark as its account id, or null if the shop has none. */
  public static final AccountQuery.GetOwner QUERY = new AccountQuery.GetOwner(NO_RESTAURANT);

  private RestoreMark() {}

  /** Empty until the shop has been restored. */
  public static <E extends Exception> Optional<String> in(FactSource<E> facts) throws E {
    return AccountStorageSchema.owner(facts, NO_RESTAURANT);
  }

  /**
   * The mark of a new restore.
   *
   * @param restoreId the same on all machines of this restore, and used for no other
   * @param inBackup null if the backup has no mark
   */
  public static String next(String restoreId, @Nullable String inBackup) {
    String both = restoreId + " " + inBackup;
    return Hash128.ofText("grapevine/restore-mark/1", both).hex().substring(0, CHARS);
  }

  public static void store(String mark, ForcedState state) {
    state.keep(AccountStorageSchema.ownerKey(NO_RESTAURANT), new OwnerFact(mark));
  }

  /** The id that a new session gets. */
  public static String addTo(String sessionId, @Nullable String mark) {
    return mark == null ? sessionId : sessionId + "." + mark;
  }

  /** Whether a person's session was opened before the last restore, or in another restored shop. */
  static <E extends Exception> boolean hasEnded(String sessionId, FactSource<E> facts) throws E {
    return in(facts).filter(mark -> !sessionId.endsWith("." + mark)).isPresent();
  }
}

package grapevine.ordering.accounts;

import grapevine.common.Hash128;
import grapevine.ordering.FactSource;
import grapevine.ordering.ForcedStorageSchema;
import grapevine.ordering.grants.AccessEntry;
import grapevine.ordering.grants.AccessHistory;
import grapevine.ordering.grants.AccessKind;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A stored fact: a browser that a manager has paired with a restaurant. It has a session like an
 * account, under its own id. But it is no account, so nobody can give it a password or a role.
 *
 * @param removed its fact stays, because its taps and its session still name it
 */
@NullMarked
public record Tablet(String restaurantId, String name, long pairedAtMillis, boolean removed) {
  private static final String PREFIX = "tablet-";

  /** The id of the tablet that the update with this call id pairs. */
  public static String idOf(Hash128 callId) {
    return PREFIX + callId.hex();
  }

  /** Whether the account id of a session is that of a tablet. */
  public static boolean isId(@Nullable String id) {
    return id != null && id.startsWith(PREFIX);
  }

  public static String key(String tabletId) {
    return ForcedStorageSchema.key("tablet", tabletId);
  }

  /** Whether it was removed, or the table of access has ended it. */
  public <E extends Exception> boolean hasEnded(String id, FactSource<E> facts) throws E {
    return removed
        || new AccessHistory<>(facts)
            .hasEnded(new AccessEntry(AccessKind.TABLET, id, restaurantId), null);
  }

  public Tablet whenRemoved() {
    return new Tablet(restaurantId, name, pairedAtMillis, true);
  }

  AccountPermissions rights() {
    return new AccountPermissions(new TreeMap<>(Map.of(restaurantId, StaffRole.COOK)), false);
  }
}

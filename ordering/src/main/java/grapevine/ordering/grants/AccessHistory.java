package grapevine.ordering.grants;

import grapevine.ordering.FactSource;
import grapevine.ordering.ForcedStorageSchema;
import grapevine.ordering.ImmutableFact;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Applies the table of access to one entry.
 *
 * <p>Each {@link Ending} takes the next number, its <em>turn</em>, and each {@link Grant} notes the
 * newest turn. So an entry is affected by exactly the endings with a higher turn than its own. An
 * ending writes one fact however many entries it affects, and cannot forget a kind of access.
 *
 * @param facts those of a decision, or of a committed state
 */
public record AccessHistory<E extends Exception>(FactSource<E> facts) {
  static final String NEWEST_KEY = "access-turn";

  static final String ALL_OPERATORS_KEY = "all-operators-granted";

  /** Stands for any manager in the key of a dismissal. */
  static final String ANY_MANAGER = "*";

  /** A stored fact: the turn at which an ending last happened, or the newest of all turns. */
  record Turn(long turn) implements ImmutableFact {}

  /** A stored fact: every operator has a grant. */
  record AllOperators(boolean granted) {}

  /** False while old data may have an operator without a grant, whom no list shows. */
  public boolean hasAllOperators() throws E {
    return facts.find(ALL_OPERATORS_KEY, AllOperators.class).isPresent();
  }

  /** It has no account and no time if the entry is older than the history. */
  public Grant grantOf(AccessEntry entry) throws E {
    return facts.find(entry.grantKey(), Grant.class).orElse(Grant.UNKNOWN);
  }

  /**
   * @param maker the account that the entry itself names, if it does. It counts for an entry that
   *     has no grant
   */
  public boolean hasEnded(AccessEntry entry, @Nullable String maker) throws E {
    Grant grant = grantOf(entry);
    return grant.ended() || !endingsSince(grant, entry, maker, Outcome.ENDS).isEmpty();
  }

  /** Why the owner has to check the entry. Empty if there is no reason. */
  public List<Ending> reasonsToCheck(Grant grant, AccessEntry entry, @Nullable String maker)
      throws E {
    return endingsSince(grant, entry, maker, Outcome.ASKS);
  }

  long newestTurn() throws E {
    return facts.find(NEWEST_KEY, Turn.class).map(Turn::turn).orElse(0L);
  }

  private List<Ending> endingsSince(
      Grant grant, AccessEntry entry, @Nullable String maker, Outcome wanted) throws E {
    String account = grant.responsibleAccount(maker);
    if (account == null && entry.kind() == AccessKind.TABLET) {
      // Nobody knows who paired it, so it may belong to any manager who leaves.
      account = ANY_MANAGER;
    }
    List<Ending> endings = new ArrayList<>();
    for (Ending ending : Ending.values()) {
      Optional<String> key =
          entry.kind().after(ending) == wanted
              ? keyOf(ending, account, entry.restaurantId())
              : Optional.empty();
      if (key.isPresent()
          && facts.find(key.get(), Turn.class).filter(it -> it.turn > grant.turn()).isPresent()) {
        endings.add(ending);
      }
    }
    return endings;
  }

  /** Empty if the ending happens to an account or a restaurant, and there is none. */
  static Optional<String> keyOf(
      Ending ending, @Nullable String accountId, @Nullable String restaurantId) {
    String account = Objects.requireNonNullElse(accountId, "");
    String restaurant = Objects.requireNonNullElse(restaurantId, "");
    List<String> subject =
        switch (ending) {
          case NEW_PASSWORD, LOGOUT_EVERYWHERE, DELETED_ACCOUNT -> List.of(account);
          case DISMISSAL -> List.of(account, restaurant);
          case NEW_OWNER -> List.of(restaurant);
          case RESTORE, REVOKED_KIT -> List.of("cluster");
        };
    return subject.contains("")
        ? Optional.empty()
        : Optional.of(
            ForcedStorageSchema.key("access-ending", ending.name(), String.join(" ", subject)));
  }
}

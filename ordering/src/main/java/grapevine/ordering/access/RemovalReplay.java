package grapevine.ordering.access;

import grapevine.ordering.ForcedOperation;
import grapevine.ordering.accounts.RestoreMark;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.ordering.contacts.ContactReader;
import grapevine.ordering.contacts.DroppedEmail;
import grapevine.ordering.grants.Removal;
import grapevine.ordering.migration.OldDecisions;
import grapevine.ordering.restaurants.DroppedStripeAccount;
import grapevine.ordering.state.CommittedState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Computes the steps with which a restore repeats the listed removals that its backup lacks (R30).
 * They depend only on the restored state and the list, so they are the same on every machine. An
 * instance serves one restore.
 */
public final class RemovalReplay {
  private final List<Removal> listed;
  private final Deque<Removal> unchecked;
  private final List<Removal> repeated = new ArrayList<>();
  private final boolean isListComplete;
  private final String restoreId;
  private @Nullable String mark;

  /**
   * @param listed in the order of their turns
   * @param backupLevel the feature level at which the backup was made
   * @param restoreId as in {@link RestoreMark#next}
   */
  public RemovalReplay(List<Removal> listed, int backupLevel, String restoreId) {
    this.restoreId = restoreId;
    isListComplete = OldDecisions.listsRemovals(backupLevel);
    this.listed = listed;
    unchecked = new ArrayDeque<>(listed);
  }

  /** The caller must execute each step before it asks for the next. Empty when all is done. */
  public Optional<ForcedOperation> next(CommittedState state) throws CommittedState.Outdated {
    // The shop had finished its upgrade, and the backup's level could not store what it removed.
    int level = listed.stream().mapToInt(removal -> removal.kind().level()).max().orElse(0);
    if (state.level() < level) {
      return Optional.of(new RaiseFeatureLevel(level));
    }
    List<Removal> batch = new ArrayList<>();
    while (!unchecked.isEmpty() && batch.size() < RepeatRemovals.REMOVALS_MAX) {
      Removal removal = unchecked.remove();
      if (isMissing(removal, state)) {
        batch.add(removal);
      }
    }
    if (batch.isEmpty() && mark != null) {
      return Optional.empty();
    }
    if (mark == null) {
      String inBackup = RestoreMark.<CommittedState.Outdated>in(state::fact).orElse(null);
      mark = RestoreMark.next(restoreId, inBackup);
    }
    repeated.addAll(batch);
    return Optional.of(
        new RepeatRemovals(batch, addressesOf(batch, state), stripeAccountsOf(batch, state), mark));
  }

  /** Call it after the erasures, so that it names nobody who was erased. */
  public RestoredAccess outcome(CommittedState state) throws CommittedState.Outdated {
    return RestoredAccess.of(listed, repeated, isListComplete, state);
  }

  private static List<DroppedEmail> addressesOf(List<Removal> batch, CommittedState state)
      throws CommittedState.Outdated {
    List<DroppedEmail> addresses = new ArrayList<>();
    for (Removal removal : batch) {
      if (removal.kind() == Removal.Kind.EMAIL_ADDRESS) {
        ContactReader.of(state).email(removal.id()).map(DroppedEmail::of).ifPresent(addresses::add);
      }
    }
    return addresses;
  }

  private static List<DroppedStripeAccount> stripeAccountsOf(
      List<Removal> batch, CommittedState state) throws CommittedState.Outdated {
    List<DroppedStripeAccount> accounts = new ArrayList<>();
    for (Removal removal : batch) {
      if (removal.kind() == Removal.Kind.STRIPE_ACCOUNT) {
        DroppedStripeAccount.after(removal, state).ifPresent(accounts::add);
      }
    }
    return accounts;
  }

  private static boolean isMissing(Removal removal, CommittedState state)
      throws CommittedState.Outdated {
    return state
        .fact(removal.key(), Removal.Stored.class)
        .filter(stored -> stored.removal().turn() >= removal.turn())
        .isEmpty();
  }
}

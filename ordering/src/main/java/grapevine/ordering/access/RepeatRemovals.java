package grapevine.ordering.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.OperationType;
import grapevine.ordering.accounts.AccountStorageSchema;
import grapevine.ordering.accounts.ApproveCourier;
import grapevine.ordering.accounts.DeleteAccount;
import grapevine.ordering.accounts.ReplacedLogins;
import grapevine.ordering.accounts.RestoreMark;
import grapevine.ordering.accounts.SecondFactor;
import grapevine.ordering.accounts.SetRestaurantOwner;
import grapevine.ordering.accounts.SetSecondFactorRule;
import grapevine.ordering.accounts.SetStaffRole;
import grapevine.ordering.accounts.StaffRole;
import grapevine.ordering.accounts.Tablet;
import grapevine.ordering.connections.SetMailServer;
import grapevine.ordering.contacts.DroppedEmail;
import grapevine.ordering.grants.AccessEntry;
import grapevine.ordering.grants.AccessKind;
import grapevine.ordering.grants.AccessRecorder;
import grapevine.ordering.grants.AddressQuestion;
import grapevine.ordering.grants.Ending;
import grapevine.ordering.grants.Removal;
import grapevine.ordering.limits.BlockList;
import grapevine.ordering.mail.ConfirmEmailAddress;
import grapevine.ordering.restaurants.DroppedStripeAccount;
import grapevine.ordering.tablets.RemoveTablet;
import grapevine.ordering.webhooks.SetWebhookState;
import grapevine.ordering.webhooks.Webhook;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Forced update: takes away again the access that was removed after a backup, ends every login, and
 * records the restore as an {@link Ending} (R30). Only a restore makes it, before the cluster
 * starts.
 *
 * @param removals in the order of their turns; empty if the backup lacks none
 * @param addresses the backup's email addresses of the accounts that have replaced theirs since;
 *     null in old data
 * @param stripeAccounts the backup's Stripe accounts that were replaced since; null in old data
 * @param mark the {@link RestoreMark} of this restore; null in old data
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RepeatRemovals(
    List<Removal> removals,
    @Nullable List<DroppedEmail> addresses,
    @Nullable List<DroppedStripeAccount> stripeAccounts,
    @Nullable String mark)
    implements ForcedOperation {
  public static final OperationType TYPE =
      new OperationType("repeat-removals", RepeatRemovals.class);

  static final int REMOVALS_MAX = 100;

  public RepeatRemovals {
    removals = Bounds.list("removals", removals, REMOVALS_MAX);
    addresses = addresses == null ? null : Bounds.list("addresses", addresses, REMOVALS_MAX);
    stripeAccounts =
        stripeAccounts == null ? null : Bounds.list("stripeAccounts", stripeAccounts, REMOVALS_MAX);
    Bounds.optional("mark", mark, Bounds.ID_CHARS);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    AccessRecorder access = new AccessRecorder(state);
    for (Removal removal : removals) {
      // A result does not matter: a refusal means that the backup has nothing to remove.
      var unused = repeat(removal, state);
      access.recordRepeatedRemoval(removal);
    }
    if (addresses != null) {
      addresses.forEach(address -> address.store(state));
    }
    if (stripeAccounts != null) {
      stripeAccounts.forEach(account -> account.store(state));
    }
    if (mark != null) {
      RestoreMark.store(mark, state);
    }
    access.recordEnding(Ending.RESTORE, null, null);
    return ForcedResult.DONE;
  }

  private static ForcedResult repeat(Removal removal, ForcedState state) {
    String id = removal.id();
    return switch (removal.kind()) {
      case TABLET -> removeTablet(id, Objects.requireNonNull(removal.restaurantId()), state);
      case WEBHOOK -> new SetWebhookState(id, Webhook.State.REMOVED).decide(state);
      case PIN -> endPin(id, state);
      case ROLE -> reduceRole(removal, state);
      case PASSWORD -> endLogins(removal, Ending.NEW_PASSWORD, state);
      case SESSIONS -> endLogins(removal, Ending.LOGOUT_EVERYWHERE, state);
      case ACCOUNT -> new DeleteAccount(id, 0).decide(state);
      case OWNER -> replaceOwner(removal, state);
      case COURIER_APPROVAL -> new ApproveCourier(id, false).decide(state);
      case CLUSTER_KEY -> revokeKit(state);
      case CUSTOMER_BLOCK -> BlockList.repeat(removal, state);
      case ADDRESS_QUESTION -> AddressQuestion.repeat(removal, state);
      case EMAIL_ADDRESS -> ConfirmEmailAddress.undo(id, state);
      case MAIL_SERVER -> new SetMailServer(null).decide(state);
      case STRIPE_KEY -> RemovedSettings.clearStripeKey(state);
      case PUBLIC_URL -> RemovedSettings.clearPublicUrl(state);
      case PING_URL -> RemovedSettings.clearPingUrl(state);
      case MAP_SERVICES -> RemovedSettings.clearMapServices(state);
      case OPEN_DELIVERIES -> RemovedSettings.closeDeliveries(state);
      case STRIPE_ACCOUNT -> ForcedResult.DONE; // stripeAccounts holds what is to be dropped
      case SECOND_FACTOR -> SecondFactor.repeat(removal, state);
      case SECOND_FACTOR_RULE ->
          new SetSecondFactorRule(id, Boolean.parseBoolean(removal.remains())).decide(state);
    };
  }

  /**
   * A tablet that was paired after the backup gets a fact too. It deletes its customers' details
   * only if it is told that it was removed.
   */
  private static ForcedResult removeTablet(String id, String restaurantId, ForcedState state) {
    if (state.get(Tablet.key(id)).isEmpty()) {
      state.keep(Tablet.key(id), new Tablet(restaurantId, "", 0, true));
    }
    return new RemoveTablet(id, restaurantId).decide(state);
  }

  private static ForcedResult endPin(String accountId, ForcedState state) {
    new AccessRecorder(state).endEntry(new AccessEntry(AccessKind.PIN, accountId, null));
    return ForcedResult.DONE;
  }

  /** The person ends up with nothing that either the backup's role or the remaining one lacks. */
  private static ForcedResult reduceRole(Removal removal, ForcedState state) {
    String restaurantId = Objects.requireNonNull(removal.restaurantId());
    StaffRole inBackup =
        AccountStorageSchema.<RuntimeException>living(state::find, removal.id())
            .map(fact -> fact.toAccount(removal.id()).standingOrFirst().jobs().get(restaurantId))
            .orElse(null);
    StaffRole remaining = removal.remains() == null ? null : StaffRole.valueOf(removal.remains());
    if (inBackup == null || (remaining != null && remaining.includes(inBackup))) {
      new AccessRecorder(state).recordDismissal(removal.id(), restaurantId, false);
      return ForcedResult.DONE;
    }
    StaffRole next = remaining != null && inBackup.includes(remaining) ? remaining : null;
    return new SetStaffRole(restaurantId, removal.id(), next).decide(state);
  }

  private static ForcedResult endLogins(Removal removal, Ending ending, ForcedState state) {
    ReplacedLogins.end(removal, state);
    new AccessRecorder(state).recordEnding(ending, removal.id(), null);
    return ForcedResult.DONE;
  }

  /** The restaurant is left without an owner if the backup lacks the new owner's account. */
  private static ForcedResult replaceOwner(Removal removal, ForcedState state) {
    // It also counts if the restaurant has gone back to the backup's owner since.
    new AccessRecorder(state).recordEnding(Ending.NEW_OWNER, null, removal.id());
    ForcedResult result = new SetRestaurantOwner(removal.id(), removal.remains()).decide(state);
    return result instanceof ForcedResult.Done
        ? result
        : new SetRestaurantOwner(removal.id(), null).decide(state);
  }

  /** The key itself is a file, which a restore takes from the newest backup. */
  private static ForcedResult revokeKit(ForcedState state) {
    new AccessRecorder(state).recordEnding(Ending.REVOKED_KIT, null, null);
    return ForcedResult.DONE;
  }
}

package grapevine.ordering.audit;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.ordering.ForcedState;
import grapevine.ordering.Operation;
import grapevine.ordering.access.KeepAccess;
import grapevine.ordering.accounts.AccountStorageSchema;
import grapevine.ordering.accounts.OneTimeLink;
import grapevine.ordering.accounts.RedeemLink;
import grapevine.ordering.accounts.SecondFactor;
import grapevine.ordering.accounts.SetSecondFactorRule;
import grapevine.ordering.accounts.SetStaffRole;
import grapevine.ordering.grants.Removal;
import grapevine.ordering.office.AuditEntry;
import grapevine.ordering.office.AuditedAction;
import grapevine.ordering.restaurants.RestaurantEdit;
import grapevine.ordering.secondfactor.EnrolSecondFactor;
import grapevine.ordering.secondfactor.RemoveSecondFactor;
import grapevine.ordering.webhooks.AddWebhook;
import grapevine.ordering.webhooks.SetWebhookState;
import grapevine.ordering.webhooks.Webhook;
import grapevine.ordering.webhooks.WebhookStorageSchema;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Adds details to the audit entries that the contract declares. An operation that is not named here
 * still gets its entry, which then says who did what, and to which restaurant or account.
 */
@NullMarked
public final class DeclaredActions {
  private static final String STRIPE_ACCOUNT = "stripeAccount";

  private DeclaredActions() {}

  /** Adds what the operation itself says. */
  public static AuditedAction withDetails(AuditedAction action, Operation operation) {
    if (operation instanceof SetStaffRole set) {
      return about(action, set.accountId(), set.restaurantId()).with("job", set.job());
    }
    if (operation instanceof RestaurantEdit.SetStripeAccount set) {
      return action.with(STRIPE_ACCOUNT, set.account());
    }
    if (operation instanceof AddWebhook add) {
      return about(action, null, add.restaurantId()).with("webhookId", add.id());
    }
    if (operation instanceof RemoveSecondFactor remove) {
      // The path of a reset may have the account's name, which the log must not keep.
      return about(action, remove.accountId(), null);
    }
    if (operation instanceof SetSecondFactorRule rule) {
      return action.with("requiredOfManagers", rule.requiredOfManagers());
    }
    if (operation instanceof KeepAccess keep && !keep.entries().isEmpty()) {
      return about(action, null, keep.entries().get(0).restaurantId());
    }
    return action;
  }

  /** Adds what only the state says. Empty if the operation will not do what the entry says. */
  static Optional<AuditEntry> inState(AuditEntry entry, Operation operation, ForcedState before) {
    if (operation instanceof SetStaffRole set) {
      return AccountStorageSchema.<RuntimeException>living(before::find, set.accountId())
          .filter(
              account ->
                  account
                          .toAccount(set.accountId())
                          .standingOrFirst()
                          .jobs()
                          .get(set.restaurantId())
                      != set.job())
          .map(account -> entry);
    }
    if (operation instanceof SetWebhookState set) {
      return WebhookStorageSchema.in(before)
          .find(set.id())
          .filter(
              webhook -> webhook.state() != Webhook.State.REMOVED && webhook.state() != set.to())
          .map(hook -> about(entry.deed(), null, hook.restaurantId()).with("webhookId", set.id()))
          .map(action -> new AuditEntry(entry.by(), entry.atMillis(), action));
    }
    if (operation instanceof EnrolSecondFactor enrol
        && SecondFactor.<RuntimeException>of(enrol.accountId(), before::find).isPresent()) {
      AuditedAction replaced =
          AuditedAction.of(AuditedAction.Kind.SECOND_FACTOR_REPLACED, null, null, null);
      return Optional.of(new AuditEntry(entry.by(), entry.atMillis(), replaced));
    }
    if (operation instanceof RemoveSecondFactor remove) {

      return SecondFactor.<RuntimeException>of(remove.accountId(), before::find)
          .map(factor -> entry);
    }
    if (operation instanceof RedeemLink redeem) {
      // Whoever holds a reset link acts as its account, and is usually not logged in.
      return OneTimeLink.<RuntimeException>usable(redeem.linkId(), redeem.atMillis(), before::find)
          .filter(link -> link.purpose() == OneTimeLink.Purpose.RESET)
          .map(link -> new AuditEntry(link.accountId(), entry.atMillis(), entry.deed()));
    }
    return Optional.of(entry);
  }

  /**
   * What a restore must repeat of this action. A Stripe account is set by a causal update, so its
   * audit entry is the only decision that can list the change.
   */
  static Optional<Removal> removalIn(AuditedAction action) {
    if (action.kind() != AuditedAction.Kind.STRIPE_ACCOUNT_SET || action.restaurantId() == null) {
      return Optional.empty();
    }
    JsonNode account = action.details().get(STRIPE_ACCOUNT);
    String remains = account == null ? null : account.asText();
    return Optional.of(
        Removal.of(Removal.Kind.STRIPE_ACCOUNT, action.restaurantId(), null, remains));
  }

  private static AuditedAction about(
      AuditedAction action, @Nullable String accountId, @Nullable String restaurantId) {
    return AuditedAction.of(action.kind(), accountId, restaurantId, null);
  }
}

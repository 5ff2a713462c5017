package grapevine.ordering.audit;

import grapevine.ordering.ForcedState;
import grapevine.ordering.Operation;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.AccountStorageSchema;
import grapevine.ordering.accounts.ApproveCourier;
import grapevine.ordering.accounts.CourierApproval;
import grapevine.ordering.accounts.CreateAccount;
import grapevine.ordering.accounts.DeleteAccount;
import grapevine.ordering.accounts.IssueLink;
import grapevine.ordering.accounts.OneTimeLink;
import grapevine.ordering.accounts.SetRestaurantOwner;
import grapevine.ordering.accounts.Tablet;
import grapevine.ordering.accounts.WithdrawInvitation;
import grapevine.ordering.cluster.ChangeSettings;
import grapevine.ordering.cluster.SettingsFact;
import grapevine.ordering.connections.Connections;
import grapevine.ordering.connections.FinishKeyChange;
import grapevine.ordering.connections.MailServer;
import grapevine.ordering.connections.Safeguards;
import grapevine.ordering.connections.SetMailServer;
import grapevine.ordering.connections.SetSafeguards;
import grapevine.ordering.connections.SetStripeConnection;
import grapevine.ordering.connections.StripeConnection;
import grapevine.ordering.deliveries.DeductCourierPay;
import grapevine.ordering.erasure.Erasure;
import grapevine.ordering.erasure.RequestErasure;
import grapevine.ordering.limits.AddBlock;
import grapevine.ordering.limits.Block;
import grapevine.ordering.limits.LiftBlock;
import grapevine.ordering.marketplace.SetMarketplaceTerms;
import grapevine.ordering.office.AuditedAction;
import grapevine.ordering.office.AuditedAction.Kind;
import grapevine.ordering.office.SettingChange;
import grapevine.ordering.orders.CorrectPayments;
import grapevine.ordering.orders.CorrectSale;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.orders.RefundOrder;
import grapevine.ordering.orders.RemoveOrderItems;
import grapevine.ordering.payments.MarkRefundRepaid;
import grapevine.ordering.payments.SettlePayment;
import grapevine.ordering.tablets.PairTablet;
import grapevine.ordering.tablets.RemoveTablet;
import grapevine.ordering.takings.CashUpDay;
import grapevine.ordering.webhooks.SetAddressAllowlist;
import grapevine.ordering.webhooks.WebhookStorageSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Decides which operations are privileged actions, and what the audit log records for each. */
public final class AuditedActions {
  /** Only owners and operators can make these, and staff those about tills, tablets and blocks. */
  private static final Set<Class<?>> ALWAYS =
      Set.of(
          RefundOrder.class,
          MarkRefundRepaid.class,
          SettlePayment.class,
          IssueLink.class,
          WithdrawInvitation.class,
          CashUpDay.class,
          CorrectPayments.class,
          PairTablet.class,
          RemoveTablet.class,
          AddBlock.class,
          LiftBlock.class);

  /** Of these, others can make only some, and only for themselves. */
  private static final Set<Class<?>> BY_OPERATORS =
      Set.of(
          ApproveCourier.class,
          CreateAccount.class,
          DeleteAccount.class,
          SetRestaurantOwner.class,
          ChangeSettings.class,
          SetMarketplaceTerms.class,
          DeductCourierPay.class,
          SetAddressAllowlist.class,
          SetMailServer.class,
          SetStripeConnection.class,
          SetSafeguards.class,
          FinishKeyChange.class,
          RequestErasure.class,
          CorrectSale.class,
          OrderCommand.class,
          RemoveOrderItems.class);

  private AuditedActions() {}

  /** Whether the audit log needs an entry when this is decided in the forced sequence. */
  public static boolean isSpecial(Operation operation, boolean isByOperator) {
    return ALWAYS.contains(operation.getClass())
        || (isByOperator && BY_OPERATORS.contains(operation.getClass()));
  }

  /**
   * What the operation does if it wins. Empty if it would change nothing, like a request that is
   * repeated without a key.
   */
  public static Optional<AuditedAction> of(Operation operation, ForcedState before) {
    if (operation instanceof ApproveCourier approve) {
      return approval(approve, before);
    }
    if (operation instanceof CreateAccount create) {
      return when(
          before.get(AccountStorageSchema.accountKey(create.accountId())).isEmpty(),
          ofAccount(Kind.ACCOUNT_CREATED, create.accountId()).with("role", create.role()));
    }
    if (operation instanceof DeleteAccount delete) {
      return living(delete.accountId(), before)
          .map(account -> ofAccount(Kind.ACCOUNT_DELETED, account.id()));
    }
    if (operation instanceof SetRestaurantOwner give) {
      return ownership(give, before);
    }
    if (operation instanceof IssueLink issue) {
      return link(issue.link(), before);
    }
    if (operation instanceof WithdrawInvitation withdraw) {
      return withdraw.unused(before).map(link -> invitation(Kind.INVITATION_WITHDRAWN, link));
    }
    if (operation instanceof ChangeSettings change) {
      return settings(SettingChange.of(change, SettingsFact.in(before).chosen()));
    }
    if (operation instanceof SetMarketplaceTerms set) {
      return when(
          set.changes(before),
          AuditedAction.of(Kind.TERMS_SET, null, set.restaurantId(), null)
              .with("from", set.period().from())
              .with("terms", set.period().terms()));
    }
    if (operation instanceof DeductCourierPay deduct) {
      return Optional.of(
          AuditedAction.of(Kind.COURIER_PAY_DEDUCTED, deduct.courier(), null, deduct.orderId())
              .with("pence", deduct.deduction().pence())
              .with("reason", deduct.deduction().reason()));
    }
    if (operation instanceof SetAddressAllowlist set) {
      List<String> old = new WebhookStorageSchema<RuntimeException>(before::find).exceptions();
      return old.equals(set.addresses())
          ? Optional.empty()
          : settings(List.of(new SettingChange("addressExceptions", old, set.addresses())));
    }
    if (operation instanceof SetMailServer set) {
      MailServer old = Connections.in(before).mailServer();
      return settings(SettingChange.ofSecret("mailServer", old, set.after(old)));
    }
    if (operation instanceof SetStripeConnection set) {
      return stripe(set, before);
    }
    if (operation instanceof SetSafeguards set) {
      return safeguards(Connections.in(before).safeguardsOrNone(), set.safeguards());
    }
    if (operation instanceof FinishKeyChange) {
      return Optional.of(AuditedAction.of(Kind.KIT_REVOKED, null, null, null));
    }
    if (operation instanceof RequestErasure ask) {
      return when(before.get(Erasure.key(ask.id())).isEmpty(), erasure(ask));
    }
    if (operation instanceof PairTablet pair) {
      return when(
          before.get(Tablet.key(pair.tabletId())).isEmpty(),
          ofTablet(Kind.TABLET_PAIRED, pair.restaurantId(), pair.tabletId()));
    }
    if (operation instanceof RemoveTablet remove) {
      return when(
          remove.paired(before).isPresent(),
          ofTablet(Kind.TABLET_REMOVED, remove.restaurantId(), remove.tabletId()));
    }
    if (operation instanceof AddBlock add) {
      return Optional.of(ofBlock(Kind.CUSTOMER_BLOCKED, add.restaurantId(), add.block()));
    }
    if (operation instanceof LiftBlock lift) {
      return lift.lifted(before)
          .map(block -> ofBlock(Kind.BLOCK_LIFTED, lift.restaurantId(), block));
    }
    if (operation instanceof CashUpDay cashUp) {
      return when(
          before.get(cashUp.key()).isEmpty(),
          AuditedAction.of(Kind.DAY_CASHED_UP, null, cashUp.restaurantId(), null)
              .with("day", cashUp.day()));
    }
    return ofOrder(operation instanceof CorrectSale correct ? correct.event() : operation);
  }

  private static Optional<AuditedAction> safeguards(Safeguards old, Safeguards now) {
    boolean isKitSaved =
        old.backups() != null
            && !old.backups().kitSaved()
            && old.backups().withKitSaved(true).equals(now.backups());
    List<SettingChange> changes =
        new ArrayList<>(
            isKitSaved
                ? SettingChange.ofSecret("emergencyKit", null, true)
                : SettingChange.ofSecret("backups", old.backups(), now.backups()));
    changes.addAll(SettingChange.ofSecret("pingUrl", old.pingUrl(), now.pingUrl()));
    return settings(changes);
  }

  private static Optional<AuditedAction> approval(ApproveCourier approve, ForcedState before) {
    CourierApproval wanted =
        approve.approved() ? CourierApproval.APPROVED : CourierApproval.WITHDRAWN;
    Kind kind = approve.approved() ? Kind.COURIER_APPROVED : Kind.APPROVAL_WITHDRAWN;
    return living(approve.accountId(), before)
        .filter(account -> account.standingOrFirst().approval() != wanted)
        .map(account -> ofAccount(kind, account.id()));
  }

  private static Optional<AuditedAction> ownership(SetRestaurantOwner give, ForcedState before) {
    String owner =
        AccountStorageSchema.<RuntimeException>owner(before::find, give.restaurantId())
            .orElse(null);
    return when(
        !Objects.equals(owner, give.accountId()),
        give.accountId() == null
            ? AuditedAction.of(Kind.OWNER_REMOVED, owner, give.restaurantId(), null)
            : AuditedAction.of(Kind.RESTAURANT_GIVEN, give.accountId(), give.restaurantId(), null));
  }

  /** Front ends hand out no link that cannot be used. */
  private static Optional<AuditedAction> link(OneTimeLink link, ForcedState before) {
    return when(
        link.<RuntimeException>holds(before::find),
        link.purpose() == OneTimeLink.Purpose.RESET
            ? ofAccount(Kind.RESET_LINK, link.accountId())
            : invitation(Kind.INVITATION, link));
  }

  private static AuditedAction invitation(Kind kind, OneTimeLink link) {
    return AuditedAction.of(kind, null, link.restaurantId(), null)
        .with("role", link.role())
        .with("job", link.job());
  }

  private static Optional<AuditedAction> settings(List<SettingChange> changes) {
    return when(
        !changes.isEmpty(),
        AuditedAction.of(Kind.SETTINGS, null, null, null).with("changes", changes));
  }

  private static Optional<AuditedAction> stripe(SetStripeConnection set, ForcedState before) {
    StripeConnection old = Connections.in(before).stripe();
    StripeConnection next = set.stripe();
    List<SettingChange> changes =
        new ArrayList<>(
            SettingChange.ofSecret(
                "stripeKey", old == null ? null : old.key(), next == null ? null : next.key()));
    changes.addAll(SettingChange.ofSecret("stripeWebhook", webhooksOf(old), webhooksOf(next)));
    if (set.endsOnlinePayments()) {
      changes.addAll(
          SettingChange.of(SetStripeConnection.PAYMENTS_OFF, SettingsFact.in(before).chosen()));
    }
    return settings(changes);
  }

  private static Object webhooksOf(StripeConnection stripe) {
    return stripe == null || stripe.webhooks().isEmpty() ? null : stripe.webhooks();
  }

  /** The erasure's own fact has all ids of its scope. */
  private static AuditedAction erasure(RequestErasure ask) {
    List<String> orders = ask.scope().orderIds();
    String only = orders.size() == 1 ? orders.get(0) : null;
    return AuditedAction.of(Kind.ERASURE, ask.scope().accountId(), null, only)
        .with("erasureId", ask.id());
  }

  private static Optional<AuditedAction> ofOrder(Operation operation) {
    String orderId = operation.orderId();
    if (operation instanceof RefundOrder refund) {
      return Optional.of(
          AuditedAction.of(Kind.REFUND, null, refund.restaurantId(), orderId)
              .with("pence", refund.movedPence()));
    }
    if (operation instanceof CorrectPayments correct) {
      Kind kind = correct.voidedBy() == null ? Kind.PAYMENTS_CORRECTED : Kind.SALE_VOIDED;
      AuditedAction action =
          AuditedAction.of(kind, null, correct.restaurantId(), orderId)
              .with("before", correct.before())
              .with("payments", correct.payments());
      return Optional.of(correct.tip() == null ? action : action.with("tip", correct.tip()));
    }
    if (operation instanceof SettlePayment settle) {
      return Optional.of(
          AuditedAction.of(Kind.PAYMENT_SETTLED, null, settle.restaurantId(), orderId)
              .with("soldPence", settle.outcome().soldPence())
              .with("pence", settle.outcome().refundPence()));
    }
    if (operation instanceof MarkRefundRepaid mark) {
      return Optional.of(
          AuditedAction.of(Kind.REFUND_REPAID, null, null, orderId)
              .with("refundId", mark.refundId()));
    }
    if (operation instanceof RemoveOrderItems shorten) {
      return Optional.of(
          AuditedAction.of(Kind.ORDER_SHORTENED, null, null, orderId)
              .with("lines", shorten.lines()));
    }
    return when(
        operation instanceof OrderCommand command && command.kind() == OrderCommandKind.CANCEL,
        AuditedAction.of(Kind.ORDER_CANCELLED, null, null, orderId));
  }

  private static Optional<Account> living(String accountId, ForcedState state) {
    return AccountStorageSchema.<RuntimeException>living(state::find, accountId)
        .map(fact -> fact.toAccount(accountId));
  }

  private static AuditedAction ofAccount(Kind kind, String accountId) {
    return AuditedAction.of(kind, accountId, null, null);
  }

  private static AuditedAction ofTablet(Kind kind, String restaurantId, String tabletId) {
    return AuditedAction.of(kind, null, restaurantId, null).with("tabletId", tabletId);
  }

  private static AuditedAction ofBlock(Kind kind, String restaurantId, Block block) {
    return AuditedAction.of(kind, null, restaurantId, block.orderId());
  }

  private static Optional<AuditedAction> when(boolean isDone, AuditedAction auditedAction) {
    return isDone ? Optional.of(auditedAction) : Optional.empty();
  }
}

package grapevine.frontend.api.orders;

import grapevine.common.Hash128;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.Tap;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.PaymentPart;
import grapevine.ordering.orders.VoidTap;
import grapevine.ordering.tablets.TabletQuery;
import grapevine.ordering.takings.LedgerQuery;
import grapevine.ordering.takings.TillLog;
import grapevine.ordering.takings.VoidRule;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@link VoidRule} to one request that takes money off a paid sale: a void, a cancellation
 * or a removal of dishes (T9).
 *
 * @param tap its PIN, if it has one, must have been checked
 */
@NullMarked
public record SaleVoid(ApiCallContext call, Tap tap, Order sale, @Nullable String reason) {
  /** Makes the void or the cancellation itself. */
  public interface Effect<T> {
    /**
     * @param isAllowedOnClosedDay whether a manager's PIN lets it count although its day is cashed
     *     up
     */
    CompletableFuture<T> make(VoidTap authors, boolean isAllowedOnClosedDay);
  }

  /** Makes the void and gives its result, or leaves the tap to a manager and gives nothing. */
  public <T> CompletableFuture<Optional<T>> makeOrLeaveToManager(Effect<T> effect) {
    return isManagerLoggedIn()
        .thenCompose(
            isManager ->
                isManager
                    ? effect
                        .make(new VoidTap(tap.author(), null, null, null), false)
                        .thenApply(Optional::of)
                    : staff().thenCompose(staff -> byTheRule(staff, effect)));
  }

  /**
   * Lists a removal of dishes for a manager if it needs one. A removal moves no cash, so it does
   * not matter whether the day is cashed up.
   *
   * @param pence what the removal would take off the sale
   * @return the tap with which the removal has to wait; empty if it may take effect at once
   */
  CompletableFuture<Optional<VoidTap>> leaveRemovalToManager(long pence) {
    return isManagerLoggedIn()
        .thenCompose(
            isManager ->
                isManager
                    ? CompletableFuture.completedFuture(true)
                    : staff().thenApply(this::mayRemove))
        .thenCompose(
            isAllowed ->
                isAllowed
                    ? CompletableFuture.completedFuture(Optional.empty())
                    : listRemoval(pence).thenApply(Optional::of));
  }

  /** A manager who sends the log of a removed tablet does not thereby allow what is in it. */
  private CompletableFuture<Boolean> isManagerLoggedIn() {
    String restaurantId = sale.restaurantId();
    return tap.isOfTablet()
        ? CompletableFuture.completedFuture(false)
        : call.ask(new AccountQuery.GetOwner(restaurantId))
            .thenApply(
                owner ->
                    call.viewer().may(Permission.MANAGE, restaurantId, owner.answer().accountId()));
  }

  private CompletableFuture<TabletQuery.FoundTablets> staff() {
    return call.ask(new TabletQuery.GetTablets(sale.restaurantId()))
        .thenApply(seen -> seen.answer());
  }

  private <T> CompletableFuture<Optional<T>> byTheRule(
      TabletQuery.FoundTablets staff, Effect<T> effect) {
    VoidTap authors = authors(staff);
    return call.ask(new LedgerQuery.GetCashUpTime(sale.restaurantId(), sale.soldAtMillis()))
        .thenCompose(
            seen -> {
              boolean isDayClosed = seen.answer().atMillis() != null;
              Optional<TillLog.Kind> why =
                  VoidRule.whyItWaits(authors, sale.soldBy(), isDayClosed, isAuthorKnown(staff));
              if (why.isPresent()) {
                return leaveToManager(why.get()).thenApply(recorded -> Optional.<T>empty());
              }
              return listIfClosed(isDayClosed)
                  .thenCompose(listed -> effect.make(authors, isDayClosed))
                  .thenApply(Optional::of);
            });
  }

  private boolean mayRemove(TabletQuery.FoundTablets staff) {
    return staff.hasNoColleague(sale.soldBy())
        || VoidRule.whyItWaits(authors(staff), sale.soldBy(), false, isAuthorKnown(staff))
            .isEmpty();
  }

  /** A manager's PIN allows the tap. The seller's PIN only proves whose tap it is. */
  private VoidTap authors(TabletQuery.FoundTablets staff) {
    Tap.Approval approval = tap.approval();
    if (approval == null) {
      return new VoidTap(tap.author(), tap.tablet(), null, null);
    }
    return staff.canApprove(approval.manager())
        ? new VoidTap(tap.author(), tap.tablet(), approval.manager(), null)
        : new VoidTap(approval.manager(), tap.tablet(), null, null);
  }

  /** A tablet can name any author, so its word alone is enough only in the last two cases. */
  private boolean isAuthorKnown(TabletQuery.FoundTablets staff) {
    return !tap.isOfTablet()
        || tap.approval() != null
        || staff.hasNoColleague(sale.soldBy())
        || VoidRule.isUndo(sale, tap.tablet(), tap.atMillis(), call.nowMillis());
  }

  /** Nobody looks at a closed day again, so today's list has to show that it has changed. */
  private CompletableFuture<Void> listIfClosed(boolean isDayClosed) {
    return isDayClosed
        ? discrepancies().record(TillLog.Kind.VOID_AFTER_CASH_UP, paidPence())
        : CompletableFuture.completedFuture(null);
  }

  /** Lists the tap, and then stops the cooking. Both are causal, so they need no majority. */
  private CompletableFuture<?> leaveToManager(TillLog.Kind kind) {
    return discrepancies()
        .recordWaitingVoid(kind, paidPence())
        .thenCompose(
            id -> {
              Hash128 callId = Hash128.ofText("grapevine/waiting-void/1", id.hex());
              return call.update(
                  callId,
                  callId,
                  OrderCommand.cancelling(sale, reason, waitingFor(id), call.nowMillis()));
            });
  }

  private CompletableFuture<VoidTap> listRemoval(long pence) {
    if (call.level() < FeatureLevel.WAITING_REMOVALS) {
      throw ProblemCode.NOT_ALLOWED.refused(
          "No dish was removed. Until the upgrade is finished, the seller or a manager has to do this, with a PIN or a login.");
    }
    return discrepancies()
        .recordWaitingVoid(TillLog.Kind.REMOVAL_FROM_OTHERS_SALE, pence)
        .thenApply(this::waitingFor);
  }

  private VoidTap waitingFor(Hash128 discrepancy) {
    return new VoidTap(tap.author(), tap.tablet(), null, discrepancy.base32());
  }

  private long paidPence() {
    return PaymentPart.sum(sale.paidAtDoor());
  }

  private Discrepancies discrepancies() {
    return new Discrepancies(call, tap, sale.restaurantId(), sale.id());
  }
}

package grapevine.frontend.api.orders;

import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.cluster.Settings;
import grapevine.ordering.orders.Channel;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.vouchers.ListVouchers;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps a restaurant's owner and staff from redeeming the operator's vouchers at their own
 * restaurant as customers. For orders that they enter as staff, the price's query does that.
 */
@NullMarked
final class StaffVoucherCheck {

  private StaffVoucherCheck() {}

  static CompletableFuture<Void> require(
      ApiCallContext call, OrderToPlace order, OrderQuery.PreparedOrder prepared) {
    String code = order.voucher(prepared);
    if (code == null
        || order.channel() != Channel.ONLINE
        || !call.viewer().worksForRestaurant()
        || call.level() < FeatureLevel.OPERATOR_VOUCHERS) {
      return CompletableFuture.completedFuture(null);
    }
    return isStaff(call, order.request().restaurantId())
        .thenCompose(
            isStaff -> isStaff ? isOperators(call, code) : CompletableFuture.completedFuture(false))
        .thenAccept(
            isBarred -> {
              if (isBarred) {
                throw ProblemCode.NOT_ALLOWED.refused(
                    "You work at this restaurant, so you cannot use this voucher here. Order without it.");
              }
            });
  }

  private static CompletableFuture<Boolean> isStaff(ApiCallContext call, String restaurantId) {
    return call.viewer().jobs().containsKey(restaurantId)
        ? CompletableFuture.completedFuture(true)
        : call.ask(new AccountQuery.GetOwner(restaurantId))
            .thenApply(seen -> call.viewer().accountId().equals(seen.answer().accountId()));
  }

  /** A built-in voucher is in no list, and is the operator's. */
  private static CompletableFuture<Boolean> isOperators(ApiCallContext call, String code) {
    return call.settings()
        .thenCompose(
            settings ->
                settings.business() != Settings.Business.MARKETPLACE
                    ? CompletableFuture.completedFuture(false)
                    : call.ask(new ListVouchers(null, code, 1, null))
                        .thenApply(
                            seen ->
                                seen.answer().items().stream()
                                    .allMatch(it -> it.restaurantId() == null)));
  }
}

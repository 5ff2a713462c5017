package grapevine.frontend.api.orders;

import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.cluster.Settings;
import grapevine.ordering.orders.Channel;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.Quote;
import grapevine.ordering.orders.QuoteIssue;
import grapevine.ordering.vouchers.ListVouchers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps a restaurant's owner and staff from redeeming the vouchers of a marketplace's operator, who
 * may have to pay for them. That holds for orders that they enter as staff, and for those that they
 * place at their own restaurant as customers. The front end checks it, because the price's query
 * does not know who asks, and a member of the previous release may answer it.
 */
@NullMarked
final class StaffVoucherCheck {

  private StaffVoucherCheck() {}

  /** Refuses an order that would redeem such a voucher. */
  static CompletableFuture<Void> require(
      ApiCallContext call, OrderToPlace order, OrderQuery.PreparedOrder prepared) {
    return issue(call, order.request().restaurantId(), order.channel(), prepared.quote())
        .thenAccept(
            issue -> {
              if (issue.isPresent()) {
                throw order.channel() == Channel.ONLINE
                    ? ProblemCode.NOT_ALLOWED.refused(
                        "You work at this restaurant, so you cannot use this voucher here. Order without it.")
                    : Problem.of(ProblemCode.NOT_ORDERABLE)
                        .with("issues", List.of(issue.get()))
                        .refused();
              }
            });
  }

  /** Empty if the quote uses no voucher, or one that the caller may redeem. */
  static CompletableFuture<Optional<QuoteIssue>> issue(
      ApiCallContext call, String restaurantId, Channel channel, Quote quote) {
    String code = OrderToPlace.voucherOf(quote);
    if (code == null) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    return isStaff(call, restaurantId, channel)
        .thenCompose(
            isStaff -> isStaff ? isOperators(call, code) : CompletableFuture.completedFuture(false))
        .thenApply(isBarred -> isBarred ? Optional.of(notForStaff(call, code)) : Optional.empty());
  }

  private static CompletableFuture<Boolean> isStaff(
      ApiCallContext call, String restaurantId, Channel channel) {
    if (channel != Channel.ONLINE) {
      return CompletableFuture.completedFuture(true);
    }
    if (!call.viewer().worksForRestaurant()) {
      return CompletableFuture.completedFuture(false);
    }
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

  private static QuoteIssue notForStaff(ApiCallContext call, String code) {
    String subject = call.translator().text("The code {{code}}", Map.of("code", code));
    String detail =
        call.translator()
            .text(
                "{{offer}} is only for customers who order online. A restaurant’s staff cannot redeem it.",
                Map.of("offer", subject));
    return new QuoteIssue(QuoteIssue.Code.VOUCHER_NOT_APPLICABLE, "/voucher", detail);
  }
}

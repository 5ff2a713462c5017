package grapevine.frontend.api.orders;

import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.Tap;
import grapevine.frontend.api.places.OpenDataQueries;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.orders.Channel;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderRequest;
import grapevine.ordering.orders.Quote;
import grapevine.ordering.orders.QuoteIssue;
import grapevine.ordering.orders.QuoteRequest;
import grapevine.ordering.payments.PaymentMethod;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/**
 * {@code /v1/telephone-orders} and {@code /v1/counter-orders}: let staff enter an order. Such an
 * order is priced and placed like any other, but is accepted immediately.
 */
@NullMarked
record StaffOrderApi(
    ClusterEndpointWrapper calls, PlaceOrderApi placing, OpenDataQueries openData) {
  void addTo(Router router) {
    router
        .bind("placeTelephoneOrder", calls.write(this::placeByTelephone))
        .bind("createTelephoneQuote", calls.endpoint(this::quoteByTelephone))
        .bind("placeCounterOrder", calls.write(this::placeAtCounter))
        .bind("createCounterQuote", calls.endpoint(this::quoteAtCounter))
        .bind("recordDeviceOrder", calls.write(new DeviceOrderApi(placing)::answer))
        .bind("reenterOrder", calls.write(new ReenterOrderApi(placing)::answer));
  }

  /**
   * @param waived why a customer could not order this online. The cook should know, and decides
   */
  private record Priced(Quote quote, List<QuoteIssue> waived) {
    static Priced of(Quote quote, Quote online) {
      return new Priced(
          quote, online.issues().stream().filter(issue -> !quote.has(issue.code())).toList());
    }
  }

  private CompletableFuture<Reply> placeByTelephone(ApiCallContext call) {
    OrderRequest request = call.body(OrderRequest.class);
    OrderValidation.require(call, request);
    OrderValidation.requireCaller(request);
    return allowed(call, request.restaurantId())
        .thenCompose(ready -> placing.placeForStaff(call, request, null));
  }

  private CompletableFuture<Reply> placeAtCounter(ApiCallContext call) {
    CounterOrderRequest request = call.body(CounterOrderRequest.class);
    OrderValidation.require(call, request.order());
    return allowed(call, request.order().restaurantId())
        .thenCompose(ready -> Tap.of(call, request.order().restaurantId()))
        .thenCompose(tap -> placing.placeForStaff(call, request.order(), request.counter()));
  }

  private CompletableFuture<Reply> quoteByTelephone(ApiCallContext call) {
    QuoteRequest basket = OrderValidation.basket(call);
    return allowed(call, basket.restaurantId())
        .thenCompose(ready -> askAsStaff(call, basket, Channel.TELEPHONE))
        .thenCompose(
            quote ->
                ask(call, basket, Channel.ONLINE).thenApply(online -> Priced.of(quote, online)))
        .thenApply(priced -> Reply.json(200, priced));
  }

  private CompletableFuture<Reply> quoteAtCounter(ApiCallContext call) {
    CounterOrderRequest request = call.body(CounterOrderRequest.class);
    QuoteRequest basket = request.order().toQuoteRequest();
    return allowed(call, basket.restaurantId())
        .thenCompose(ready -> askAsStaff(call, basket, request.counter().channel()))
        .thenApply(quote -> Reply.json(200, new Priced(quote, List.of())));
  }

  /** A voucher that staff cannot redeem takes nothing off the price, and the quote says why. */
  private CompletableFuture<Quote> askAsStaff(
      ApiCallContext call, QuoteRequest basket, Channel channel) {
    return ask(call, basket, channel)
        .thenCompose(
            quote ->
                StaffVoucherCheck.issue(call, basket.restaurantId(), channel, quote)
                    .thenCompose(
                        issue ->
                            issue.isEmpty()
                                ? CompletableFuture.completedFuture(quote)
                                : ask(call, basket.withVoucher(null), channel)
                                    .thenApply(plain -> plain.with(issue.get()))));
  }

  private CompletableFuture<Quote> ask(ApiCallContext call, QuoteRequest basket, Channel channel) {
    return openData
        .ask(
            call,
            new OrderQuery.GetQuote(basket, calls.nowMillis(), null, channel, call.languageTag()))
        .thenCompose(
            seen -> {
              List<PaymentMethod> methods =
                  AvailablePaymentMethods.forStaff(channel, seen.answer().payment()).possible();
              return QuoteApi.reachable(call, seen.answer()).thenApply(it -> it.payableBy(methods));
            });
  }

  static CompletableFuture<Void> allowed(ApiCallContext call, String restaurantId) {
    return CallerPermissions.require(call, Permission.COOK, restaurantId);
  }
}

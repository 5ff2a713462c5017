package grapevine.frontend.api.orders;

import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.places.OpenDataQueries;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.orders.Channel;
import grapevine.ordering.orders.OrderFieldVisibility;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.Quote;
import grapevine.ordering.orders.QuoteRequest;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.restaurants.PaymentTerms;
import java.util.concurrent.CompletableFuture;

/**
 * {@code POST /v1/quotes}: prices a basket. If the basket cannot be ordered, the quote lists the
 * reasons.
 */
record QuoteApi(ClusterEndpointWrapper calls, OpenDataQueries openData, QuoteCache quotes) {
  /** No order has this id, so none is looked up. */
  private static final String NO_ORDER = "";

  void addTo(Router router) {
    router.bind("createQuote", calls.endpoint(this::quote));
  }

  private CompletableFuture<Reply> quote(ApiCallContext call) {
    QuoteRequest basket = OrderValidation.basket(call);
    OrderValidation.requireNoZone(basket);
    return ask(call, basket)
        .thenCompose(
            quoted ->
                reachable(call, quoted)
                    .thenCompose(quote -> payable(call, basket, quote, quoted.payment())))
        .thenApply(quote -> call.withCurrency(OrderFieldVisibility.forCustomer(quote)));
  }

  /** Without a majority no uses can be counted, so the quote leaves out offers that count them. */
  static CompletableFuture<Quote> reachable(ApiCallContext call, OrderQuery.Quoted quoted) {
    return quoted.fallback() == null
        ? CompletableFuture.completedFuture(quoted.quote())
        : call.isMajorityHeard().thenApply(isHeard -> isHeard ? quoted.quote() : quoted.fallback());
  }

  /** Without a majority nobody could open a page to pay on, so the quote does not offer it. */
  private CompletableFuture<Quote> payable(
      ApiCallContext call, QuoteRequest basket, Quote quote, PaymentTerms payment) {
    AvailablePaymentMethods choices =
        AvailablePaymentMethods.of(
            payment,
            quote,
            basket.wantedAtMillis(),
            calls.nowMillis(),
            call.viewer(),
            calls.isPlayground(),
            call.region());
    if (!choices.allows(PaymentMethod.ONLINE)) {
      return CompletableFuture.completedFuture(choices.offeredIn(quote, call.translator()));
    }
    AvailablePaymentMethods withoutMajority =
        AvailablePaymentMethods.atDoor(payment, "This order cannot be paid online.");
    return call.isMajorityHeard()
        .thenApply(
            isHeard -> (isHeard ? choices : withoutMajority).offeredIn(quote, call.translator()));
  }

  /**
   * Asks what an order would ask, so that an order which follows at once need not. Only a voucher
   * can make the two prices differ.
   */
  private CompletableFuture<OrderQuery.Quoted> ask(ApiCallContext call, QuoteRequest basket) {
    long now = calls.nowMillis();
    String customerId = call.customer().id();
    if (basket.voucher() != null) {
      return openData
          .ask(
              call,
              new OrderQuery.GetQuote(basket, now, customerId, Channel.ONLINE, call.languageTag()))
          .thenApply(seen -> seen.answer());
    }
    return openData
        .ask(
            call,
            new OrderQuery.PrepareOrder(
                NO_ORDER, customerId, basket, now, false, null, call.languageTag(), null))
        .thenApply(
            seen -> {
              quotes.put(call, basket, seen.answer(), now);
              OrderQuery.Fallback fallback = seen.answer().fallback();
              return new OrderQuery.Quoted(
                  seen.answer().quote(),
                  seen.answer().payment(),
                  fallback == null ? null : fallback.quote());
            });
  }
}

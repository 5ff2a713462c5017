package grapevine.frontend.api.orders;

import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.CallHandler;
import grapevine.frontend.api.ClusterCall;
import grapevine.frontend.api.places.OpenDataQueries;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.Quote;
import grapevine.ordering.orders.QuoteRequest;
import grapevine.ordering.payments.PaymentMethod;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** {@code POST /v1/quotes}: prices a basket. If it cannot be ordered, the quote lists why. */
record QuoteApi(CallHandler calls, OpenDataQueries openData) {
  void addTo(Router router) {
    router.post("/v1/quotes", calls.endpoint(this::quote));
  }

  private CompletableFuture<Reply> quote(ClusterCall call) {
    QuoteRequest basket = call.body(QuoteRequest.class);
    OrderRules.requirePostcode(basket.postcode());
    return call.whenOn(basket.level())
        .thenCompose(ready -> openData.ask(call, query(call, basket)))
        .thenCompose(seen -> payable(call, basket, seen.answer()))
        .thenApply(quote -> Reply.json(200, quote));
  }

  /** Without a majority nobody could open a page to pay on, so the quote does not offer it. */
  private CompletableFuture<Quote> payable(
      ClusterCall call, QuoteRequest basket, OrderQuery.Quoted quoted) {
    Quote quote = quoted.quote();
    List<PaymentMethod> possible =
        PaymentChoices.of(
                quoted.payment(),
                quote,
                basket.wantedAtMillis(),
                calls.nowMillis(),
                calls.isPlayground())
            .possible();
    return possible.contains(PaymentMethod.ONLINE)
        ? call.isMajorityHeard()
            .thenApply(isHeard -> quote.payableBy(isHeard ? possible : quoted.payment().atDoor()))
        : CompletableFuture.completedFuture(quote.payableBy(possible));
  }

  private OrderQuery.GetQuote query(ClusterCall call, QuoteRequest basket) {
    boolean isPersonal = basket.voucher() != null && call.level() >= FeatureLevel.SIXTH;
    return new OrderQuery.GetQuote(
        basket, calls.nowMillis(), isPersonal ? call.customer().id() : null, null);
  }
}

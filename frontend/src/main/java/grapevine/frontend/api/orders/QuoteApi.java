package grapevine.frontend.api.orders;

import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.CallHandler;
import grapevine.frontend.api.ClusterCall;
import grapevine.frontend.api.places.OpenDataQueries;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.QuoteRequest;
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
        .thenApply(seen -> Reply.json(200, seen.answer().quote()));
  }

  private OrderQuery.GetQuote query(ClusterCall call, QuoteRequest basket) {
    boolean isPersonal = basket.voucher() != null && call.level() >= FeatureLevel.SIXTH;
    return new OrderQuery.GetQuote(
        basket, calls.nowMillis(), isPersonal ? call.customer().id() : null, null);
  }
}

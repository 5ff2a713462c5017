package grapevine.frontend.api.cluster;

import grapevine.common.Hash128;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.JsonBody;
import grapevine.frontend.api.orders.PlaceOrderApi;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.orders.QuotedLine;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * {@code POST /v1/cluster/test-orders}: places a normal order at a restaurant that does not exist,
 * so no kitchen sees it and it counts in no sales figures. A test order expires automatically, like
 * every order that a restaurant does not answer.
 */
record TestOrderApi(ClusterEndpointWrapper calls) {
  /** No restaurant can have this id: theirs are in the catalogue or begin with a prefix. */
  static final String RESTAURANT = "test-order";

  private static final String NAME = "Test order";
  private static final Hash128 REQUEST = Hash128.of("grapevine/test-order/1");

  void addTo(Router router, ClusterVisibility visibility) {
    router.bind("placeTestOrder", visibility.guard(calls.firstWrite(this::place)));
  }

  private CompletableFuture<Reply> place(ApiCallContext call) {
    var unused = call.body(JsonBody.NoFields.class);
    Hash128 callId = call.callId();
    PlaceOrder facts = facts(callId, call.customer().id());
    return call.update(callId, REQUEST, facts)
        .thenCompose(done -> PlaceOrderApi.conclude(call, facts, done.known(), done.durability()));
  }

  private PlaceOrder facts(Hash128 callId, String customerId) {
    return new PlaceOrder(
        DerivedIds.orderId(callId),
        customerId,
        REQUEST,
        calls.nowMillis(),
        RESTAURANT,
        NAME,
        FulfilmentType.COLLECTION,
        null,
        List.of(new QuotedLine("nothing", "Nothing", 1, 0, 0, List.of())),
        0,
        0,
        0,
        0,
        0,
        0,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }
}

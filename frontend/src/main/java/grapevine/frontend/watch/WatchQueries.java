package grapevine.frontend.watch;

import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Answer;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.deliveries.DeliveryQuery;
import grapevine.ordering.orders.KitchenFilter;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderPage;
import grapevine.ordering.orders.OrderPermissions;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.watch.ReadWatched;
import grapevine.ordering.watch.WatchResult;
import grapevine.ordering.watch.WatchTarget;
import grapevine.protocol.FrontEndEffect.Answered;
import grapevine.protocol.FrontEndEffect.Completion;
import grapevine.protocol.FrontEndEffect.Refusal;
import grapevine.protocol.FrontEndEffect.Refused;
import grapevine.protocol.Payload;
import grapevine.protocol.Token;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Queries the cluster for the orders and lists that event streams watch. Like every query, a query
 * for watched data is sent to two replica managers.
 */
record WatchQueries(Cluster cluster, IntSupplier level, LongSupplier nowMillis) {
  private static final int THINGS_MAX = 1_024;

  /** Before level 6 each thing takes queries of its own. */
  private static final int SINGLE_THINGS_MAX = 16;

  private static final Viewer ANYBODY = new Viewer("watch", "watch", Role.OPERATOR);

  /** Executes queries: the front end's event loop in production, an in-memory state in tests. */
  interface Cluster {
    CompletableFuture<Completion> query(Optional<Token> token, Payload query);
  }

  /**
   * One thing as it was read.
   *
   * @param bodies of the orders that were not known, and perhaps of others, by their versions
   */
  record ReadResult(
      WatchResult sight, Map<Long, WatchResult.OrderBody> bodies, Token token, int durability) {}

  /** The result of a read that the cluster did not answer. */
  static final class Failed extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean isForItsToken;

    Failed(Refusal refusal) {
      super(refusal.name(), null, false, false);
      this.isForItsToken = refusal == Refusal.NOT_COVERED || refusal == Refusal.PAST_LOST;
    }

    boolean isForItsToken() {
      return isForItsToken;
    }
  }

  /** R26: replica managers of earlier releases neither read batches nor announce lists. */
  boolean isBatched() {
    return level.getAsInt() >= FeatureLevel.SIXTH;
  }

  int thingsMax() {
    return isBatched() ? THINGS_MAX : SINGLE_THINGS_MAX;
  }

  /** Reads the first of these things, at least one. */
  CompletableFuture<List<ReadResult>> read(
      List<ReadWatched.TargetRequest> asked, Optional<Token> token) {
    if (isBatched()) {
      return cluster
          .query(token, new ReadWatched(asked, nowMillis.getAsLong()).toPayload())
          .thenApply(WatchQueries::batch);
    }
    List<CompletableFuture<ReadResult>> each =
        asked.stream().map(it -> alone(it.thing(), token)).toList();
    return CompletableFuture.allOf(each.toArray(CompletableFuture<?>[]::new))
        .thenApply(all -> each.stream().map(CompletableFuture::join).toList());
  }

  private static List<ReadResult> batch(Completion completion) {
    Answered answered = answered(completion);
    ReadWatched.FoundWatched found = (ReadWatched.FoundWatched) answerIn(answered);
    Map<Long, WatchResult.OrderBody> bodies = new HashMap<>();
    found.bodies().forEach(body -> bodies.put(body.version(), body));
    return found.sights().stream()
        .map(sight -> new ReadResult(sight, bodies, answered.token(), answered.durability()))
        .toList();
  }

  private CompletableFuture<ReadResult> alone(WatchTarget thing, Optional<Token> token) {
    return ask(queryFor(thing), token)
        .thenCompose(
            answered -> {
              Answer answer = answerIn(answered);
              if (answer instanceof OrderQuery.FoundOrder found) {
                Order order = found.order();
                OrderPage page = new OrderPage(List.of(order), null);
                return owner(order.restaurantId(), answered)
                    .thenApply(
                        owner -> OrderPermissions.of(order, owner, found.customerId(), false))
                    .thenApply(
                        rights -> seen(page, WatchResult.AllowedViewers.of(rights), answered));
              }
              if (answer instanceof OrderQuery.FoundOrders found
                  && thing instanceof WatchTarget.KitchenBoard of) {
                // At level 1 there are no orders for later, and the query asks for the open
                // ones.
                boolean isNone =
                    of.status() == KitchenFilter.LATER
                        && level.getAsInt() < FeatureLevel.ABOVE_FIRST;
                OrderPage page = isNone ? new OrderPage(List.of(), null) : found.page();
                return owner(of.restaurantId(), answered)
                    .thenApply(
                        owner -> new WatchResult.AllowedViewers(of.restaurantId(), owner, null))
                    .thenApply(parties -> seen(page, parties, answered));
              }
              return CompletableFuture.completedFuture(
                  answer instanceof OrderQuery.FoundOrders found
                      ? seen(found.page(), null, answered)
                      : new ReadResult(WatchResult.of(answer), Map.of(), answered.token(), 0));
            });
  }

  private Query<?> queryFor(WatchTarget thing) {
    long now = nowMillis.getAsLong();
    if (thing instanceof WatchTarget.OneOrder one) {
      return new OrderQuery.GetOrder(one.orderId(), ANYBODY);
    }
    if (thing instanceof WatchTarget.KitchenBoard board) {
      int limit = Math.min(board.limit(), Query.MAX_LIMIT);
      return new WatchTarget.KitchenBoard(board.restaurantId(), board.status(), limit)
          .query(ANYBODY, null, now, level.getAsInt());
    }
    if (thing instanceof WatchTarget.Offers offers) {
      return new DeliveryQuery.ListOffers(null, offers.limit(), null, now);
    }
    return thing instanceof WatchTarget.ClaimedDeliveries claimed
        ? new DeliveryQuery.ListClaimed(
            claimed.courier(), Math.min(claimed.limit(), Query.MAX_LIMIT), null)
        : ((WatchTarget.QueryTarget) thing).query();
  }

  private CompletableFuture<String> owner(String restaurantId, Answered after) {
    return ask(new AccountQuery.GetOwner(restaurantId), Optional.of(after.token()))
        .thenApply(answered -> ((AccountQuery.FoundOwner) answerIn(answered)).accountId());
  }

  private static ReadResult seen(
      OrderPage page, WatchResult.AllowedViewers parties, Answered answered) {
    Map<Long, WatchResult.OrderBody> bodies = new LinkedHashMap<>();
    for (Order order : page.items()) {
      long version = Payload.of(Json.bytes(order)).fingerprint(0);
      bodies.put(version, new WatchResult.OrderBody(version, order, null, null));
    }
    WatchResult sight =
        new WatchResult(List.copyOf(bodies.keySet()), page.nextCursor(), false, parties, null);
    return new ReadResult(sight, bodies, answered.token(), answered.durability());
  }

  private CompletableFuture<Answered> ask(Query<?> query, Optional<Token> token) {
    return cluster.query(token, query.toPayload()).thenApply(WatchQueries::answered);
  }

  private static Answered answered(Completion completion) {
    if (completion instanceof Refused refused) {
      throw new Failed(refused.refusal());
    }
    return (Answered) completion;
  }

  private static Answer answerIn(Answered answered) {
    return Answer.in(answered.answer());
  }
}

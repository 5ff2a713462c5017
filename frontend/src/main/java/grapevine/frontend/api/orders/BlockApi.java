package grapevine.frontend.api.orders;

import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.http.ExceptionMapper;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Bounds;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.limits.AddBlock;
import grapevine.ordering.limits.Block;
import grapevine.ordering.limits.LiftBlock;
import grapevine.ordering.orders.DeliverTo;
import grapevine.ordering.orders.LimitQuery;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.orders.OrderNumber;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderSource;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.PresetReasons;
import grapevine.ordering.orders.UnpaidList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Lets a restaurant block the customer of an order, list its blocks, and lift one. */
@NullMarked
record BlockApi(ClusterEndpointWrapper calls, CallerIds callers) {
  void addTo(Router router) {
    router
        .bind("listRelatedOrders", calls.endpoint(BlockApi::related))
        .bind("blockCustomer", calls.write(this::block))
        .bind("listBlocks", calls.endpoint(BlockApi::list))
        .bind("liftBlock", calls.repeatableWrite(BlockApi::lift));
  }

  /**
   * @param alsoOrderIds as in {@link LimitQuery.PrepareBlock}
   */
  record BlockRequest(Block.Mode mode, @Nullable List<String> alsoOrderIds) {
    BlockRequest {
      Bounds.present("mode", mode);
      if (alsoOrderIds != null) {
        alsoOrderIds =
            Bounds.texts("alsoOrderIds", alsoOrderIds, Block.ORDERS_MAX - 1, Bounds.ID_CHARS);
      }
    }
  }

  private record Items(List<?> items) {}

  private record ShownRelative(
      String id,
      String number,
      @Nullable String name,
      @Nullable String phone,
      @Nullable String street,
      long totalPence,
      String status,
      UnpaidList.@Nullable Shared shared) {
    static ShownRelative of(LimitQuery.RelatedOrder related) {
      Order order = related.order();
      Optional<DeliverTo> to = Optional.ofNullable(order.deliverTo());
      return new ShownRelative(
          order.id(),
          OrderNumber.of(order.id()),
          to.map(DeliverTo::name).orElse(null),
          to.map(DeliverTo::phone).orElse(null),
          to.map(DeliverTo::line1).orElse(null),
          order.totalPence(),
          order.status(),
          related.shared());
    }
  }

  private record ShownBlock(
      String id,
      String orderId,
      String orderNumber,
      Block.Mode mode,
      int customers,
      String since,
      String until) {
    static ShownBlock of(Block block) {
      return new ShownBlock(
          block.id(),
          block.orderId(),
          OrderNumber.of(block.orderId()),
          block.mode(),
          block.customers().size(),
          Rfc3339.ofMillis(block.atMillis()),
          Rfc3339.ofMillis(block.untilMillis()));
    }
  }

  private record Blocked(ShownBlock block, List<String> endedOrderIds, List<String> keptOrderIds) {}

  private static CompletableFuture<Reply> related(ApiCallContext call) {
    OrderQuery.GetOrder order = OrderApi.query(call);
    return call.whenOn(FeatureLevel.UNPAID_LIMITS)
        .thenCompose(ready -> call.ask(new LimitQuery.ListRelatedOrders(order)))
        .thenApply(seen -> seen.answer().orders().stream().map(ShownRelative::of).toList())
        .thenApply(items -> call.withCurrency(new Items(items)));
  }

  private CompletableFuture<Reply> block(ApiCallContext call) {
    BlockRequest body = call.body(BlockRequest.class);
    OrderQuery.GetOrder order = OrderApi.query(call);
    LimitQuery.PrepareBlock prepare = new LimitQuery.PrepareBlock(order, body.alsoOrderIds);
    return call.whenOn(FeatureLevel.UNPAID_LIMITS)
        .thenCompose(ready -> call.ask(prepare))
        .thenCompose(seen -> stop(call, body, order.orderId(), seen.answer()));
  }

  /**
   * The block comes first, so that no new order takes the place of an ended one. The orders are
   * ended even if it fails, because that needs no majority. A retry does whatever is left.
   */
  private CompletableFuture<Reply> stop(
      ApiCallContext call, BlockRequest body, String orderId, LimitQuery.PreparedBlock prepared) {
    Block block = blockOf(call, orderId, body.mode, prepared.senders());
    Map<Boolean, List<Order>> ends =
        prepared.openOrders().stream()
            .collect(Collectors.partitioningBy(order -> isEnded(order, body.mode)));
    List<Order> ended = Objects.requireNonNull(ends.get(true));
    List<Order> kept = Objects.requireNonNull(ends.get(false));
    CompletableFuture<Void> stored =
        ForcedCall.decide(call, body, new AddBlock(prepared.restaurantId(), block));
    CompletableFuture<?> done = stored.exceptionally(failure -> null);
    for (Order order : ended) {
      done = done.thenCompose(before -> ApiCallContext.afterAWrite(end(call, order)));
    }
    Blocked blocked = new Blocked(ShownBlock.of(block), visibleIds(ended), visibleIds(kept));
    return done.thenCompose(all -> stored.exceptionally(BlockApi::explainFailure))
        .thenApply(all -> Reply.json(200, blocked));
  }

  private static Void explainFailure(Throwable failure) {
    Problem problem = ExceptionMapper.toProblem(failure);
    throw problem.code() == ProblemCode.NO_MAJORITY
        ? ProblemCode.NO_MAJORITY.refused(
            "The orders were rejected, but the block was not saved, because most servers are down. Try again later.")
        : problem.refused();
  }

  /**
   * A block takes no money off the books, so paid orders stay. Somebody who may still pay online
   * also keeps the orders that wait for their payment.
   */
  private static boolean isEnded(Order order, Block.Mode mode) {
    if (order.isHidden()) {
      return mode == Block.Mode.REFUSE;
    }
    boolean hasLeft = order.status().equals(OrderStatus.OUT_FOR_DELIVERY.publicName());
    boolean hasMoney = order.payment() != null && order.payment().onlinePence() > 0;
    boolean isFree = mode == Block.Mode.ONLINE_ONLY && order.isPaid();
    return !hasLeft && !hasMoney && !isFree;
  }

  private static CompletableFuture<?> end(ApiCallContext call, Order order) {
    boolean isUnanswered =
        order.isHidden() || order.status().equals(OrderStatus.PLACED.publicName());
    OrderCommand command =
        OrderCommandApi.ending(
            order,
            isUnanswered ? OrderCommandKind.REJECT : OrderCommandKind.CANCEL,
            PresetReasons.BLOCKED,
            call.nowMillis());
    return call.update(
        call.callIdOfStep("end-" + order.id()), call.requestHash(order.id()), command);
  }

  private static List<String> visibleIds(List<Order> orders) {
    return orders.stream().filter(order -> !order.isHidden()).map(Order::id).toList();
  }

  private Block blockOf(
      ApiCallContext call, String orderId, Block.Mode mode, List<LimitQuery.Sender> senders) {
    SortedSet<String> customers = new TreeSet<>();
    SortedSet<String> numbers = new TreeSet<>();
    SortedMap<String, Set<String>> customersByNetwork = new TreeMap<>();
    for (LimitQuery.Sender sender : senders) {
      Optional<OrderSource> source = Optional.ofNullable(sender.source());
      customers.add(Block.keyOf(sender.customerId()));
      source
          .map(OrderSource::number)
          .or(() -> callers.ofAnySpelling(sender.recipient(), call.region()))
          .ifPresent(number -> numbers.add(Block.keyOf(number)));
      source
          .map(OrderSource::network)
          .map(network -> customersByNetwork.computeIfAbsent(network, first -> new HashSet<>()))
          .ifPresent(behind -> behind.add(sender.customerId()));
    }
    // An address is blocked only for somebody who has already come back as another guest.
    List<String> networks =
        customersByNetwork.entrySet().stream()
            .filter(network -> network.getValue().size() > 1)
            .map(network -> Block.keyOfNetwork(network.getKey()))
            .toList();
    return new Block(
        call.callId().hex(),
        orderId,
        mode,
        call.nowMillis(),
        List.copyOf(customers),
        List.copyOf(numbers),
        networks);
  }

  private static CompletableFuture<Reply> list(ApiCallContext call) {
    return UnpaidLimitsApi.read(call, PathIds.restaurant(call.request()))
        .thenApply(
            found ->
                found.blocks().blocks().stream()
                    .filter(block -> !block.hasEnded(call.nowMillis()))
                    .sorted(Comparator.comparingLong(Block::atMillis).reversed())
                    .map(ShownBlock::of)
                    .toList())
        .thenApply(items -> Reply.json(200, new Items(items)));
  }

  private static CompletableFuture<Reply> lift(ApiCallContext call) {
    String id = PathIds.restaurant(call.request());
    String blockId = call.request().capture(1);
    return UnpaidLimitsApi.read(call, id)
        .thenCompose(
            found ->
                found.blocks().find(blockId).isEmpty()
                    ? CompletableFuture.completedFuture(null)
                    : ForcedCall.decide(call, blockId, new LiftBlock(id, blockId)))
        .thenCompose(lifted -> list(call));
  }
}

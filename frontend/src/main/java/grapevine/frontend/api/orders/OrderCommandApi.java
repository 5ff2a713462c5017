package grapevine.frontend.api.orders;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ApiCallContext.QueryResult;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.api.PinCheck;
import grapevine.frontend.api.ReadRetry;
import grapevine.frontend.api.Tap;
import grapevine.frontend.http.Endpoint;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.Operation;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.CommandAuthorization;
import grapevine.ordering.orders.CorrectSale;
import grapevine.ordering.orders.HandOver;
import grapevine.ordering.orders.HandOverRequest;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.orders.OrderFieldVisibility;
import grapevine.ordering.orders.OrderFold;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderResponse;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.OrderTiming;
import grapevine.ordering.orders.OrderTransition;
import grapevine.ordering.orders.OrderTransition.Verdict;
import grapevine.ordering.orders.PaymentPart;
import grapevine.ordering.payments.RecordEarlySale;
import grapevine.ordering.takings.ListEarlySale;
import grapevine.protocol.FrontEndEffect.Acknowledged;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code POST /v1/orders/{id}/{command}}: lets an order's customer, restaurant or courier change
 * its status. {@link CommandAuthorization} decides from the current status whether the command is
 * allowed. A concurrent command may still override an accepted command, so the response contains
 * {@code "settled":false}.
 */
record OrderCommandApi(ClusterEndpointWrapper calls, PinCheck pins) {
  private static final Logger LOG = LoggerFactory.getLogger(OrderCommandApi.class);

  private static final Set<OrderCommandKind> STEPS =
      Set.of(
          OrderCommandKind.PREPARE,
          OrderCommandKind.READY,
          OrderCommandKind.PICK_UP,
          OrderCommandKind.COLLECT,
          OrderCommandKind.DELIVER);

  /**
   * @param tapId as {@link HandOverRequest#tapId}; null unless the command hands the order over
   */
  private record Command(String orderId, OrderCommandKind kind, CommandBody body, Long tapId) {}

  void addTo(Router router) {
    router
        .bind("cancelOrder", endpoint(OrderCommandKind.CANCEL))
        .bind("acceptOrder", endpoint(OrderCommandKind.ACCEPT))
        .bind("rejectOrder", endpoint(OrderCommandKind.REJECT))
        .bind("prepareOrder", endpoint(OrderCommandKind.PREPARE))
        .bind("markOrderReady", endpoint(OrderCommandKind.READY))
        .bind("collectOrder", endpoint(OrderCommandKind.COLLECT))
        .bind("delayOrder", endpoint(OrderCommandKind.DELAY))
        .bind("pickUpOrder", calls.write(this::pickUp))
        .bind("deliverOrder", endpoint(OrderCommandKind.DELIVER))
        .bind("failDelivery", endpoint(OrderCommandKind.FAIL));
  }

  private Endpoint endpoint(OrderCommandKind kind) {
    return calls.write(call -> answer(call, kind));
  }

  private CompletableFuture<Reply> pickUp(ApiCallContext call) {
    LatePickUp late = new LatePickUp(call, PathIds.order(call.request()));
    return answer(call, OrderCommandKind.PICK_UP).exceptionallyCompose(late::recordAndRefuse);
  }

  private CompletableFuture<Reply> answer(ApiCallContext call, OrderCommandKind kind) {
    CommandBody body = CommandBody.of(call.request(), kind);
    String orderId = PathIds.order(call.request());
    Long tapId =
        body.handOver() == null ? null : body.handOver().tapId(orderId, call.idempotencyKey());
    Command command = new Command(orderId, kind, body, tapId);
    OrderQuery.GetOrder order = new OrderQuery.GetOrder(command.orderId, call.viewer());
    return call.watchedOrder(
            command.orderId, found -> ruling(call, kind, found).verdict() == Verdict.LEGAL)
        .map(CompletableFuture::completedFuture)
        .orElseGet(
            () ->
                ReadRetry.ask(
                    call, order, found -> ruling(call, kind, found).verdict() == Verdict.TOO_EARLY))
        .thenCompose(seen -> decide(call, command, seen));
  }

  private CompletableFuture<Reply> decide(
      ApiCallContext call, Command command, QueryResult<OrderQuery.FoundOrder> seen) {
    OrderQuery.FoundOrder found = seen.answer();
    Order order = found.order();
    if (isDeclined(command.kind, found)) {
      Command decline = new Command(command.orderId, OrderCommandKind.DECLINE, command.body, null);
      return decide(call, decline, seen);
    }
    if (command.kind == OrderCommandKind.CANCEL && isCorrection(call, found)) {
      return make(call, command, found, ActorRole.OPERATOR);
    }
    CommandAuthorization ruling = ruling(call, command.kind, found);
    if (command.kind == OrderCommandKind.CANCEL
        && order.isPaidSale()
        && ruling.by() == ActorRole.RESTAURANT) {
      return Tap.of(call, order.restaurantId())
          .thenCompose(tap -> cancelSale(call, command, seen, ruling.verdict(), tap));
    }
    if (command.kind == OrderCommandKind.READY && DishMarkApi.needsMarks(call, order, ruling)) {
      return DishMarkApi.declareReady(call, command.body, order);
    }
    boolean isLate =
        ruling.verdict() == Verdict.ALREADY_DONE || ruling.verdict() == Verdict.ILLEGAL_MOVE;
    if (isLate && hasNewMoney(command, found)) {
      // It was legal on its screen, so it counts like a concurrent command.
      return make(call, command, found, ruling.by());
    }
    return switch (ruling.verdict()) {
      case LEGAL ->
          isDelayKnown(command, order)
              ? CompletableFuture.completedFuture(OrderApi.unchanged(seen))
              : make(call, command, found, ruling.by());
      case ALREADY_DONE -> CompletableFuture.completedFuture(OrderApi.unchanged(seen));
      case TOO_EARLY -> throw tooEarly(order, first(command.kind, ruling.by()));
      case ILLEGAL_MOVE -> throw refusal(ProblemCode.ILLEGAL_MOVE, order);
      case TOO_LATE_TO_CANCEL -> throw refusal(ProblemCode.TOO_LATE_TO_CANCEL, order);
      case NOT_ALLOWED -> throw refusal(ProblemCode.NOT_ALLOWED, order);
    };
  }

  /** Whether the request hands the order over for money that no earlier try has recorded. */
  private static boolean hasNewMoney(Command command, OrderQuery.FoundOrder found) {
    HandOverRequest request = command.body.handOver();
    return request != null
        && !found.handOverTapIds().contains(command.tapId)
        && (request.bringsMoneyTo(found.order()) || takesPaymentTwice(command, found));
  }

  private static boolean takesPaymentTwice(Command command, OrderQuery.FoundOrder found) {
    HandOverRequest request = command.body.handOver();
    return request.takesPaymentTwice(found.order(), found.handOverTapIds(), command.tapId);
  }

  /**
   * T9. A tablet that was cut off can cancel a sale that has been handed over since. That cannot
   * take effect, but a manager still has to hear of it if the rule says so.
   */
  private CompletableFuture<Reply> cancelSale(
      ApiCallContext call,
      Command command,
      QueryResult<OrderQuery.FoundOrder> seen,
      Verdict verdict,
      Tap tap) {
    Order sale = seen.answer().order();
    if (verdict == Verdict.ALREADY_DONE
        || (tap.isOfTablet() && seen.answer().exactStatus().isLost())) {
      return CompletableFuture.completedFuture(OrderApi.unchanged(seen, sale.saleStands()));
    }
    if (verdict != Verdict.LEGAL && !tap.isLate()) {
      throw refusal(ProblemCode.ILLEGAL_MOVE, sale);
    }
    String reason = command.body.reason();
    SaleVoid.Effect<Reply> cancel =
        (authors, isDayClosed) ->
            verdict == Verdict.LEGAL
                ? write(
                    call,
                    command,
                    seen.answer(),
                    OrderCommand.cancelling(sale, reason, authors, call.nowMillis()))
                : CompletableFuture.failedFuture(refusal(ProblemCode.ILLEGAL_MOVE, sale));
    return pins.requireIfGiven(call, tap, sale)
        .thenCompose(done -> new SaleVoid(call, tap, sale, reason).makeOrLeaveToManager(cancel))
        .thenCompose(
            reply ->
                reply
                    .map(CompletableFuture::completedFuture)
                    .orElseGet(() -> OrderApi.changed(call, true)));
  }

  /** Only an operator can change an order that is completed. */
  static boolean isCorrection(ApiCallContext call, OrderQuery.FoundOrder found) {
    return found.exactStatus() == OrderStatus.COMPLETED && call.viewer().is(Role.OPERATOR);
  }

  private static CommandAuthorization ruling(
      ApiCallContext call, OrderCommandKind kind, OrderQuery.FoundOrder found) {
    return CommandAuthorization.of(
        found.exactStatus(), found.order().service(), kind, actors(call, found));
  }

  /** Adds the operator, whom the answer of a replica manager does not name. */
  static List<ActorRole> actors(ApiCallContext call, OrderQuery.FoundOrder found) {
    List<ActorRole> actors = new ArrayList<>(found.actors());
    if (call.viewer().is(Role.OPERATOR)) {
      actors.add(ActorRole.OPERATOR);
    }
    return actors;
  }

  /**
   * Whether a customer cancels who may still do so, because the kitchen has shortened the order.
   */
  private static boolean isDeclined(OrderCommandKind kind, OrderQuery.FoundOrder found) {
    Verdict verdict =
        OrderTransition.judge(
            found.exactStatus(),
            found.order().service(),
            OrderCommandKind.DECLINE,
            ActorRole.CUSTOMER);
    return kind == OrderCommandKind.CANCEL
        && found.actors().contains(ActorRole.CUSTOMER)
        && found.order().wasShortened()
        && (verdict == Verdict.LEGAL || verdict == Verdict.ALREADY_DONE);
  }

  /** A delay does not change the status, so a repeated one is recognised by its time. */
  private static boolean isDelayKnown(Command command, Order order) {
    return command.kind == OrderCommandKind.DELAY
        && Rfc3339.ofMillis(command.body.readyAtMillis()).equals(order.readyAt());
  }

  private CompletableFuture<Reply> make(
      ApiCallContext call, Command command, OrderQuery.FoundOrder found, ActorRole by) {
    boolean isTapped =
        call.request().header(Tap.HEADER).isPresent() || command.body.handOver() != null;
    return isTapped
        ? Tap.of(call, found.order().restaurantId())
            .thenCompose(tap -> merge(call, command, found, by, tap))
        : write(call, command, found, facts(command, found, by, calls.nowMillis()));
  }

  /**
   * T6: the hand-over of a real order is never refused, but it replaces no payment unless a manager
   * says so.
   */
  private CompletableFuture<Reply> merge(
      ApiCallContext call, Command command, OrderQuery.FoundOrder found, ActorRole by, Tap tap) {
    Order order = found.order();
    // An answer or a cancellation takes effect when it arrives. The other steps have happened.
    long at = STEPS.contains(command.kind) ? stepMillis(call, tap, order) : calls.nowMillis();
    OrderCommand plain = facts(command, found, by, at);
    HandOverRequest request = command.body.handOver();
    if (request == null) {
      return write(call, command, found, plain);
    }
    if (request.statesMoney()) {
      TestOrderRefusal.requireReal(order);
    }
    boolean namesStaff = found.actors().contains(ActorRole.RESTAURANT);
    HandOver taken =
        namesStaff || tap.isFromLog()
            ? plain.handOver().madeBy(tap.author(), namesStaff ? tap.tablet() : null)
            : plain.handOver();
    OrderCommand facts =
        plain.with(
            call.level() < FeatureLevel.HAND_OVER_TAPS ? taken : taken.withTapId(command.tapId));
    Discrepancies discrepancies = new Discrepancies(call, tap, order.restaurantId(), order.id());
    if (request.contradicts(order) || takesPaymentTwice(command, found)) {
      return discrepancies
          .recordSecondHandOver(order, facts)
          .thenCompose(recorded -> OrderApi.changed(call));
    }
    List<PaymentPart> atCounter =
        command.kind == OrderCommandKind.COLLECT ? facts.handOver().payments() : List.of();
    // An order that is handed over ahead of its day counts on the day of the hand-over.
    long soldAtMillis = Math.min(order.soldAtMillis(), at);
    return discrepancies
        .recordIfMonthIsOver(soldAtMillis)
        .thenCompose(done -> discrepancies.recordIfCashedUp(soldAtMillis, atCounter))
        .thenCompose(isRecorded -> listIfEarly(call, order, facts))
        .thenCompose(dated -> write(call, command, found, dated));
  }

  /** When a step was taken. One that has waited on its device has the time of its tap. */
  static long stepMillis(ApiCallContext call, Tap tap, Order order) {
    return tap.isLate() ? Math.max(tap.atMillis(), order.placedAtMillis()) : call.nowMillis();
  }

  /**
   * Returns the hand-over to write. If it is early, the books of its day can now find the order.
   */
  private static CompletableFuture<OrderCommand> listIfEarly(
      ApiCallContext call, Order order, OrderCommand handOver) {
    BusinessDay day = BusinessDay.at(handOver.atMillis(), call.zone());
    if (order.dueAtMillis() < day.endMillis() || call.level() < FeatureLevel.CAUSAL_EARLY_SALES) {
      return CompletableFuture.completedFuture(handOver);
    }
    ListEarlySale sale = new ListEarlySale(order.restaurantId(), order.id(), handOver.atMillis());
    Hash128 hash = Hash128.of("grapevine/list-early-sale/1", Json.bytes(sale));
    return call.update(hash, hash, sale).thenApply(listed -> handOver.asEarly());
  }

  private static OrderCommand facts(
      Command command, OrderQuery.FoundOrder found, ActorRole by, long now) {
    command.body.requireReadySoon(now, found.order().wantedAt());
    if (by == ActorRole.OPERATOR) {
      command.body.requireReason();
    }
    HandOverRequest handOver = command.body.handOver();
    return handOver == null
        ? move(command, found.order(), by, now)
        : handOver.command(found.order(), command.kind, by, now);
  }

  private static CompletableFuture<Reply> write(
      ApiCallContext call, Command command, OrderQuery.FoundOrder found, OrderCommand facts) {
    boolean isCorrection = command.kind == OrderCommandKind.CANCEL && isCorrection(call, found);
    return send(
            call,
            command.kind.word(),
            command.body.body(),
            facts,
            isCorrection ? found.order() : null)
        .thenCompose(
            durability ->
                follow(call, found.order(), facts)
                    .thenCompose(
                        done ->
                            OrderFold.canAdd(found.order(), facts)
                                ? CompletableFuture.completedFuture(
                                    folded(call, found, facts, durability))
                                : OrderApi.changed(call)));
  }

  /** What has to follow the end of an order. */
  private static CompletableFuture<?> follow(ApiCallContext call, Order order, OrderCommand facts) {
    if (facts.target() == OrderStatus.COMPLETED && !facts.handsOverEarly()) {
      return recordIfEarly(call, order, facts.atMillis());
    }
    return facts.target().isLost()
        ? ReservationRelease.of(call, order.id())
        : CompletableFuture.completedFuture(null);
  }

  private static Reply folded(
      ApiCallContext call, OrderQuery.FoundOrder found, OrderCommand facts, int durability) {
    Order shown =
        OrderFieldVisibility.of(call.viewer(), found.actors()).show(OrderFold.after(found, facts));
    return Reply.json(200, OrderResponse.changed(shown, durability));
  }

  /** The command by which a restaurant rejects or cancels an order that is not a paid sale. */
  static OrderCommand ending(Order order, OrderCommandKind kind, String reason, long now) {
    Command command = new Command(order.id(), kind, new CommandBody(null, reason, null), null);
    return move(command, order, ActorRole.RESTAURANT, now);
  }

  /** Any command but a hand-over. */
  private static OrderCommand move(Command command, Order order, ActorRole by, long now) {
    OrderStatus target =
        OrderTransition.of(command.kind, by).map(OrderTransition::to).orElse(OrderStatus.LOWEST);
    boolean closes = target.isFinal() || target == OrderStatus.OUT_FOR_DELIVERY;
    String earner =
        command.kind == OrderCommandKind.PICK_UP && order.courierPay() != null
            ? order.courier()
            : null;
    return new OrderCommand(
        command.orderId,
        null,
        by,
        command.kind,
        command.body.reason(),
        now,
        command.body.readyAtMillis(),
        dueAt(command.kind, order, now),
        command.kind == OrderCommandKind.FAIL ? order.courier() : null,
        null,
        null,
        earner != null || (closes && !order.amendments().isEmpty())
            ? new OrderCommand.Closing(order.amendmentIds(), null, null, null, null, earner)
            : null);
  }

  /**
   * Stands in for {@link #listIfEarly} until the upgrade is finished. It needs a majority, but
   * never fails.
   */
  private static CompletableFuture<?> recordIfEarly(
      ApiCallContext call, Order order, long handedOverMillis) {
    BusinessDay day = BusinessDay.at(handedOverMillis, call.zone());
    if (order.dueAtMillis() < day.endMillis()) {
      return CompletableFuture.completedFuture(null);
    }
    RecordEarlySale sale = new RecordEarlySale(order.id(), order.restaurantId(), handedOverMillis);
    Hash128 hash = Hash128.of("grapevine/early-sale/1", Json.bytes(sale));
    return call.force(hash, hash, sale)
        .exceptionally(
            failure -> {
              LOG.warn(
                  "order {} was handed over early, but may stay in the takings of the day that it was for: {}",
                  order.id(),
                  failure.toString());
              return null;
            });
  }

  /**
   * Makes an event of an order, and gives its durability. A correction is forced, so that it gets
   * its entry in the audit log and its date in the books.
   *
   * @param word the last part of the request's path
   * @param corrected the completed order that the event corrects; null for other events
   */
  static CompletableFuture<Integer> send(
      ApiCallContext call, String word, Object body, Operation event, Order corrected) {
    boolean isCorrection = corrected != null;
    Hash128 requestHash =
        DerivedIds.requestHash(
            OrderApi.pathOf(event.orderId()) + "/" + word,
            Json.bytes(isCorrection ? call.salted(body) : body));
    if (!isCorrection) {
      return call.update(call.callId(), requestHash, event).thenApply(Acknowledged::durability);
    }
    Operation correction = new CorrectSale(call.callId().hex(), corrected.restaurantId(), event);
    return call.force(call.callId(), requestHash, correction)
        .thenApply(
            ruled -> {
              ForcedCall.requireDone(ruled.result());
              return ruled.durability();
            });
  }

  private static OrderStatus first(OrderCommandKind kind, ActorRole by) {
    return OrderTransition.of(kind, by).map(OrderTransition::first).orElse(OrderStatus.ACCEPTED);
  }

  /**
   * @param first the status from which on the command is possible
   */
  static RuntimeException tooEarly(Order order, OrderStatus first) {
    return Problem.of(
            ProblemCode.ILLEGAL_MOVE,
            "It is too early for this step. The order is {{status}}, and has to be {{first}} first.",
            Map.of("status", order.status(), "first", first.publicName()))
        .with("orderStatus", order.status())
        .refused();
  }

  static RuntimeException refusal(ProblemCode code, Order order) {
    return Problem.of(code).with("orderStatus", order.status()).refused();
  }

  /** Couriers need not see an order for later as soon as it is accepted. */
  private static Long dueAt(OrderCommandKind kind, Order order, long nowMillis) {
    OrderTiming timing = OrderTiming.placed(order.arrival(), order.wantedAt(), nowMillis);
    return kind == OrderCommandKind.ACCEPT && timing != null ? timing.dueAtMillis() : null;
  }
}

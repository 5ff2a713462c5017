package grapevine.frontend.api.orders;

import grapevine.common.Hash128;
import grapevine.common.region.Translator;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ApiCallContext.QueryResult;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.places.AddressApi;
import grapevine.frontend.api.places.OpenDataQueries;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.RequestRefused;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.orders.Channel;
import grapevine.ordering.orders.Counter;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderFieldVisibility;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderRequest;
import grapevine.ordering.orders.OrderResponse;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.orders.Quote;
import grapevine.ordering.orders.QuoteIssue;
import grapevine.ordering.orders.QuoteIssue.Code;
import grapevine.ordering.payments.PaymentMethod;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * {@code POST /v1/orders}: places an order in two steps. First a query prices the basket, unless a
 * recent price is cached; this query also finds the order if an earlier attempt has already placed
 * it. In the second step, an update places the order at the quoted prices.
 *
 * <p>All checks run between pricing and placing the order (R6b), except those of limited stock and
 * vouchers, which need a forced update.
 */
public record PlaceOrderApi(
    ClusterEndpointWrapper calls,
    OpenDataQueries openData,
    AddressApi addresses,
    QuoteCache quotes,
    CallerIds callers,
    OrderScreening screening) {
  private static final String REPLAYED = "Idempotent-Replayed";

  CompletableFuture<Reply> answer(ApiCallContext call) {
    OrderRequest request = call.body(OrderRequest.class);
    OrderValidation.require(call, request);
    OrderValidation.requireNoZone(request.toQuoteRequest());
    OrderValidation.requireRealPhone(call, request.deliverTo());
    if (request.paymentMethod() == PaymentMethod.ONLINE) {
      // The payment's page may have to lead back to the public address.
      return calls.recentSettings().refresh().thenCompose(known -> place(call, request));
    }
    return place(call, request);
  }

  CompletableFuture<Reply> placeForStaff(
      ApiCallContext call, OrderRequest request, Counter counter) {
    Hash128 requestHash = call.requestHash(counter == null ? request : List.of(request, counter));
    OrderToPlace placement =
        OrderToPlace.ofStaff(
                call, request, counter, callers, call.callId(), requestHash, calls.nowMillis())
            .checkedBy(call, addresses);
    return prepare(call, placement).thenCompose(seen -> carryOut(call, placement, seen));
  }

  /** For staff. Leaves out the cache, which holds what customers may order. */
  CompletableFuture<QueryResult<OrderQuery.PreparedOrder>> prepare(
      ApiCallContext call, OrderToPlace placement) {
    return openData.ask(call, placement.toQuery(call, true));
  }

  private CompletableFuture<Reply> place(ApiCallContext call, OrderRequest request) {
    OrderToPlace placement =
        OrderToPlace.of(call, request, callers, calls.nowMillis()).checkedBy(call, addresses);
    if (call.request().isForLookUpOnly()) {
      return call.ask(placement.toQuery(call, true))
          .thenCompose(seen -> replayOrRefuse(call, placement, seen));
    }
    Optional<OrderQuery.PreparedOrder> known =
        quotes
            .find(call, placement.basket(), placement.atMillis())
            .filter(prepared -> isAsAsked(placement, prepared));
    if (known.isPresent()) {
      return write(call, placement, known.get());
    }
    return openData
        .ask(call, placement.toQuery(call, false))
        .thenCompose(seen -> checkPrice(call, placement, seen));
  }

  private CompletableFuture<Reply> replayOrRefuse(
      ApiCallContext call, OrderToPlace placement, QueryResult<OrderQuery.PreparedOrder> seen) {
    if (seen.answer().existing() == null) {
      // Otherwise this refusal would be taken for the cluster's.
      call.request().giveUpPlace();
      throw ProblemCode.OVERLOADED.refused();
    }
    return carryOut(call, placement, seen);
  }

  private CompletableFuture<Reply> checkPrice(
      ApiCallContext call, OrderToPlace placement, QueryResult<OrderQuery.PreparedOrder> seen) {
    OrderQuery.PreparedOrder prepared = seen.answer();
    quotes.put(call, placement.basket(), prepared, placement.atMillis());
    boolean isNew = prepared.existing() == null && prepared.quote().orderable();
    if (isNew && !isAsAsked(placement, prepared)) {
      // An earlier try may have placed the order as it was asked for: look for it first.
      return call.ask(placement.toQuery(call, true))
          .thenCompose(thorough -> carryOut(call, placement, thorough));
    }
    return carryOut(call, placement, seen);
  }

  CompletableFuture<Reply> carryOut(
      ApiCallContext call, OrderToPlace placement, QueryResult<OrderQuery.PreparedOrder> seen) {
    OrderQuery.PreparedOrder prepared = seen.answer();
    if (prepared.existing() != null) {
      requireSameRequest(placement, prepared);
      return CompletableFuture.completedFuture(replayed(prepared.existing(), seen.durability()));
    }
    return prepared.fallback() == null
        ? placeAt(call, placement, prepared)
        : placeWithOrWithoutMajority(call, placement, prepared);
  }

  /**
   * An automatic offer that counts uses must not stop a customer from ordering in a partition. The
   * expected total decides, so that every retry of a request takes the same way. An order with
   * limits is forced whenever it can be; if a retry takes the other way, it is still counted once.
   */
  private CompletableFuture<Reply> placeWithOrWithoutMajority(
      ApiCallContext call, OrderToPlace placement, OrderQuery.PreparedOrder prepared) {
    OrderQuery.PreparedOrder plain = prepared.withoutMajority();
    Long expected = placement.request().expectedTotalPence();
    if (expected == null || plain.needsLateCount()) {
      return call.isMajorityHeard()
          .thenCompose(isHeard -> placeAt(call, placement, isHeard ? prepared : plain))
          .exceptionallyCompose(
              failure ->
                  lacksMajority(failure)
                      ? placeAt(call, placement, plain)
                      : CompletableFuture.failedFuture(failure));
    }
    if (expected == plain.quote().totalPence()) {
      return placeAt(call, placement, plain);
    }
    Quote without =
        plain.quote().payableBy(placement.choices(plain, calls.isPlayground()).possible());
    Translator translator = call.translator();
    Problem unreachable =
        Problem.of(
                ProblemCode.NO_MAJORITY,
                translator.text(
                    "An offer cannot be applied at the moment. Try again later, or order without the offer for {{amount}}.",
                    Map.of("amount", translator.money(without.totalPence()))))
            .with("quote", OrderFieldVisibility.forCustomer(without));
    return placeAt(call, placement, prepared)
        .exceptionallyCompose(
            failure ->
                CompletableFuture.failedFuture(
                    lacksMajority(failure) ? unreachable.refused() : failure));
  }

  private static QuoteIssue ageNotConfirmed(ApiCallContext call) {
    String detail =
        call.translator()
            .text(
                "some items are for adults only; confirm that you are {{age}} or over, or remove them",
                Map.of("age", call.region().conventions().adultAge()));
    return new QuoteIssue(Code.AGE_NOT_CONFIRMED, "/ageConfirmed", detail);
  }

  private static boolean lacksMajority(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof RequestRefused refused
        && refused.problem().code() == ProblemCode.NO_MAJORITY;
  }

  private CompletableFuture<Reply> placeAt(
      ApiCallContext call, OrderToPlace placement, OrderQuery.PreparedOrder prepared) {
    AvailablePaymentMethods choices = placement.choices(prepared, calls.isPlayground());
    // What is used up can come back before the order is decided, so the price must be agreed too.
    boolean isAgreed =
        isPriceAgreed(placement.request(), prepared.quote())
            || isCheaperByVoucher(placement.request(), prepared.quote());
    boolean isUsedUp = prepared.mustBeForced() && isOnlyUsedUp(prepared.quote()) && isAgreed;
    if (placement.lacksAgeConfirmation(prepared.quote())) {
      requireOrderable(placement.request(), prepared.quote().with(ageNotConfirmed(call)));
    }
    if (!isUsedUp) {
      requireOrderable(placement.request(), prepared.quote().payableBy(choices.possible()));
    }
    choices.require(placement.request().paymentMethod(), call.translator());
    placement.requireWholePayment(prepared, call.translator());
    return write(call, placement, prepared);
  }

  private CompletableFuture<Reply> write(
      ApiCallContext call, OrderToPlace placement, OrderQuery.PreparedOrder prepared) {
    return StaffVoucherCheck.require(call, placement, prepared)
        .thenCompose(
            allowed ->
                screening.beforePlacing(
                    call,
                    placement,
                    prepared,
                    () -> placement.choices(prepared, calls.isPlayground()),
                    screened ->
                        prepared.mustBeForced()
                            ? force(call, screened, prepared)
                            : update(call, screened, prepared)));
  }

  /**
   * Whether the order can be placed with the price, payment method and confirmation that its
   * request has.
   */
  private boolean isAsAsked(OrderToPlace placement, OrderQuery.PreparedOrder prepared) {
    PaymentMethod method = placement.request().paymentMethod();
    return isPriceAgreed(placement.request(), prepared.quote())
        && !placement.lacksAgeConfirmation(prepared.quote())
        && placement.choices(prepared, calls.isPlayground()).allows(method);
  }

  /**
   * Whether the only problem is that portions, places or the voucher are used up. The forced update
   * is made even then, because an earlier try of this order may still be running and both must get
   * the same result.
   */
  private static boolean isOnlyUsedUp(Quote quote) {
    return !quote.orderable()
        && quote.issues().stream()
            .allMatch(
                issue ->
                    issue.code() == Code.SOLD_OUT
                        || issue.code() == Code.VOUCHER_USED_UP
                        || issue.code() == Code.QUARTER_FULL);
  }

  static CompletableFuture<Reply> force(
      ApiCallContext call, OrderToPlace placement, OrderQuery.PreparedOrder prepared) {
    PlaceOrder facts = placement.toOperation(prepared);
    return call.force(placement.callId(), placement.requestHash(), facts)
        .thenCompose(
            ruled -> {
              if (ruled.result() instanceof ForcedResult.SlotFull full) {
                return SlotApi.refuse(call, facts, full);
              }
              if (ruled.result() instanceof ForcedResult.VoucherUsedUp gone
                  && isAutomatic(gone.code(), placement, prepared.quote())) {
                return refuseWithNewPrice(call, placement);
              }
              ForcedCall.requireDone(ruled.result());
              return conclude(call, facts, ruled.known(), ruled.durability());
            });
  }

  private static boolean isAutomatic(String offerId, OrderToPlace placement, Quote quote) {
    return placement.basket().voucher() == null
        || quote.breakdown().offers().stream()
            .anyMatch(offer -> offer.id().equals(offerId) && offer.code() == null);
  }

  /** The customer has no code to take off, so for them the price has changed. */
  private static CompletableFuture<Reply> refuseWithNewPrice(
      ApiCallContext call, OrderToPlace placement) {
    return call.ask(
            new OrderQuery.GetQuote(
                placement.basket(),
                placement.atMillis(),
                placement.customerId(),
                placement.channel(),
                call.languageTag()))
        .thenApply(
            seen -> {
              throw Problem.of(
                      ProblemCode.PRICE_CHANGED,
                      "An offer has just been used up. No order was placed. Check the new price.")
                  .with("quote", OrderFieldVisibility.forCustomer(seen.answer().quote()))
                  .refused();
            });
  }

  static CompletableFuture<Reply> update(
      ApiCallContext call, OrderToPlace placement, OrderQuery.PreparedOrder prepared) {
    PlaceOrder facts = placement.toOperation(prepared);
    return call.update(placement.callId(), placement.requestHash(), facts)
        .thenCompose(
            acknowledged -> conclude(call, facts, acknowledged.known(), acknowledged.durability()));
  }

  private static void requireSameRequest(
      OrderToPlace placement, OrderQuery.PreparedOrder prepared) {
    if (!placement.requestHash().equals(prepared.existingRequestHash())) {
      throw ProblemCode.IDEMPOTENCY_KEY_REUSED.refused();
    }
  }

  private static void requireOrderable(OrderRequest request, Quote quote) {
    if (!quote.orderable()) {
      throw Problem.of(ProblemCode.NOT_ORDERABLE).with("issues", quote.issues()).refused();
    }
    if (!isPriceAgreed(request, quote)) {
      throw Problem.of(ProblemCode.PRICE_CHANGED)
          .with("quote", OrderFieldVisibility.forCustomer(quote))
          .refused();
    }
  }

  private static boolean isPriceAgreed(OrderRequest request, Quote quote) {
    Long expected = request.expectedTotalPence();
    return expected == null || expected == quote.totalPence();
  }

  /** The customer's quote showed no discount for a used-up voucher. The order's quote has it. */
  private static boolean isCheaperByVoucher(OrderRequest request, Quote quote) {
    Long expected = request.expectedTotalPence();
    return quote.has(Code.VOUCHER_USED_UP) && expected != null && quote.totalPence() < expected;
  }

  public static CompletableFuture<Reply> conclude(
      ApiCallContext call, PlaceOrder facts, boolean known, int durability) {
    if (!known) {
      return CompletableFuture.completedFuture(
          created(Order.placed(facts, durability), durability));
    }
    // A replica manager knew the order already, from an earlier try or because gossip was faster
    // than this call. The order's time shows which.
    return call.readBack(new OrderQuery.GetOrder(facts.orderId(), call.viewer()))
        .thenApply(seen -> readBack(facts, seen));
  }

  private static Reply readBack(PlaceOrder facts, QueryResult<OrderQuery.FoundOrder> seen) {
    Order order = seen.answer().order();
    boolean isThisTry = order.placedAt().equals(Rfc3339.ofMillis(facts.placedAtMillis()));
    return isThisTry ? created(order, seen.durability()) : replayed(order, seen.durability());
  }

  private static Reply created(Order order, int durability) {
    return Reply.json(201, shown(order, durability)).with("Location", OrderApi.pathOf(order.id()));
  }

  static Reply replayed(Order order, int durability) {
    return Reply.json(200, shown(order, durability)).with(REPLAYED, "true");
  }

  private static OrderResponse shown(Order order, int durability) {
    OrderFieldVisibility view =
        order.channel() == Channel.ONLINE
            ? OrderFieldVisibility.CUSTOMER
            : OrderFieldVisibility.KITCHEN;
    return OrderResponse.of(view.show(order), durability);
  }
}

package grapevine.frontend.api.orders;

import grapevine.common.region.Translator;
import grapevine.common.release.FeatureLevel;
import grapevine.common.security.GuestIdSigner;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.http.ExceptionMapper;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.RequestRefused;
import grapevine.ordering.limits.UnpaidLimits;
import grapevine.ordering.orders.Channel;
import grapevine.ordering.orders.LimitQuery;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderRequest;
import grapevine.ordering.orders.OrderSource;
import grapevine.ordering.orders.UnpaidList;
import grapevine.ordering.payments.PaymentMethod;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a customer's order that a block or a limit on unpaid orders forbids. It needs no
 * majority, so each side of a partition counts only the orders that it knows. Nothing is refused
 * until an upgrade is finished, because an owner cannot change a limit before that.
 */
@NullMarked
public final class OrderScreening {
  private final GuestIdSigner guests;
  private final RecentAdmissions admissions;

  public OrderScreening(ClusterEndpointWrapper calls, GuestIdSigner guests) {
    this.guests = guests;
    this.admissions = new RecentAdmissions(calls.clock()::nanos);
  }

  /**
   * @param canPayOnline whether a refusal may suggest that
   */
  private record Attempt(
      String restaurantId,
      String orderId,
      LimitQuery.Step step,
      long totalPence,
      boolean canPayOnline) {}

  /**
   * @param place writes the order, which has its source by then
   */
  CompletableFuture<Reply> beforePlacing(
      ApiCallContext call,
      OrderToPlace placement,
      OrderQuery.PreparedOrder prepared,
      Supplier<AvailablePaymentMethods> choices,
      Function<OrderToPlace, CompletableFuture<Reply>> place) {
    if (placement.channel() != Channel.ONLINE || prepared.screened() == null) {
      return place.apply(placement);
    }
    OrderRequest request = placement.request();
    Attempt attempt =
        new Attempt(
            request.restaurantId(),
            placement.orderId(),
            request.paymentMethod() == PaymentMethod.ONLINE
                ? LimitQuery.Step.PLACE_TO_PAY_ONLINE
                : LimitQuery.Step.PLACE_TO_PAY_AT_DOOR,
            prepared.quote().totalPence(),
            choices.get().allows(PaymentMethod.ONLINE));
    return screen(
        call,
        attempt,
        new CallerIds(guests).ofAnySpelling(request.deliverTo(), call.region()).orElse(null),
        call.request().publicSite().map(guests::networkOf).orElse(null),
        source -> place.apply(placement.from(source)));
  }

  /** The order counts under the number and the address with which it was placed. */
  public <T> CompletableFuture<T> beforeSwitchingToDoor(
      ApiCallContext call, Order order, Supplier<CompletableFuture<T>> write) {
    if (call.level() < FeatureLevel.UNPAID_LIMITS) {
      return write.get();
    }
    Attempt attempt =
        new Attempt(
            order.restaurantId(),
            order.id(),
            LimitQuery.Step.SWITCH_TO_DOOR,
            order.totalPence(),
            true);
    return call.ask(new LimitQuery.GetOrderSource(order.id()))
        .thenApply(seen -> Optional.ofNullable(seen.answer().source()))
        .thenCompose(
            stored ->
                screen(
                    call,
                    attempt,
                    stored.map(OrderSource::number).orElse(null),
                    stored.map(OrderSource::network).orElse(null),
                    source -> write.get()));
  }

  private <T> CompletableFuture<T> screen(
      ApiCallContext call,
      Attempt attempt,
      @Nullable String number,
      @Nullable String network,
      Function<@Nullable OrderSource, CompletableFuture<T>> write) {
    List<UnpaidList> lists =
        UnpaidList.of(
            attempt.restaurantId,
            call.customer().id(),
            new OrderSource(number, network, false, null),
            attempt.step == LimitQuery.Step.PLACE_TO_PAY_ONLINE);
    return call.ask(
            new LimitQuery.ScreenOrder(
                attempt.restaurantId,
                attempt.orderId,
                call.viewer(),
                number,
                network,
                attempt.step,
                attempt.totalPence,
                admissions.orderIdsIn(lists),
                call.nowMillis()))
        .thenApply(seen -> admitted(call, attempt, seen.answer()))
        .thenCompose(
            screened ->
                write
                    .apply(screened.source())
                    .whenComplete(
                        (done, failure) -> {
                          if (failure != null && !mayHaveHappened(failure)) {
                            admissions.forget(attempt.orderId, screened);
                          }
                        }));
  }

  private LimitQuery.Screened admitted(
      ApiCallContext call, Attempt attempt, LimitQuery.Screened screened) {
    LimitQuery.Refusal refusal = screened.refusal();
    if (refusal == null) {
      Optional<UnpaidList> full = admissions.admit(attempt.orderId, screened);
      if (full.isEmpty()) {
        return screened;
      }
      refusal =
          full.get().shared() == UnpaidList.Shared.CUSTOMER
              ? LimitQuery.Refusal.TOO_MANY_OF_CUSTOMER
              : LimitQuery.Refusal.TOO_MANY_OF_OTHERS;
    }
    throw refused(call, attempt, refusal, screened.limits(), screened.phone());
  }

  private static boolean mayHaveHappened(Throwable failure) {
    return ExceptionMapper.toProblem(failure).code() == ProblemCode.OUTCOME_UNKNOWN;
  }

  /** Says why, and then what the customer can do instead. */
  private static RequestRefused refused(
      ApiCallContext call,
      Attempt attempt,
      LimitQuery.Refusal refusal,
      UnpaidLimits limits,
      @Nullable String phone) {
    Translator translator = call.translator();
    boolean isOnline = attempt.step == LimitQuery.Step.PLACE_TO_PAY_ONLINE;
    boolean mayPayOnline =
        attempt.canPayOnline && !isOnline && refusal != LimitQuery.Refusal.BLOCKED;
    String cause =
        switch (refusal) {
          case BLOCKED -> translator.text("The restaurant cannot take this order here.");
          case BLOCKED_AT_DOOR -> translator.text("This order cannot be paid in person.");
          case TOTAL_TOO_LARGE ->
              translator.text(
                  "An order of more than {{amount}} cannot be paid in person.",
                  Map.of(
                      "amount", translator.money(Objects.requireNonNull(limits.doorTotalPence()))));
          case TOO_MANY_OF_CUSTOMER ->
              translator.text("You have too many open orders that are not paid yet.");
          case TOO_MANY_OF_OTHERS ->
              translator.text(
                  "Too many unpaid orders have come from this phone number or internet connection.");
        };
    String remedy =
        mayPayOnline
            ? translator.text("Please pay online, or call the restaurant.")
            : translator.text("Please call the restaurant.");
    String number =
        phone == null
            ? ""
            : " " + translator.text("Its number is {{phone}}.", Map.of("phone", phone));
    boolean isBlock =
        refusal == LimitQuery.Refusal.BLOCKED || refusal == LimitQuery.Refusal.BLOCKED_AT_DOOR;
    return Problem.of(
            isBlock ? ProblemCode.CUSTOMER_BLOCKED : ProblemCode.UNPAID_LIMIT,
            cause + " " + remedy + number)
        .with("paymentMethods", mayPayOnline ? List.of(PaymentMethod.ONLINE) : List.of())
        .refused();
  }
}

package grapevine.frontend.api.takings;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.OperatorPermissions;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.marketplace.GetMarketplaceTerms;
import grapevine.ordering.marketplace.MarketplaceTerms;
import grapevine.ordering.marketplace.SetMarketplaceTerms;
import grapevine.ordering.marketplace.TermsSchedule;
import grapevine.ordering.restaurants.RestaurantQuery;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A marketplace's default terms, and those of each restaurant. Only operators change them. */
@NullMarked
public record MarketplaceTermsApi(ClusterEndpointWrapper calls, OperatorPermissions operators) {
  public void addTo(Router router) {
    router
        .bind("getDefaultTerms", calls.endpoint(call -> get(call, null)))
        .bind("setDefaultTerms", calls.firstRepeatableWrite(call -> set(call, null)))
        .bind(
            "getMarketplaceTerms",
            calls.endpoint(call -> get(call, PathIds.restaurant(call.request()))))
        .bind(
            "setMarketplaceTerms",
            calls.firstRepeatableWrite(call -> set(call, PathIds.restaurant(call.request()))));
  }

  /**
   * @param deleteLater true to delete the terms that begin after these
   * @param confirmation as in {@link RepricingCheck#require}
   */
  record Body(
      String from,
      @Nullable MarketplaceTerms terms,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean deleteLater,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String confirmation) {
    Body {
      Bounds.required("from", from, Bounds.ID_CHARS);
      Bounds.optional("confirmation", confirmation, Bounds.ID_CHARS);
    }
  }

  private record Shown(
      MarketplaceTerms today,
      List<TermsSchedule.Period> defaults,
      List<TermsSchedule.Period> own) {}

  private CompletableFuture<Reply> get(ApiCallContext call, @Nullable String restaurantId) {
    return operators
        .requireForRestaurantOrSite(call, Permission.MANAGE, restaurantId)
        .thenCompose(allowed -> call.ask(new GetMarketplaceTerms(restaurantId)))
        .thenApply(seen -> shown(call, seen.answer()));
  }

  private CompletableFuture<Reply> set(ApiCallContext call, @Nullable String restaurantId) {
    operators.require(call);
    Body body = call.body(Body.class);
    if (restaurantId == null && body.terms() == null) {
      throw ProblemCode.FIELD_INVALID.refusedAt("/terms", "terms is required.");
    }
    TermsSchedule.Period period =
        new TermsSchedule.Period(firstDay(call, body).toString(), body.terms());
    CompletableFuture<?> found =
        restaurantId == null
            ? CompletableFuture.completedFuture(null)
            : call.ask(new RestaurantQuery.GetRestaurant(restaurantId, call.nowMillis()));
    return found
        .thenCompose(exists -> call.ask(new GetMarketplaceTerms(restaurantId)))
        .thenApply(seen -> update(call, restaurantId, period, body, seen.answer()))
        .thenCompose(
            set ->
                new RepricingCheck(call, new TakingsApi(calls), set)
                    .require(body.confirmation())
                    .thenCompose(
                        confirmed -> call.force(call.callId(), call.requestHash(body), set)))
        .thenCompose(
            ruled -> {
              if (ruled.result() instanceof ForcedResult.Superseded) {
                throw ProblemCode.FIELD_INVALID.refusedAt(
                    "/from",
                    "These terms have changed too often. Choose the first day of their last change.");
              }
              ForcedCall.requireDone(ruled.result());
              return call.readBack(new GetMarketplaceTerms(restaurantId));
            })
        .thenApply(seen -> shown(call, seen.answer()));
  }

  /** Until an upgrade is finished, terms can be set as long as there are no later ones to keep. */
  private static SetMarketplaceTerms update(
      ApiCallContext call,
      @Nullable String restaurantId,
      TermsSchedule.Period period,
      Body body,
      GetMarketplaceTerms.FoundMarketplaceTerms found) {
    TermsSchedule schedule = restaurantId == null ? found.defaults() : found.own();
    boolean keepsLater =
        !Boolean.TRUE.equals(body.deleteLater())
            && (call.level() >= FeatureLevel.CONFIRMED_TERMS || schedule.hasPeriodAfter(period));
    return new SetMarketplaceTerms(restaurantId, period, keepsLater ? true : null);
  }

  private static LocalDate firstDay(ApiCallContext call, Body body) {
    LocalDate day;
    try {
      day = Rfc3339.toDate(body.from().strip());
    } catch (DateTimeParseException e) {
      throw ProblemCode.FIELD_INVALID.refusedAt("/from", "from must be a date like 2027-02-01.");
    }
    LocalDate earliest = call.today().date().withDayOfMonth(1);
    if (day.isBefore(earliest) || day.isAfter(earliest.plusYears(1))) {
      throw ProblemCode.FIELD_INVALID.refusedAt(
          "/from",
          "New terms never change an earlier month. Choose a first day from {{earliest}} to {{latest}}.",
          Map.of("earliest", earliest, "latest", earliest.plusYears(1)));
    }
    return day;
  }

  private static Reply shown(ApiCallContext call, GetMarketplaceTerms.FoundMarketplaceTerms found) {
    MarketplaceTerms unset =
        call.level() < FeatureLevel.COURIER_PAY ? MarketplaceTerms.NONE : MarketplaceTerms.DEFAULT;
    return call.withCurrency(
        new Shown(
            found.on(call.today().date(), unset),
            found.defaults().periods(),
            found.own().periods()));
  }
}

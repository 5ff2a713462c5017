package grapevine.frontend.api.takings;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.Paging;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.api.Tap;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.QueryParameters;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Bounds;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.Query;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.orders.RefundableLine;
import grapevine.ordering.takings.CashUp;
import grapevine.ordering.takings.CashUpDay;
import grapevine.ordering.takings.CreditNote;
import grapevine.ordering.takings.GetTakings;
import grapevine.ordering.takings.HandInCash;
import grapevine.ordering.takings.LedgerQuery;
import grapevine.ordering.takings.LedgerReport;
import grapevine.ordering.takings.MoveTillCash;
import grapevine.ordering.takings.RecordLateCash;
import grapevine.ordering.takings.Takings;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ledger's endpoints: entries, credit notes, cash that is handed in or moved, and cashing up.
 */
public record LedgerApi(ClusterEndpointWrapper calls) {
  private static final Logger LOG = LoggerFactory.getLogger(LedgerApi.class);

  public void addTo(Router router) {
    router
        .bind("listLedgerEntries", calls.endpoint(this::entries), "from", "to", "limit", "cursor")
        .bind("listCreditNotes", calls.endpoint(LedgerApi::creditNotes))
        .bind("listCashOwed", calls.endpoint(LedgerApi::cashOwed))
        .bind("handInCash", calls.write(this::handIn))
        .bind("moveTillCash", calls.write(LedgerApi::moveCash))
        .bind("cashUpDay", calls.write(this::cashUp));
  }

  /**
   * @param day null for today
   */
  /**
   * @param beforeCashUp true if the cash was in the till when its day was cashed up (T8)
   */
  record HandInRequest(
      String driverId,
      Long pence,
      String day,
      @JsonInclude(JsonInclude.Include.NON_NULL) Boolean beforeCashUp) {
    HandInRequest {
      Bounds.required("driverId", driverId, Bounds.ID_CHARS);
      Bounds.present("pence", pence);
      Bounds.number("pence", pence, -Bounds.SCALED_PENCE, Bounds.SCALED_PENCE);
      Bounds.optional("day", day, Bounds.NAME_CHARS);
    }
  }

  /**
   * @param day required, because a cash-up cannot be undone and today changes at 04:00
   * @param expectedCashPence what the caller was told that the till should have; null if they have
   *     not said
   */
  record CashUpRequest(
      String day,
      Long countedCashPence,
      @JsonInclude(JsonInclude.Include.NON_NULL) Long expectedCashPence) {
    CashUpRequest {
      Bounds.required("day", day, Bounds.NAME_CHARS);
      if (countedCashPence != null) {
        Bounds.number(
            "countedCashPence", countedCashPence, -Bounds.SCALED_PENCE, Bounds.SCALED_PENCE);
      }
    }
  }

  record TillMovement(Long pence, String reason) {
    TillMovement {
      Bounds.present("pence", pence);
      Bounds.number("pence", pence, -Bounds.SCALED_PENCE, Bounds.SCALED_PENCE);
      Bounds.required("reason", reason, Bounds.NOTE_CHARS);
    }
  }

  private record CreditNotes(
      List<CreditNote> items,
      long refundablePence,
      long overpaidPence,
      List<RefundableLine> refundableLines,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<RefundableLine> freeLines,
      @JsonInclude(JsonInclude.Include.NON_NULL) Long refundableDeliveryPence,
      @JsonInclude(JsonInclude.Include.NON_NULL) Long refundableTipPence) {}

  private CompletableFuture<Reply> entries(ApiCallContext call) {
    QueryParameters parameters = call.request().parameters();
    TakingsApi.Days days = TakingsApi.days(call, TakingsApi.DAYS_MAX);
    int limit =
        parameters.number("limit", Query.MAX_LIMIT, 1, LedgerQuery.ListLedgerEntries.LIMIT_MAX);
    String cursor = Paging.cursor(parameters);
    CallerPermissions.requireAccount(call);
    LedgerQuery.ListLedgerEntries query = query(call, days, limit, cursor);
    return ReportSteps.ask(call, query).thenApply(seen -> call.withCurrency(seen.answer().page()));
  }

  static LedgerQuery.ListLedgerEntries query(
      ApiCallContext call, TakingsApi.Days days, int limit, String cursor) {
    return new LedgerQuery.ListLedgerEntries(
        PathIds.restaurant(call.request()),
        call.viewer(),
        days.from().date().toString(),
        days.count(),
        limit,
        cursor,
        call.nowMillis());
  }

  private static CompletableFuture<Reply> creditNotes(ApiCallContext call) {
    LedgerQuery.GetCreditNotes query =
        new LedgerQuery.GetCreditNotes(PathIds.order(call.request()), call.viewer());
    return call.ask(query)
        .thenCompose(seen -> issued(call, query, seen.answer()))
        .thenApply(
            found ->
                call.withCurrency(
                    new CreditNotes(
                        found.items(),
                        found.refundable().pence(),
                        found.refundable().overpaidPence(),
                        found.refundable().lines(),
                        found.refundable().freeLines(),
                        found.refundable().deliveryPence(),
                        found.refundable().tipPence())));
  }

  /** Without a majority, the notes that are waiting are left for a later request. */
  private static CompletableFuture<LedgerQuery.FoundCreditNotes> issued(
      ApiCallContext call, LedgerQuery.GetCreditNotes query, LedgerQuery.FoundCreditNotes found) {
    if (found.issuing() == null) {
      return CompletableFuture.completedFuture(found);
    }
    Hash128 hash = Hash128.of("grapevine/credit-notes/1", Json.bytes(found.issuing()));
    return call.force(hash, hash, found.issuing())
        .thenCompose(ruled -> call.ask(query))
        .thenApply(seen -> seen.answer())
        .exceptionally(
            failure -> {
              LOG.warn(
                  "a credit note of order {} cannot be issued yet: {}",
                  query.orderId(),
                  failure.toString());
              return found;
            });
  }

  private static CompletableFuture<Reply> cashOwed(ApiCallContext call) {
    String restaurantId = PathIds.restaurant(call.request());
    CallerPermissions.requireAccount(call);
    LedgerQuery.GetCashOwed query =
        new LedgerQuery.GetCashOwed(restaurantId, call.viewer(), call.nowMillis(), null);
    return ReportSteps.ask(call, query)
        .thenApply(seen -> call.withCurrency(Map.of("items", seen.answer().items())));
  }

  private CompletableFuture<Reply> handIn(ApiCallContext call) {
    HandInRequest body = call.body(HandInRequest.class);
    if (body.pence() == 0) {
      throw ProblemCode.FIELD_INVALID.refusedAt("/pence", "pence must not be 0.");
    }
    String restaurantId = PathIds.restaurant(call.request());
    String by = CallerPermissions.requireAccount(call);
    BusinessDay day = day(body.day(), call.today());
    long atMillis = Math.min(call.nowMillis(), day.endMillis() - 1);
    String from = day.plus(1 - GetTakings.DAYS_MAX).date().toString();
    GetTakings month =
        new GetTakings(restaurantId, call.viewer(), from, GetTakings.DAYS_MAX, call.nowMillis());
    // The query also checks the caller's permission.
    return ReportSteps.ask(call, month)
        .thenCompose(
            seen -> {
              requireDriver(seen.answer().takings(), body.driverId());
              RecordLateCash late =
                  new RecordLateCash(restaurantId, body.pence(), call.nowMillis(), atMillis);
              return Boolean.TRUE.equals(body.beforeCashUp())
                  ? recordIfCashedUp(call, body, late)
                  : CompletableFuture.completedFuture(null);
            })
        .thenCompose(
            done ->
                call.update(
                    body,
                    new HandInCash(restaurantId, body.driverId(), body.pence(), by, atMillis)))
        .thenCompose(done -> takings(call, restaurantId, day));
  }

  private static CompletableFuture<?> recordIfCashedUp(
      ApiCallContext call, HandInRequest body, RecordLateCash late) {
    return call.ask(new LedgerQuery.GetCashUpTime(late.restaurantId(), late.atMillis()))
        .thenCompose(
            seen ->
                seen.answer().atMillis() == null
                    ? CompletableFuture.completedFuture(null)
                    : call.update(call.callIdOfStep("late cash"), call.requestHash(body), late));
  }

  private static void requireDriver(Takings month, String driverId) {
    if (month.money().drivers().stream().noneMatch(driver -> driverId.equals(driver.id()))) {
      throw ProblemCode.FIELD_INVALID.refusedAt(
          "/driverId",
          "This driver has collected no money for the restaurant in the {{days}} days up to this day. Use an id from the takings.",
          Map.of("days", GetTakings.DAYS_MAX));
    }
  }

  private static CompletableFuture<Reply> moveCash(ApiCallContext call) {
    TillMovement body = call.body(TillMovement.class);
    if (body.pence() == 0) {
      throw ProblemCode.FIELD_INVALID.refusedAt("/pence", "pence must not be 0.");
    }
    String restaurantId = PathIds.restaurant(call.request());
    long now = call.nowMillis();
    String day = BusinessDay.at(now, call.region().zone()).date().toString();
    return CallerPermissions.require(call, Permission.COOK, restaurantId)
        .thenCompose(allowed -> Tap.of(call, restaurantId))
        .thenApply(
            tap ->
                new MoveTillCash(restaurantId, day, body.pence(), body.reason(), tap.author(), now))
        .thenCompose(move -> call.force(call.callId(), call.requestHash(body), move))
        .thenApply(
            ruled -> {
              if (ruled.result() instanceof ForcedResult.Superseded) {
                throw ProblemCode.DAY_CLOSED.refused();
              }
              ForcedCall.requireDone(ruled.result());
              return Reply.json(200, body);
            });
  }

  private CompletableFuture<Reply> cashUp(ApiCallContext call) {
    CashUpRequest body = call.body(CashUpRequest.class);
    String restaurantId = PathIds.restaurant(call.request());
    CallerPermissions.requireAccount(call);
    long now = call.nowMillis();
    BusinessDay day = day(body.day(), call.today());
    String name = day.date().toString();
    return ReportSteps.ask(
            call, new LedgerQuery.PrepareCashUp(restaurantId, call.viewer(), name, now))
        .thenCompose(seen -> requireTill(call, restaurantId, name, body, seen.answer()))
        .thenCompose(
            totals -> {
              CashUp cashUp =
                  new CashUp(totals.amounts(), totals.adjustments(), body.countedCashPence(), now);
              boolean checksMoves =
                  body.expectedCashPence() != null
                      && call.level() >= FeatureLevel.COUNTED_CASH_MOVES;
              CashUpDay update =
                  new CashUpDay(
                      restaurantId, name, cashUp, checksMoves ? totals.cashMoves() : null);
              return call.force(call.callId(), call.requestHash(body), update);
            })
        .thenCompose(
            ruled -> {
              if (ruled.result() instanceof ForcedResult.Superseded) {
                throw ProblemCode.ALREADY_CASHED_UP.refused();
              }
              if (ruled.result() instanceof ForcedResult.AccountChanged) {
                throw ProblemCode.TILL_CHANGED.refused();
              }
              ForcedCall.requireDone(ruled.result());
              return takings(call, restaurantId, day);
            });
  }

  /** Refuses totals that would record another difference than the caller has confirmed. */
  private static CompletableFuture<LedgerQuery.PreparedCashUp> requireTill(
      ApiCallContext call,
      String restaurantId,
      String day,
      CashUpRequest body,
      LedgerQuery.PreparedCashUp totals) {
    if (body.expectedCashPence() == null) {
      return CompletableFuture.completedFuture(totals);
    }
    return ReportSteps.ask(
            call, new GetTakings(restaurantId, call.viewer(), day, 1, call.nowMillis()))
        .thenApply(
            seen -> {
              LedgerReport ledger = seen.answer().takings().ledger();
              // A retry must get its first answer, whatever has arrived since.
              boolean isOpen = ledger.days().stream().allMatch(it -> it.cashedUpAt() == null);
              if (isOpen && totals.cashInTillPence(ledger) != body.expectedCashPence()) {
                throw ProblemCode.TILL_CHANGED.refused();
              }
              return totals;
            });
  }

  private static BusinessDay day(String text, BusinessDay today) {
    BusinessDay day;
    try {
      day = text == null ? today : new BusinessDay(Rfc3339.toDate(text.strip()), today.zone());
    } catch (DateTimeParseException e) {
      throw ProblemCode.FIELD_INVALID.refusedAt("/day", "day must be a date like 2026-12-24.");
    }
    if (day.date().isAfter(today.date())
        || day.date().isBefore(today.plus(-TakingsApi.DAYS_MAX).date())) {
      throw ProblemCode.FIELD_INVALID.refusedAt(
          "/day",
          "day must be today ({{today}}) or one of the {{days}} days before it.",
          Map.of("today", today.date(), "days", TakingsApi.DAYS_MAX));
    }
    return day;
  }

  private static CompletableFuture<Reply> takings(
      ApiCallContext call, String restaurantId, BusinessDay day) {
    String name = day.date().toString();
    GetTakings query = new GetTakings(restaurantId, call.viewer(), name, 1, call.nowMillis());
    return ApiCallContext.afterAWrite(ReportSteps.ask(call, query))
        .thenApply(
            seen ->
                call.withCurrency(
                    TakingsApi.ShownTakings.of(
                        restaurantId, new TakingsApi.Days(day, day), seen.answer().takings())));
  }
}

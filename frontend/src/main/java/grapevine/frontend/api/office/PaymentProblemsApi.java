package grapevine.frontend.api.office;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.OperatorPermissions;
import grapevine.frontend.api.Paging;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.office.OfficeQuery;
import grapevine.ordering.orders.OrderNumber;
import grapevine.ordering.payments.PaymentIssue;
import grapevine.ordering.payments.Reconciliation;
import grapevine.ordering.payments.ResolvePaymentIssue;
import grapevine.ordering.payments.StartReconciliation;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Lists the payment problems that a person has to resolve, and the reconciliations of the payment
 * ledger with Stripe's records.
 */
record PaymentProblemsApi(ClusterEndpointWrapper calls, OperatorPermissions operators) {
  void addTo(Router router) {
    router
        .bind("listPaymentProblems", calls.endpoint(ofAll(PaymentProblemsApi::cases)), "cursor")
        .bind(
            "listRestaurantPaymentProblems",
            calls.endpoint(ofRestaurant(PaymentProblemsApi::cases)),
            "cursor")
        .bind("resolvePaymentProblem", calls.write(ofAll(PaymentProblemsApi::tickOff)))
        .bind(
            "resolveRestaurantPaymentProblem",
            calls.write(ofRestaurant(PaymentProblemsApi::tickOff)))
        .bind("listReconciliations", calls.endpoint(this::comparisons), "cursor")
        .bind("startReconciliation", calls.write(this::compareNow));
  }

  record ResolveRequest(String orderId, String caseId) {
    ResolveRequest {
      Bounds.required("orderId", orderId, Bounds.ID_CHARS);
      Bounds.required("caseId", caseId, Bounds.NOTE_CHARS);
    }
  }

  record ReconcileRequest(String account) {
    ReconcileRequest {
      Bounds.present("account", account);
      Bounds.optional("account", account, Bounds.NOTE_CHARS);
    }
  }

  private record Page<T>(List<T> items, String nextCursor) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Case(
      String id,
      PaymentIssue.Kind kind,
      String about,
      long pence,
      String words,
      PaymentIssue.Totals totals) {
    static Case of(PaymentIssue found) {
      return new Case(
          found.id(), found.kind(), found.about(), found.pence(), found.words(), found.totals());
    }
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record OrderWithProblems(
      String orderId,
      String number,
      String restaurantId,
      String restaurantName,
      long unpaidPence,
      String since,
      List<Case> cases,
      Boolean test) {
    static OrderWithProblems of(OfficeQuery.OrderWithIssues found) {
      return new OrderWithProblems(
          found.orderId(),
          OrderNumber.of(found.orderId()),
          found.restaurantId(),
          found.restaurantName(),
          found.unpaidPence(),
          Rfc3339.ofMillis(found.sinceMillis()),
          found.cases().stream().map(Case::of).toList(),
          found.test());
    }
  }

  private record Difference(String orderId, String number, Case found) {
    static Difference of(Reconciliation.Difference each) {
      return new Difference(each.orderId(), OrderNumber.of(each.orderId()), Case.of(each.found()));
    }
  }

  private record Report(
      String startedAt,
      String since,
      int payments,
      int refunds,
      int disputes,
      List<Difference> differences,
      int more) {
    static Report of(Reconciliation.Report last) {
      return new Report(
          Rfc3339.ofMillis(last.startedAtMillis()),
          Rfc3339.ofMillis(last.sinceMillis()),
          last.payments(),
          last.refunds(),
          last.disputes(),
          last.differences().stream().map(Difference::of).toList(),
          last.more());
    }
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Compared(String account, Report last, String nextAt, String failure) {
    static Compared of(OfficeQuery.ReconciliationStatus found, long nowMillis) {
      boolean isWaiting = found.nextAtMillis() != null && found.nextAtMillis() > nowMillis;
      return new Compared(
          found.account(),
          found.last() == null ? null : Report.of(found.last()),
          isWaiting ? Rfc3339.ofMillis(found.nextAtMillis()) : null,
          found.failure());
    }
  }

  /**
   * An endpoint for payment problems. It receives the restaurant whose problems the caller may see,
   * or null for all restaurants.
   */
  private interface CasesWork {
    CompletableFuture<Reply> on(ApiCallContext call, String restaurantId);
  }

  private ClusterEndpointWrapper.Work ofAll(CasesWork work) {
    return call -> {
      operators.require(call);
      return work.on(call, null);
    };
  }

  private ClusterEndpointWrapper.Work ofRestaurant(CasesWork work) {
    return call -> {
      String restaurantId = PathIds.restaurant(call.request());
      return operators
          .require(call, Permission.MANAGE, restaurantId)
          .thenCompose(allowed -> work.on(call, restaurantId));
    };
  }

  private static CompletableFuture<Reply> cases(ApiCallContext call, String restaurantId) {
    var query =
        new OfficeQuery.ListPaymentIssues(restaurantId, Paging.cursor(call.request().parameters()));
    return call.show(query, PaymentProblemsApi::shown);
  }

  private static Page<OrderWithProblems> shown(OfficeQuery.FoundPaymentIssues found) {
    return new Page<>(
        found.items().stream().map(OrderWithProblems::of).toList(), found.nextCursor());
  }

  /** Somebody else may have been quicker, so the answer is the list as it is now. */
  private static CompletableFuture<Reply> tickOff(ApiCallContext call, String restaurantId) {
    ResolveRequest body = call.body(ResolveRequest.class);
    PaymentIssue.Kind kind = PaymentIssue.kindOf(body.caseId()).orElse(null);
    if (kind != null && kind.needsAction()) {
      throw kind == PaymentIssue.Kind.SURPRISE
          ? ProblemCode.NOT_ALLOWED.refused(
              "Settle this payment instead. Its automatic refunds wait for that.")
          : ProblemCode.NOT_ALLOWED.refused(
              "The customer is owed this money. Pay it back, and mark the refund as repaid.");
    }
    ResolvePaymentIssue tick =
        new ResolvePaymentIssue(PathIds.order(body.orderId()), body.caseId(), restaurantId);
    return call.force(call.callId(), call.requestHash(body), tick)
        .thenCompose(ruled -> call.readBack(new OfficeQuery.ListPaymentIssues(restaurantId, null)))
        .thenApply(seen -> Reply.json(200, shown(seen.answer())));
  }

  private CompletableFuture<Reply> comparisons(ApiCallContext call) {
    operators.require(call);
    var query = new OfficeQuery.ListReconciliations(Paging.cursor(call.request().parameters()));
    return call.show(
        query,
        found ->
            new Page<>(
                found.items().stream().map(each -> Compared.of(each, calls.nowMillis())).toList(),
                found.nextCursor()));
  }

  private CompletableFuture<Reply> compareNow(ApiCallContext call) {
    operators.require(call);
    ReconcileRequest body = call.body(ReconcileRequest.class);
    StartReconciliation now = new StartReconciliation(body.account(), calls.nowMillis());
    return call.force(call.callId(), call.requestHash(body), now)
        .thenApply(
            ruled -> {
              if (!(ruled.result() instanceof ForcedResult.Done)) {
                throw ProblemCode.NOT_FOUND.refused(
                    "No order has been paid to this Stripe account. Reconciliation starts with its first order.");
              }
              return Reply.json(200, body);
            });
  }
}

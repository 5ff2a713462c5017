package grapevine.frontend.api.takings;

import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ApiCallContext.QueryResult;
import grapevine.ordering.Answer;
import grapevine.ordering.Query;
import grapevine.ordering.takings.LedgerQuery;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/**
 * Asks for a report in as many short queries as it needs, so that none of them runs into the time
 * limit of a call. If one fails anyway, the client's retry goes on where this request stopped.
 */
@NullMarked
final class ReportSteps {
  private static final int FIRST_STEP_ORDERS = 300;

  /** Steps grow, so that they overtake the orders that change, and are read again, meanwhile. */
  private static final int GROWTH_ORDERS = 20;

  /** Enough for half a million orders. */
  private static final int STEPS_MAX = 200;

  private ReportSteps() {}

  /** As {@link ApiCallContext#ask}. */
  static <A extends Answer> CompletableFuture<QueryResult<A>> ask(
      ApiCallContext call, Query<A> report) {
    return call.level() < FeatureLevel.REPORT_STEPS ? call.ask(report) : step(call, report, 0);
  }

  /** The last step never gives up, because a day may have more pieces than the cache holds. */
  static int ordersMax(int stepsDone) {
    return stepsDone + 1 < STEPS_MAX
        ? FIRST_STEP_ORDERS + stepsDone * GROWTH_ORDERS
        : Integer.MAX_VALUE;
  }

  private static <A extends Answer> CompletableFuture<QueryResult<A>> step(
      ApiCallContext call, Query<A> report, int stepsDone) {
    return call.askOpen(new LedgerQuery.ReadReportStep(report, ordersMax(stepsDone)))
        .thenCompose(
            seen ->
                seen.answer() instanceof LedgerQuery.UnfinishedReport
                    ? step(call, report, stepsDone + 1)
                    : CompletableFuture.completedFuture(ApiCallContext.understood(report, seen)));
  }
}

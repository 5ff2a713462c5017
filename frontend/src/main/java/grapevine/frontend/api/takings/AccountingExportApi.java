package grapevine.frontend.api.takings;

import grapevine.common.region.Region;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.QueryParameters;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.takings.LedgerQuery;
import grapevine.ordering.takings.LedgerReport;
import grapevine.ordering.takings.Takings;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** The files for an accountant: ledger entries, their sums by day, and files for two programs. */
public record AccountingExportApi(ClusterEndpointWrapper calls) {
  /** A file is built in memory, and one with so many entries has about 15 MB. */
  private static final int ENTRIES_MAX = 50_000;

  private interface Contents {
    CompletableFuture<byte[]> of(ApiCallContext call, TakingsApi.Days days, Takings takings);
  }

  public void addTo(Router router) {
    router
        .bind(
            "exportLedgerEntries",
            request -> file(request, "ledger", AccountingExportApi::entries),
            "from",
            "to",
            "decimalComma")
        .bind(
            "exportTakings",
            request ->
                byDay(
                    request,
                    "takings",
                    (region, days) -> LedgerCsv.ofDays(region, days, TakingsApi.dialect(request))),
            "from",
            "to",
            "decimalComma")
        .bind(
            "exportXeroInvoices",
            request ->
                byDay(
                    request,
                    "xero",
                    (region, days) -> new XeroInvoices(request.parameters(), region).write(days)),
            XeroInvoices.PARAMETERS)
        .bind(
            "exportQuickBooksJournals",
            request ->
                byDay(
                    request,
                    "quickbooks",
                    (region, days) ->
                        new QuickBooksJournals(request.parameters(), region).write(days)),
            QuickBooksJournals.PARAMETERS);
  }

  private CompletableFuture<Reply> byDay(
      ApiRequest request, String name, BiFunction<Region, List<LedgerReport.Day>, byte[]> writer) {
    return file(
        request,
        name,
        (call, days, takings) ->
            CompletableFuture.completedFuture(
                writer.apply(call.region(), takings.ledger().days())));
  }

  private CompletableFuture<Reply> file(ApiRequest request, String name, Contents contents) {
    TakingsApi reports = new TakingsApi(calls);
    String restaurantId = PathIds.restaurant(request);
    return calls.answer(
        request,
        call -> {
          TakingsApi.Days days = TakingsApi.days(call, TakingsApi.DAYS_MAX);
          CallerPermissions.requireAccount(call);
          // The query for the takings checks the caller's permission.
          return reports
              .read(call, restaurantId, days)
              .thenCompose(takings -> contents.of(call, days, takings))
              .thenApply(bytes -> TakingsApi.csv(name, days, bytes));
        });
  }

  private static CompletableFuture<byte[]> entries(
      ApiCallContext call, TakingsApi.Days days, Takings takings) {
    if (takings.ledger().kinds().stream().mapToLong(LedgerReport.KindTotal::entries).sum()
        > ENTRIES_MAX) {
      throw QueryParameters.refusal(
          "These days have more than {{max}} ledger entries. Ask for fewer days.",
          Map.of("max", ENTRIES_MAX));
    }
    return addPages(
        call,
        days,
        null,
        new LedgerCsv(call.region(), takings, TakingsApi.dialect(call.request())));
  }

  private static CompletableFuture<byte[]> addPages(
      ApiCallContext call, TakingsApi.Days days, String cursor, LedgerCsv file) {
    LedgerQuery.ListLedgerEntries query =
        LedgerApi.query(call, days, LedgerQuery.ListLedgerEntries.LIMIT_MAX, cursor);
    return ReportSteps.ask(call, query)
        .thenCompose(
            seen -> {
              LedgerQuery.Page page = seen.answer().page();
              page.items().forEach(file::add);
              return page.nextCursor() == null
                  ? CompletableFuture.completedFuture(file.bytes())
                  : addPages(call, days, page.nextCursor(), file);
            });
  }
}

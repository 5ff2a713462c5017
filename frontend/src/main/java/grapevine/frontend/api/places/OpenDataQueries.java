package grapevine.frontend.api.places;

import grapevine.common.LruMaps;
import grapevine.common.time.HostClock;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ApiCallContext.QueryResult;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.Answer;
import grapevine.ordering.Query;
import grapevine.ordering.places.OpenDataFetchUpdate;
import grapevine.ordering.places.PlaceQuery;
import grapevine.ordering.places.Postcode;
import grapevine.ordering.places.PostcodePlace;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Runs queries whose answers depend on external open data, such as the coordinates of a postcode.
 * If the open data is missing, this class requests it from the providers, waits briefly, and then
 * answers with the data available. Thread-safe.
 */
public final class OpenDataQueries {
  static final long WAIT_MILLIS_MAX = 1_500;

  /** Limits one front end's requests for data, because each leaves a row in the database. */
  static final int WANTS_A_MINUTE = 60;

  /**
   * After this time, customers no longer wait for requested data. The map may take 30 s to answer.
   */
  private static final long YOUNG_MILLIS = 35_000;

  private static final long PAUSE_MILLIS = 100;
  private static final int WAITING_MAX = 64;
  private static final int REMEMBERED = 10_000;

  private final HostClock clock;
  private final PostcodeProviderStatus provider;
  private final Semaphore places = new Semaphore(WAITING_MAX);
  private final Map<String, Long> wantedAt = LruMaps.map(REMEMBERED);
  private long minute;
  private int wantedThisMinute;

  public OpenDataQueries(HostClock clock, PostcodeProviderStatus provider) {
    this.provider = provider;
    this.clock = clock;
  }

  /** Returns the best answer so far, and never a {@link PlaceQuery.Awaiting}. */
  public <A extends Answer> CompletableFuture<QueryResult<A>> ask(
      ApiCallContext call, Query<A> query) {
    return call.askOpen(query).thenCompose(first -> best(call, query, first));
  }

  /** The same, when the query has been answered once. */
  public <A extends Answer> CompletableFuture<QueryResult<A>> best(
      ApiCallContext call, Query<A> query, QueryResult<Answer> first) {
    return better(call, query, first)
        .thenCompose(this::withFailure)
        .thenApply(seen -> ApiCallContext.understood(query, seen));
  }

  /** Where a postcode is. Empty if nobody tells it in time. Refuses only one that cannot exist. */
  public CompletableFuture<Optional<PostcodePlace>> place(ApiCallContext call, Postcode postcode) {
    PlaceQuery.GetPostcode query = new PlaceQuery.GetPostcode(postcode, call.nowMillis());
    return call.askOpen(query)
        .thenCompose(first -> better(call, query, first))
        .thenApply(
            seen ->
                postcode.hasPlace(call.region()) && seen.plain() instanceof Answer.NotFound
                    ? Optional.empty()
                    : Optional.of(ApiCallContext.understood(query, seen).answer().place()));
  }

  private CompletableFuture<QueryResult<Answer>> better(
      ApiCallContext call, Query<?> query, QueryResult<Answer> first) {
    if (!(first.answer() instanceof PlaceQuery.Awaiting awaiting)) {
      return CompletableFuture.completedFuture(first);
    }
    if (!want(call, awaiting.wants()) || !places.tryAcquire()) {
      return CompletableFuture.completedFuture(first);
    }
    long until = clock.nanos() + TimeUnit.MILLISECONDS.toNanos(WAIT_MILLIS_MAX);
    return again(call, query, first, until).whenComplete((seen, failure) -> places.release());
  }

  /** A replica manager says that a postcode is being looked up, even if the lookup has failed. */
  private CompletableFuture<QueryResult<Answer>> withFailure(QueryResult<Answer> seen) {
    if (!(seen.plain() instanceof Answer.NotFound missing)
        || !missing.code().equals(ProblemCode.PROVIDER_UNAVAILABLE.name())) {
      return CompletableFuture.completedFuture(seen);
    }
    return provider
        .failure()
        .thenApply(
            failure ->
                failure
                    .map(
                        reason ->
                            new QueryResult<Answer>(
                                new Answer.NotFound(missing.code(), failureText(reason)),
                                seen.durability()))
                    .orElse(seen));
  }

  private static String failureText(String reason) {
    boolean isSilent = reason.equals("TIMEOUT") || reason.equals("CONNECTION");
    return isSilent
        ? "The postcode service does not answer. Nothing was changed. Try again later."
        : "The postcode service answers with an error. Nothing was changed. Try again later.";
  }

  private CompletableFuture<QueryResult<Answer>> again(
      ApiCallContext call, Query<?> query, QueryResult<Answer> last, long untilNanos) {
    if (untilNanos - clock.nanos() <= TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS)) {
      return CompletableFuture.completedFuture(last);
    }
    return call.askLater(query, PAUSE_MILLIS)
        .thenCompose(
            seen ->
                seen.answer() instanceof PlaceQuery.Awaiting awaiting
                        && want(call, awaiting.wants())
                    ? again(call, query, seen, untilNanos)
                    : CompletableFuture.completedFuture(seen))
        // If asking again fails, the last answer is still good.
        .exceptionally(failure -> last);
  }

  /** Requests each missing item once. Returns whether one may arrive soon enough to wait for. */
  private boolean want(ApiCallContext call, List<OpenDataFetchUpdate.DataRequest> wants) {
    boolean isAnySoon = false;
    for (OpenDataFetchUpdate.DataRequest want : wants) {
      Turn turn = turn(want);
      isAnySoon |= turn != Turn.OLD && want.customersWait();
      if (turn == Turn.NEW) {
        // The result is not needed here, and no client's token has to cover it.
        var unused = call.aside().update(want.callId(), want.callId(), want);
      }
    }
    return isAnySoon;
  }

  private enum Turn {
    NEW,
    YOUNG,
    /** Also used when too many items were requested. */
    OLD
  }

  private synchronized Turn turn(OpenDataFetchUpdate.DataRequest want) {
    long now = clock.millis();
    String key = want.callId().hex();
    Long since = wantedAt.get(key);
    if (since != null) {
      return now - since < YOUNG_MILLIS ? Turn.YOUNG : Turn.OLD;
    }
    long thisMinute = TimeUnit.MILLISECONDS.toMinutes(now);
    wantedThisMinute = thisMinute == minute ? wantedThisMinute + 1 : 1;
    minute = thisMinute;
    if (wantedThisMinute > WANTS_A_MINUTE) {
      return Turn.OLD;
    }
    wantedAt.put(key, now);
    return Turn.NEW;
  }
}

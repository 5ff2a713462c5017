package grapevine.frontend.api;

import grapevine.common.region.Region;
import grapevine.common.release.FeatureLevel;
import grapevine.common.time.HostClock;
import grapevine.frontend.api.Authenticator.Customer;
import grapevine.frontend.cluster.ConnectedKitchens;
import grapevine.frontend.cluster.FrontEndLoop;
import grapevine.frontend.cluster.RecentSettings;
import grapevine.frontend.cluster.SideView;
import grapevine.frontend.http.AdmissionControl;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.Endpoint;
import grapevine.frontend.http.ExceptionMapper;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.watch.WatchedOrders;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Session;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Wraps the endpoints that call the cluster. Before the endpoint runs, this class identifies the
 * sender and checks the session and the causal token. After the endpoint has run, this class adds
 * the guest id and the new token to the response, whether the request succeeded or was refused.
 */
public final class ClusterEndpointWrapper {
  private static final Duration PAGE_PATIENCE = Duration.ofSeconds(2);

  private final FrontEndLoop loop;
  private final Authenticator authenticator;
  private final SessionChecks sessions;
  private final OperatorPermissions operators;
  private final CausalTokens tokens;
  private final AdmissionControl admission;
  private final WatchedOrders watched;
  private final boolean isPlayground;
  private final LongAccumulator forcedSeen = new LongAccumulator(Math::max, 0);

  public ClusterEndpointWrapper(
      FrontEndLoop loop,
      Authenticator authenticator,
      SessionChecks sessions,
      OperatorPermissions operators,
      CausalTokens tokens,
      AdmissionControl admission,
      WatchedOrders watched,
      boolean isPlayground) {
    this.loop = loop;
    this.authenticator = authenticator;
    this.sessions = sessions;
    this.operators = operators;
    this.tokens = tokens;
    this.admission = admission;
    this.watched = watched;
    this.isPlayground = isPlayground;
  }

  /** Whether this front end is for teaching, and not for business. */
  public boolean isPlayground() {
    return isPlayground;
  }

  /** Whether everybody may see how the cluster works. A real shop shows that only to operators. */
  public CompletableFuture<Boolean> showsClusterToAll() {
    return isPlayground ? CompletableFuture.completedFuture(true) : recentSettings().isDemo();
  }

  public RecentSettings recentSettings() {
    return loop.recentSettings();
  }

  public ConnectedKitchens kitchens() {
    return loop.kitchens();
  }

  public SideView side() {
    return loop.side();
  }

  public HostClock clock() {
    return loop.clock();
  }

  /** This front end's time of day. */
  public long nowMillis() {
    return loop.clock().millis();
  }

  /** The highest F, the length of the forced sequence, that any client has seen here. */
  public long forcedSeen() {
    return forcedSeen.get();
  }

  /** The endpoint's own logic, which runs after the sender has been identified. */
  public interface Work {
    CompletableFuture<Reply> on(ApiCallContext call);
  }

  /** An endpoint that needs no idempotency key. */
  public Endpoint endpoint(Work work) {
    return request -> answer(request, work);
  }

  /** A write that needs an idempotency key. */
  public Endpoint write(Work work) {
    return request -> answer(request, IdempotencyKey.of(request), work);
  }

  /** A write that is harmless to repeat, so its key may be left out. */
  public Endpoint repeatableWrite(Work work) {
    return request -> answer(request, IdempotencyKey.ofOrFresh(request), work);
  }

  /**
   * Like {@link #repeatableWrite}, for the request from which a tablet learns that it was removed.
   * It learns that also if a revoked kit has ended its session since.
   */
  public Endpoint tabletReport(Work work) {
    return request ->
        authenticator
            .tabletBeforeRevocation(request)
            .map(
                tablet ->
                    answerGuest(request, call -> SessionChecks.refuseAfterRevocation(call, tablet)))
            .orElseGet(() -> answer(request, IdempotencyKey.ofOrFresh(request), work));
  }

  /** Like {@link #write}, for what may be a customer's first request: see {@link #answerFirst}. */
  public Endpoint firstWrite(Work work) {
    return request -> answerFirst(request, IdempotencyKey.of(request), work);
  }

  public Endpoint firstRepeatableWrite(Work work) {
    return request -> answerFirst(request, IdempotencyKey.ofOrFresh(request), work);
  }

  /**
   * Like {@link #firstWrite}, for a write that ends the caller's session.
   *
   * @param retry answers if the write was made already. It runs before the session is checked
   */
  public Endpoint lastWrite(
      Function<ApiCallContext, CompletableFuture<Optional<Reply>>> retry, Work work) {
    return lastWrite(IdempotencyKey::of, retry, work);
  }

  /** The same, but the key may be left out. Such a request cannot be retried. */
  public Endpoint lastRepeatableWrite(
      Function<ApiCallContext, CompletableFuture<Optional<Reply>>> retry, Work work) {
    return lastWrite(IdempotencyKey::ofOrFresh, retry, work);
  }

  private Endpoint lastWrite(
      Function<ApiRequest, IdempotencyKey> keyOf,
      Function<ApiCallContext, CompletableFuture<Optional<Reply>>> retry,
      Work work) {
    return request -> {
      IdempotencyKey key = keyOf.apply(request);
      return run(
          request,
          authenticator.identify(request, key),
          Optional.of(key),
          call ->
              retry
                  .apply(call)
                  .thenCompose(
                      known ->
                          known
                              .map(CompletableFuture::completedFuture)
                              .orElseGet(() -> whenValid(call, work))));
    };
  }

  /** An endpoint that takes a caller whose session has ended for a guest. */
  public Endpoint anybody(Work work) {
    return request ->
        begin(() -> answer(request, work))
            .exceptionally(failure -> ExceptionMapper.toProblem(failure).toReply(request))
            .thenCompose(
                reply ->
                    reply.status() == ProblemCode.SESSION_INVALID.status()
                        ? answerGuest(request, work)
                        : CompletableFuture.completedFuture(reply));
  }

  /** For an endpoint that checks its path or parameters before the sender is identified. */
  public CompletableFuture<Reply> answer(ApiRequest request, Work work) {
    return answer(request, authenticator.identify(request), Optional.empty(), work);
  }

  public CompletableFuture<Reply> answer(ApiRequest request, IdempotencyKey key, Work work) {
    return answer(request, authenticator.identify(request), Optional.of(key), work);
  }

  /**
   * A call for a page that is the same for everybody. It reads no cookie, and its reply sets none.
   */
  public ApiCallContext forPage(ApiRequest request) {
    return new ApiCallContext(
        request,
        Customer.guest("page", Authenticator.Origin.SHOWN),
        Optional.empty(),
        Optional.empty(),
        loop,
        forcedSeen,
        watched);
  }

  /**
   * The cluster's region, for pages. Once the future has completed, {@link ApiCallContext#region}
   * also works for calls from {@link #forPage}. The future fails with NO_REPLICA_AVAILABLE if no
   * replica manager has told the region yet.
   */
  public CompletableFuture<Region> region(ApiRequest request) {
    ApiCallContext call = forPage(request);
    return loop.region().isFixed()
        ? CompletableFuture.completedFuture(call.region())
        : loop.region().ask(Optional.empty()).thenApply(asked -> call.region());
  }

  /** Like {@link #region}, but empty if no replica manager tells the region soon. */
  public CompletableFuture<Optional<Region>> regionForPage(ApiRequest request) {
    CompletableFuture<Optional<Region>> asked =
        region(request).thenApply(Optional::of).exceptionally(failure -> Optional.empty());
    return asked.isDone()
        ? asked
        : asked.applyToEither(
            loop.after(PAGE_PATIENCE).thenApply(late -> loop.region().known()), region -> region);
  }

  /** Adds the sender's guest id to a reply, as a header and as a cookie. */
  public Reply renewGuest(Reply reply, ApiRequest request) {
    return authenticator.renew(reply, request);
  }

  /** Which sessions are known to have ended. */
  public SessionChecks sessions() {
    return sessions;
  }

  /** Used by login; ignores any existing session. */
  public CompletableFuture<Reply> answerGuest(ApiRequest request, Work work) {
    return answer(request, authenticator.identifyGuest(request), Optional.empty(), work);
  }

  /** For a write that may be a customer's first: a new guest id is derived from the key. */
  public CompletableFuture<Reply> answerFirst(ApiRequest request, IdempotencyKey key, Work work) {
    return answer(request, authenticator.identify(request, key), Optional.of(key), work);
  }

  private CompletableFuture<Reply> answer(
      ApiRequest request, Customer customer, Optional<IdempotencyKey> key, Work work) {
    return run(request, customer, key, call -> whenValid(call, work));
  }

  private CompletableFuture<Reply> run(
      ApiRequest request, Customer customer, Optional<IdempotencyKey> key, Work work) {
    ApiCallContext call =
        new ApiCallContext(request, customer, key, tokens.of(request), loop, forcedSeen, watched);
    if (!admission.enterCustomer(customer.id())) {
      throw ProblemCode.TOO_MANY_REQUESTS.refused();
    }
    return begin(() -> fromFloor(call, work))
        .whenComplete((reply, failure) -> admission.leaveCustomer(customer.id()))
        .exceptionally(
            failure -> withWaitingDay(ExceptionMapper.toProblem(failure)).toReply(request))
        .thenCompose(reply -> withTrace(call, close(call, reply)));
  }

  /** R26: a replica manager of the previous release would also answer below the floor. */
  private CompletableFuture<Reply> fromFloor(ApiCallContext call, Work work) {
    if (loop.level().agreed() >= FeatureLevel.FLOOR) {
      return withRegion(call, work);
    }
    return loop.view()
        .thenCompose(
            view ->
                WaitForFloor.problem(view)
                    .map(problem -> CompletableFuture.<Reply>failedFuture(problem.refused()))
                    .orElseGet(() -> withRegion(call, work)));
  }

  /** Tells a request that has to wait for the next feature level how long that will take. */
  private Problem withWaitingDay(Problem problem) {
    if (problem.code() != ProblemCode.UPGRADE_UNDER_WAY) {
      return problem;
    }
    return loop.heldBelow(loop.level().known())
        .map(left -> Math.min(left.toSeconds() + 1, Problem.RETRY_AFTER_SECONDS_MAX))
        .map(problem::withRetryAfterSeconds)
        .orElse(problem);
  }

  private CompletableFuture<Reply> withRegion(ApiCallContext call, Work work) {
    return loop.region().isFixed()
        ? work.on(call)
        : call.askRegion().thenCompose(asked -> work.on(call));
  }

  /** Runs the work if the session is still valid. Guests have no session. */
  private CompletableFuture<Reply> whenValid(ApiCallContext call, Work work) {
    Optional<Session> session = call.customer().session();
    return session.isEmpty()
        ? work.on(call)
        : sessions
            .check(call, session.get())
            .thenCompose(
                viewer -> {
                  CallerPermissions.requireForTablets(call);
                  RecentPassword.require(call, session.get(), operators);
                  return work.on(call.admit(viewer));
                });
  }

  private static <T> CompletableFuture<T> begin(Supplier<CompletableFuture<T>> work) {
    try {
      return work.get();
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private Reply close(ApiCallContext call, Reply reply) {
    Reply closed = authenticator.attach(reply, call.customer());
    boolean isNewToken = !call.traces().isEmpty() && call.token().isPresent();
    if (isNewToken) {
      closed = tokens.attach(closed, call.token().get(), call.request());
    }
    Optional<Region> region = loop.region().known().filter(it -> !it.equals(Region.byDefault()));
    if (region.isPresent()) {
      closed = closed.with("Grapevine-Region", region.get().toHeader());
    }
    return closed;
  }

  private CompletableFuture<Reply> withTrace(ApiCallContext call, Reply reply) {
    boolean isTraced = call.request().header(CallTraces.HEADER).filter("true"::equals).isPresent();
    if (!isTraced || call.traces().isEmpty()) {
      return CompletableFuture.completedFuture(reply);
    }
    boolean isOperator = call.viewer().is(Role.OPERATOR) || call.hasShownCredential();
    return showsClusterToAll()
        .thenCombine(
            loop.view(),
            (isForAll, view) ->
                isForAll || isOperator
                    ? reply.with(CallTraces.HEADER, call.traces().toJson(view))
                    : reply);
  }
}

package grapevine.frontend.api;

import grapevine.common.Hash128;
import grapevine.common.InvalidJsonException;
import grapevine.common.Json;
import grapevine.common.kitchen.Side;
import grapevine.common.region.Language;
import grapevine.common.region.PhraseParser;
import grapevine.common.region.Region;
import grapevine.common.region.Translator;
import grapevine.frontend.api.Authenticator.Customer;
import grapevine.frontend.cluster.FrontEndLoop;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.watch.WatchedOrders;
import grapevine.ordering.Answer;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.Operation;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.Session;
import grapevine.ordering.accounts.Tablet;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.cluster.Settings;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.places.PlaceQuery;
import grapevine.protocol.FrontEndEffect.Acknowledged;
import grapevine.protocol.FrontEndEffect.Answered;
import grapevine.protocol.FrontEndEffect.Completion;
import grapevine.protocol.FrontEndEffect.Decided;
import grapevine.protocol.FrontEndEffect.Refusal;
import grapevine.protocol.FrontEndEffect.Refused;
import grapevine.protocol.Payload;
import grapevine.protocol.Token;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The context of one API request: it identifies the sender, and sends the request's queries and
 * updates to the cluster. Each call to the cluster uses the causal token returned by the previous
 * call, so it sees that call's result. A request makes only one cluster call at a time, so this
 * class needs no locks.
 */
public final class ApiCallContext {
  /** A new cluster takes about six seconds. */
  private static final int RISE_SECONDS_MAX = 8;

  private final ApiRequest request;
  private final Customer customer;
  private final Optional<IdempotencyKey> key;
  private final FrontEndLoop loop;
  private final LongAccumulator forcedSeen;
  private final WatchedOrders watched;
  private final CallTraces traces = new CallTraces();
  private Optional<Token> token;
  private Viewer viewer;
  private boolean hasShownCredential;

  /** Null unless a {@link Tap} has named one. */
  private String author;

  /** Null unless this call has asked for the region. */
  private Completion regionReply;

  /**
   * @param forcedSeen the highest F that any client of this front end has seen
   */
  ApiCallContext(
      ApiRequest request,
      Customer customer,
      Optional<IdempotencyKey> key,
      Optional<Token> token,
      FrontEndLoop loop,
      LongAccumulator forcedSeen,
      WatchedOrders watched) {
    this.watched = watched;
    this.forcedSeen = forcedSeen;
    this.request = request;
    this.customer = customer;
    this.viewer = customer.viewer();
    this.key = key;
    this.token = token;
    this.loop = loop;
  }

  /** The answer to a query, and the number of disks that store all the data in it. */
  public record QueryResult<A extends Answer>(A answer, int durability) {
    /** The answer as it is now, even if a provider could improve it. */
    public Answer plain() {
      return answer instanceof PlaceQuery.Awaiting awaiting ? awaiting.answer() : answer;
    }
  }

  /**
   * The result of a forced update.
   *
   * @param known whether it was decided before this call, so this is perhaps a retry
   */
  public record ForcedOutcome(ForcedResult result, boolean known, int durability) {}

  /** A separate call for the same sender. Neither call depends on the other. */
  public ApiCallContext aside() {
    return new ApiCallContext(request, customer, key, Optional.empty(), loop, forcedSeen, watched)
        .admit(viewer);
  }

  public ApiRequest request() {
    return request;
  }

  /** This front end's time of day. */
  public long nowMillis() {
    return loop.clock().millis();
  }

  /** The cluster's region. Refuses the request if no replica manager has told it yet. */
  public Region region() {
    Optional<Region> known = loop.region().known();
    if (known.isEmpty() && regionReply != null) {
      // The client must learn why, for example that the data of its token is lost.
      done(regionReply, Answered.class);
    }
    return known.orElseThrow(ProblemCode.NO_REPLICA_AVAILABLE::refused);
  }

  /** Never fails: if the cluster refuses, only the work that needs the region fails. */
  CompletableFuture<Void> askRegion() {
    return loop.region().ask(token).thenAccept(reply -> regionReply = reply);
  }

  public ZoneId zone() {
    return region().zone();
  }

  public BusinessDay today() {
    return BusinessDay.at(nowMillis(), zone());
  }

  public boolean isRegionFixed() {
    return loop.region().isFixed();
  }

  /** Writes in the language of the header Content-Language, and else in English. */
  public Translator translator() {
    return new Translator(region(), request.language());
  }

  /** A note that the outbox has stored in English, in the caller's language; or null. */
  public String translatedNote(String note) {
    return note == null ? null : PhraseParser.parse(note).in(request.language());
  }

  /** Reads the cluster's settings. */
  public CompletableFuture<Settings> settings() {
    return ask(new Settings.GetSettings()).thenApply(seen -> seen.answer().settings());
  }

  public Customer customer() {
    return customer;
  }

  /** The call id for this idempotency key. It is the same for every retry. */
  public Hash128 callId() {
    return DerivedIds.callId(customer.namespace(), key.orElseThrow().text());
  }

  /** Whether an update with this call id is the request's main one, and not one of its steps. */
  boolean isMainUpdate(Hash128 updateId) {
    return key.isPresent() && updateId.equals(callId());
  }

  public String idempotencyKey() {
    return key.orElseThrow().text();
  }

  /** The call id of another update that the same request makes. */
  public Hash128 callIdOfStep(String name) {
    return DerivedIds.callId(customer.namespace(), key.orElseThrow().step(name).text());
  }

  /**
   * @param body the parsed body; a retry must have an equal one
   */
  public Hash128 requestHash(Object body) {
    return DerivedIds.requestHash(request.path(), Json.bytes(body));
  }

  /**
   * For a body with a person's name, if no erasure can find its hash. The hash of what this returns
   * allows no guess, because the client's key is stored nowhere.
   */
  public Object salted(Object body) {
    return List.of(callIdOfStep("salt"), body);
  }

  /** The sender, with the rights that the check of the session has found. */
  public Viewer viewer() {
    return viewer;
  }

  ApiCallContext admit(Viewer checked) {
    viewer = checked;
    return this;
  }

  /** The caller's session, if the caller is a paired tablet. */
  public Optional<Session> tablet() {
    return customer.session().filter(session -> Tablet.isId(session.accountId()));
  }

  /** The account whose name the books get for this request. It gives no rights. */
  public String author() {
    return author == null ? viewer.accountId() : author;
  }

  void actFor(String accountId) {
    author = accountId;
  }

  /** Whether {@link OperatorPermissions} has found the cluster's credential in the request. */
  boolean hasShownCredential() {
    return hasShownCredential;
  }

  void admitCredential() {
    hasShownCredential = true;
  }

  /** True for an account, and else null, which is left out of the JSON. */
  public Boolean loggedIn() {
    return viewer.accountId() != null ? true : null;
  }

  /** The request's language, as {@link #tagOf} gives it. */
  public String languageTag() {
    return tagOf(request.language());
  }

  /** For queries and updates: null for English. */
  public String tagOf(Language language) {
    return language.tag().equals(Language.ENGLISH) ? null : language.tag();
  }

  public <T> T body(Class<T> type) {
    return body(type, AmountLimit.USUAL);
  }

  public <T> T body(Class<T> type, AmountLimit limit) {
    byte[] json = JsonBody.cleaned(request);
    T body = Json.read(json, type);
    limit.check(json, this);
    return body;
  }

  /** Asks the query and replies with a part of its answer. */
  public <A extends Answer> CompletableFuture<Reply> show(
      Query<A> query, Function<A, Object> part) {
    return ask(query).thenApply(seen -> Reply.json(200, part.apply(seen.answer())));
  }

  /** A reply with amounts: this object, with the field {@code currency} added. */
  public Reply withCurrency(Object body) {
    return jsonWithCurrency(Json.bytes(body));
  }

  /** The same for a JSON object that is passed on unread. The object must have a field. */
  public Reply jsonWithCurrency(byte[] object) {
    byte[] end =
        (",\"currency\":\"" + region().currency() + "\"}").getBytes(StandardCharsets.UTF_8);
    byte[] both = Arrays.copyOf(object, object.length - 1 + end.length);
    System.arraycopy(end, 0, both, object.length - 1, end.length);
    return Reply.of(200, "application/json", both);
  }

  /** Makes the update that this request's key and body stand for. */
  public CompletableFuture<Acknowledged> update(Object body, Operation operation) {
    return update(callId(), requestHash(body), operation);
  }

  CallTraces traces() {
    return traces;
  }

  /** What the client has seen, including the steps of this call. */
  public Optional<Token> token() {
    return token;
  }

  /** Asks the cluster. Refuses the request if nothing is found or the query is invalid. */
  public <A extends Answer> CompletableFuture<QueryResult<A>> ask(Query<A> query) {
    return askOpen(query).thenApply(seen -> understood(query, seen));
  }

  /**
   * Answers {@link OrderQuery.GetOrder} without a query, if a kitchen watches the order here.
   *
   * @param isEnough whether the caller can use this answer. A refusal needs the cluster's word
   */
  public Optional<QueryResult<OrderQuery.FoundOrder>> watchedOrder(
      String orderId, Predicate<OrderQuery.FoundOrder> isEnough) {
    Token seen = token.orElse(Token.EMPTY);
    Optional<WatchedOrders.Found> found =
        watched.find(orderId, viewer, seen).filter(it -> isEnough.test(it.answer()));
    found.ifPresent(
        it -> learn(seen.afterQuery(seen, it.readAt().vector(), it.readAt().lamport())));
    return found.map(it -> new QueryResult<>(it.answer(), it.durability()));
  }

  /** Like {@link #ask}, but gives the body that clients get. Both caches on its way need bytes. */
  public <A extends Answer> CompletableFuture<byte[]> ask(Query<A> query, BodyCache<A> bodies) {
    return loop.query(token, Payload.of(Json.bytes(query)))
        .thenApply(
            completion -> {
              Answered answered = learnt(completion);
              return bodies.of(
                  answered.answer(),
                  answered.durability(),
                  () -> understood(query, seen(answered)));
            });
  }

  /**
   * Asks for an answer that clients get as it is, such as a menu. Its JSON is passed on unread.
   *
   * @param otherwise makes the body from any other answer, or refuses
   */
  public CompletableFuture<byte[]> askUnread(
      Query<?> query,
      AnswerUnwrapper wrapped,
      Function<QueryResult<Answer>, CompletableFuture<?>> otherwise) {
    return loop.query(token, query.toPayload())
        .thenCompose(
            completion -> {
              Answered answered = learnt(completion);
              return wrapped
                  .in(answered.answer())
                  .map(CompletableFuture::completedFuture)
                  .orElseGet(() -> otherwise.apply(seen(answered)).thenApply(Json::bytes));
            });
  }

  /** Like {@link #ask}, but gives every answer as it came, also {@link Answer.NotFound}. */
  public CompletableFuture<QueryResult<Answer>> askOpen(Query<?> query) {
    return loop.query(token, query.toPayload()).thenApply(completion -> seen(learnt(completion)));
  }

  /** Like {@link #askOpen}, after a pause. For answers that soon can be others. */
  public CompletableFuture<QueryResult<Answer>> askLater(Query<?> query, long pauseMillis) {
    return loop.after(Duration.ofMillis(pauseMillis)).thenCompose(paused -> askOpen(query));
  }

  /** Completes after this time. */
  public CompletableFuture<Void> after(Duration pause) {
    return loop.after(pause);
  }

  /** Makes a causal update. */
  public CompletableFuture<Acknowledged> update(
      Hash128 callId, Hash128 requestHash, Operation operation) {
    if (operation.level() > level()) {
      return whenOn(operation.level()).thenCompose(ready -> update(callId, requestHash, operation));
    }
    return PrivilegedActionAuditor.entryBefore(this, callId, requestHash, operation)
        .map(entry -> entry.thenCompose(written -> sendUpdate(callId, requestHash, operation)))
        .orElseGet(() -> sendUpdate(callId, requestHash, operation));
  }

  private CompletableFuture<Acknowledged> sendUpdate(
      Hash128 callId, Hash128 requestHash, Operation operation) {
    return loop.update(
            callId.toCallId(),
            token.orElse(Token.EMPTY),
            requestHash.low(),
            Payload.of(Json.bytes(operation)))
        .thenApply(completion -> written(operation, acknowledged(completion)));
  }

  /** Like {@link #ask}, but empty if nothing is found. */
  public <A extends Answer> CompletableFuture<Optional<QueryResult<A>>> askIfKnown(Query<A> query) {
    return askOpen(query)
        .thenApply(
            seen ->
                seen.answer() instanceof Answer.NotFound
                    ? Optional.empty()
                    : Optional.of(understood(query, seen)));
  }

  /** Reads what this call has just written. */
  public <A extends Answer> CompletableFuture<QueryResult<A>> readBack(Query<A> query) {
    return afterAWrite(ask(query));
  }

  /**
   * For a step that follows a write. If it fails, the client is told that the outcome is unknown:
   * the write did happen, so any other error would be wrong.
   */
  public static <T> CompletableFuture<T> afterAWrite(CompletableFuture<T> step) {
    return step.exceptionallyCompose(
        failure -> CompletableFuture.failedFuture(ProblemCode.OUTCOME_UNKNOWN.refused()));
  }

  /**
   * Makes a forced update, which gets its place in the forced sequence. A refusal is also a result.
   */
  public CompletableFuture<ForcedOutcome> force(
      Hash128 callId, Hash128 requestHash, Operation operation) {
    if (operation.level() > level()) {
      return whenOn(operation.level()).thenCompose(ready -> force(callId, requestHash, operation));
    }
    Operation audited = PrivilegedActionAuditor.recorded(this, callId, operation);
    return loop.force(
            callId.toCallId(),
            token.orElse(Token.EMPTY),
            requestHash.low(),
            Payload.of(Json.bytes(GrantWrapper.wrapped(this, operation, audited))))
        .thenApply(completion -> written(operation, ruled(completion)));
  }

  /** The feature level that the cluster has agreed on, as far as this front end knows. */
  public int level() {
    return loop.level().agreed();
  }

  /** Whether this front end hears all replica managers. */
  public CompletableFuture<Boolean> isEverybodyHeard() {
    return loop.view().thenApply(view -> view.replicas().stream().allMatch(Side::isHeard));
  }

  /** False if this front end knows that forced updates cannot be decided. */
  public CompletableFuture<Boolean> isMajorityHeard() {
    return loop.view()
        .thenApply(
            view ->
                2 * view.replicas().stream().filter(Side::isHeard).count()
                    > view.replicas().size());
  }

  /**
   * The address by which the sender has reached the cluster, for links that lead back to it. A
   * sender can invent its headers, so only our own addresses count.
   */
  public String ownOrigin() {
    return request
        .header("Origin")
        .filter(loop::isFrontEnd)
        .or(
            () ->
                Optional.of(request.origin())
                    .filter(origin -> request.namesOwnHost(loop.url()) || loop.isFrontEnd(origin)))
        .orElseGet(() -> loop.url().replaceAll("/+$", ""));
  }

  /**
   * Where a customer comes back to from another site. That is the origin of their page, because the
   * browser keeps their identity there, and else the public address. Refresh {@link
   * ClusterEndpointWrapper#recentSettings} first.
   */
  public String returnOrigin() {
    String own = ownOrigin();
    boolean isPage = request.header("Origin").filter(own::equals).isPresent();
    return isPage ? own : loop.recentSettings().publicUrl().orElse(own);
  }

  /**
   * Completes when the cluster has agreed on this feature level (R26). A new cluster agrees on its
   * level in its first seconds, so this waits. During an upgrade it refuses the request, and on the
   * waiting day it does so at once. Updates do this by themselves, but a query of a new feature
   * must call it.
   */
  public CompletableFuture<Void> whenOn(int wanted) {
    if (wanted <= level()) {
      return CompletableFuture.completedFuture(null);
    }
    if (loop.heldBelow(wanted).isPresent()) {
      return CompletableFuture.failedFuture(ProblemCode.UPGRADE_UNDER_WAY.refused());
    }
    return loop.view()
        .thenCompose(
            view ->
                view.isOnWayTo(wanted)
                    ? reachedInTime(wanted)
                    : CompletableFuture.failedFuture(new TimeoutException()))
        .exceptionallyCompose(
            late -> CompletableFuture.failedFuture(ProblemCode.UPGRADE_UNDER_WAY.refused()));
  }

  private CompletableFuture<Void> reachedInTime(int wanted) {
    CompletableFuture<Void> reached = loop.level().reached(wanted);
    var unused =
        loop.after(Duration.ofSeconds(RISE_SECONDS_MAX))
            .thenRun(
                () -> {
                  // Another thread tells of a rise, and may not have done so yet.
                  if (wanted <= level()) {
                    reached.complete(null);
                  } else {
                    reached.completeExceptionally(new TimeoutException());
                  }
                });
    return reached;
  }

  private Answered learnt(Completion completion) {
    Answered answered = done(completion, Answered.class);
    learn(answered.token());
    return answered;
  }

  private static QueryResult<Answer> seen(Answered answered) {
    return new QueryResult<>(read(answered.answer()), answered.durability());
  }

  /** Refuses the request unless this is the answer that the query is declared to get. */
  @SuppressWarnings("unchecked") // The cluster gives every query its own kind of answer.
  public static <A extends Answer> QueryResult<A> understood(
      Query<A> query, QueryResult<Answer> seen) {
    Answer answer = seen.plain();
    if (answer instanceof Answer.NotFound missing) {
      throw Problem.of(codeOr(missing.code(), ProblemCode.NOT_FOUND), missing.detail()).refused();
    }
    if (answer instanceof Answer.Invalid invalid) {
      Problem problem =
          Problem.of(codeOr(invalid.code(), ProblemCode.PARAMETER_INVALID), invalid.detail());
      // The names of query parameters are not JSON pointers.
      boolean isField = invalid.pointer() != null && invalid.pointer().startsWith("/");
      throw (isField ? problem.with("pointer", invalid.pointer()) : problem).refused();
    }
    return new QueryResult<>((A) answer, seen.durability());
  }

  private ForcedOutcome ruled(Completion completion) {
    Decided decided = done(completion, Decided.class);
    learn(decided.token());
    ForcedResult result = Json.readOwn(decided.result().bytes(), ForcedResult.class);
    return new ForcedOutcome(result, decided.known(), decided.durability());
  }

  private <T> T written(Operation operation, T result) {
    if (operation.orderId() != null) {
      watched.written(operation.orderId(), token.orElseThrow());
    }
    return result;
  }

  private void learn(Token newer) {
    token = Optional.of(newer);
    forcedSeen.accumulate(newer.vector().forced());
  }

  private Acknowledged acknowledged(Completion completion) {
    Acknowledged acknowledged = done(completion, Acknowledged.class);
    learn(acknowledged.token());
    return acknowledged;
  }

  private <T extends Completion> T done(Completion completion, Class<T> type) {
    traces.add(completion);
    if (completion instanceof Refused refused) {
      if (refused.refusal() == Refusal.PAST_LOST) {
        // The refusal brings an empty token, so that even clients that do not know its code can
        // continue.
        token = Optional.of(Token.EMPTY);
      }
      throw Problem.of(codeOf(refused.refusal())).refused();
    }
    return type.cast(completion);
  }

  private static ProblemCode codeOf(Refusal refusal) {
    return switch (refusal) {
      case NO_REPLICA_AVAILABLE -> ProblemCode.NO_REPLICA_AVAILABLE;
      case DISK_FULL -> ProblemCode.INSUFFICIENT_STORAGE;
      case OVERLOADED -> ProblemCode.OVERLOADED;
      case NOT_COVERED -> ProblemCode.NOT_COVERED;
      case NO_MAJORITY -> ProblemCode.NO_MAJORITY;
      case PAST_LOST -> ProblemCode.TOKEN_DATA_LOST;
      case CONFLICT -> ProblemCode.IDEMPOTENCY_KEY_REUSED;
      case OUTCOME_UNKNOWN -> ProblemCode.OUTCOME_UNKNOWN;
    };
  }

  private static Answer read(Payload answer) {
    try {
      return Answer.in(answer);
    } catch (InvalidJsonException e) {
      // Not the client's fault: replica manager and front end run different releases.
      throw new IllegalStateException("cannot read an answer from the cluster", e);
    }
  }

  private static ProblemCode codeOr(String name, ProblemCode otherwise) {
    for (ProblemCode code : ProblemCode.values()) {
      if (code.name().equals(name)) {
        return code;
      }
    }
    return otherwise;
  }
}

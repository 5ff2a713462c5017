package grapevine.api.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import okhttp3.HttpUrl;

/**
 * Sends a call to each known front end in turn until one responds. Every attempt of a write has the
 * same idempotency key, so retries are safe. After a lost connection, only a success is conclusive:
 * if the next front end rejects the write, the first may still have applied it. Thread-safe.
 */
public final class FrontEndFailover implements AutoCloseable {
  /** Means "not verbose"; compared by identity. */
  public static final Consumer<String> SILENT = line -> {};

  static final String SESSIONS = "/v1/sessions";
  private static final Pattern OF_ORDER = Pattern.compile("/v1/orders/([^/?]+).*");
  private static final int ROUNDS_MAX = 2;
  private static final Duration PAUSE_MAX = Duration.ofSeconds(2);

  private final KnownFrontEnds frontEnds;
  private final CurrentSession session;
  private final FrontEndConnection connection;
  private final Consumer<String> notice;
  private final Consumer<String> verbose;
  private final Pause pause;
  private final Duration timeout;
  private final List<KitchenSides> kitchens = new CopyOnWriteArrayList<>();

  private volatile HttpUrl preferred;

  /** Null unless the client learns of further front ends. */
  private volatile FrontEndDiscovery discovery;

  /** Sleeps between two rounds of attempts. Tests replace it, so that they need not wait. */
  public interface Pause {
    /** Waits as long as it is told to. */
    Pause SLEEPING = duration -> TimeUnit.MILLISECONDS.sleep(duration.toMillis());

    void of(Duration duration) throws InterruptedException;
  }

  public FrontEndFailover(
      List<HttpUrl> urls,
      CurrentSession session,
      Duration timeout,
      Consumer<String> notice,
      Consumer<String> verbose,
      Pause pause) {
    this.frontEnds = new KnownFrontEnds(urls);
    this.preferred = urls.get(0);
    this.session = session;
    this.connection = new FrontEndConnection(session, timeout, verbose);
    this.notice = notice;
    this.verbose = verbose;
    this.pause = pause;
    this.timeout = timeout;
  }

  /** From now on, also uses the front ends that the cluster names. Call it at most once. */
  public void discoverEvery(Duration pause) {
    discovery = new FrontEndDiscovery(frontEnds);
    discovery.repeatEvery(pause);
  }

  /**
   * Makes sure that the session has a guest. A retry is recognised by its key and its guest
   * together. So a session without a guest gets one by a read, before the answer to a write can be
   * lost.
   */
  public void ensureGuest() {
    if (session.session().guest() == null) {
      send(FrontEndConnection.SMALL_READ);
    }
  }

  /**
   * Logs in; all later calls are made as this account.
   *
   * @param code of the second factor; null for none
   */
  public Answer logIn(String name, String password, String code) {
    ObjectNode body =
        JsonNodeFactory.instance.objectNode().put("name", name).put("password", password);
    if (code != null) {
      body.put("code", code);
    }
    Answer answer = send(Call.write(SESSIONS, body, UUID.randomUUID().toString()));
    keepSessionOf(answer);
    return answer;
  }

  private void keepSessionOf(Answer answer) {
    String login = answer.json().path("session").asText(null);
    JsonNode device = answer.json().path("device");
    // A front end of 0.8.0 lets the caller of a new password go on with the old session.
    if (login != null) {
      session.change(known -> known.withLogin(login).withDevice(device.asText(known.device())));
    }
  }

  public boolean isLoggedIn() {
    return session.session().login() != null;
  }

  public Answer logOut() {
    Answer answer = send(new Call("DELETE", SESSIONS, null, null, null, null, false));
    session.change(known -> known.withLogin(null));
    return answer;
  }

  /** Keeps the causal token, which names nobody, so that no answer shows what was erased. */
  public void forgetSession() {
    session.change(known -> Session.EMPTY.withCausalToken(known.causalToken()));
  }

  /**
   * Opens one stream for all these watches. It moves to another front end if one fails, until it is
   * closed.
   *
   * @param onEnd gets a {@link RequestFailed} if a front end refuses to continue, or else what a
   *     watcher has thrown
   */
  public LiveStream watch(
      List<WatchTarget> watches, Consumer<Boolean> onConnection, Consumer<RuntimeException> onEnd) {
    return open(feedOf(watches), onConnection, onEnd);
  }

  /** The same, with the events of the watch {@code side}. */
  LiveStream watch(
      List<WatchTarget> watches,
      Consumer<JsonNode> onSide,
      Consumer<Boolean> onConnection,
      Consumer<RuntimeException> onEnd) {
    return open(feedOf(watches).withSide(onSide), onConnection, onEnd);
  }

  /**
   * The same for a kitchen's lists. During a network partition they have the orders of every side,
   * and calls about these orders go to the sides that have them.
   *
   * @param onComplete gets false when orders may be missing, and true when that ends
   */
  public LiveStream watchKitchen(
      String restaurantId,
      List<WatchTarget> lists,
      Consumer<Boolean> onComplete,
      Consumer<Boolean> onConnection,
      Consumer<RuntimeException> onEnd) {
    KitchenSides sides = new KitchenSides(this, restaurantId, lists, onComplete);
    Runnable end =
        () -> {
          kitchens.remove(sides);
          sides.close();
        };
    kitchens.add(sides);
    LiveStream stream =
        sides.start(
            onConnection, ((Consumer<RuntimeException>) reason -> end.run()).andThen(onEnd));
    stream.onClose(end);
    return stream;
  }

  private EventStreamSubscription feedOf(List<WatchTarget> watches) {
    return EventStreamSubscription.of(
        watches.stream()
            .map(watch -> new WatchTarget(watch.name(), traced(watch.watcher())))
            .toList());
  }

  public List<HttpUrl> urls() {
    return frontEnds.all();
  }

  /** The same caller at one front end. No member covers the causal tokens of two sides. */
  FrontEndFailover pinnedTo(HttpUrl url) {
    CurrentSession apart = new CurrentSession();
    apart.replace(session.session().withCausalToken(null));
    return new FrontEndFailover(List.of(url), apart, timeout, SILENT, verbose, pause);
  }

  /** The same for any stream. The watcher gets the data of each event as it is. */
  public LiveStream follow(
      Call call,
      Consumer<JsonNode> watcher,
      Consumer<Boolean> onConnection,
      Consumer<RuntimeException> onEnd) {
    return open(EventStreamSubscription.of(call, traced(watcher)), onConnection, onEnd);
  }

  private Consumer<JsonNode> traced(Consumer<JsonNode> watcher) {
    return now -> {
      connection.reportStorage(now);
      watcher.accept(now);
    };
  }

  private LiveStream open(
      EventStreamSubscription feed,
      Consumer<Boolean> onConnection,
      Consumer<RuntimeException> onEnd) {
    return new LiveStream(
        frontEnds,
        connection,
        session,
        feed,
        refusal -> session.session().causalToken() != null && dropToken(refusal),
        // A kitchen's calls must go to the side whose orders its stream shows.
        at -> preferred = feed.watchesSide ? at : preferred,
        Pause.SLEEPING, // a stream tries for ever, so it must never do without its pauses
        onConnection,
        onEnd);
  }

  /** Sends a call once and prints nothing, for answers that the client can do without. */
  public Optional<Answer> askQuietly(Call call) {
    CallAttemptResult attempt =
        connection.attempt(frontEnds.startingAt(preferred).get(0), call, session.session().login());
    return attempt instanceof CallAttemptResult.Answered answered
        ? Optional.of(answered.answer())
        : Optional.empty();
  }

  /** Returns the answer, or throws {@link RequestFailed} if no front end gave one. */
  public Answer send(Call call) {
    Matcher order = OF_ORDER.matcher(call.relative());
    List<FrontEndFailover> sides =
        order.matches()
            ? kitchens.stream()
                .flatMap(it -> it.sidesWith(order.group(1)).stream())
                .distinct()
                .toList()
            : List.of();
    Answer answer = (sides.isEmpty() ? this : sides.get(0)).sendInTurn(call);
    if (call.replacesSession()) {
      keepSessionOf(answer);
    }
    if (call.writes()) {
      // A side that does not hear of the kitchen's answer would let the order expire.
      sides.stream().skip(1).forEach(side -> side.askQuietly(call));
    }
    return answer;
  }

  private Answer sendInTurn(Call call) {
    if (call.writes()) {
      verbose.accept("idempotency key " + call.idempotencyKey());
    }
    // Every attempt shows the same login, even if another thread drops it meanwhile. The retry of a
    // new password needs the session that its first attempt has ended.
    String login = session.session().login();
    boolean lost = false;
    Problem last = null;
    for (int round = 1; round <= ROUNDS_MAX; round++) {
      Duration retryAfter = null;
      List<HttpUrl> urls = frontEnds.startingAt(preferred); // other threads may change both
      for (int i = 0; i < urls.size(); i++) {
        CallAttemptResult attempt = attemptWithSession(urls.get(i), call, login, lost);
        if (attempt instanceof CallAttemptResult.Answered answered) {
          return answered.answer();
        }
        if (attempt instanceof CallAttemptResult.Refused refused) {
          throw failure(refused.problem(), call, lost);
        }
        if (attempt instanceof CallAttemptResult.NotApplied notTaken
            && notTaken.retryAfter() != null) {
          retryAfter = notTaken.retryAfter();
        }
        lost |= attempt instanceof CallAttemptResult.OutcomeUnknown;
        last = ((CallAttemptResult.Failed) attempt).problem();
        goToNext(urls.get(i), urls.get((i + 1) % urls.size()), last, i + 1 < urls.size());
      }
      if (round < ROUNDS_MAX && !waitForAnotherRound(retryAfter, lost, call)) {
        break;
      }
    }
    throw failure(last, call, lost);
  }

  private void goToNext(HttpUrl failed, HttpUrl next, Problem problem, boolean anotherIsLeft) {
    preferred = next;
    String why = problem.status() == 0 ? problem.detail() : failed + ": " + problem.title();
    verbose.accept(anotherIsLeft ? why + "; trying " + next : why);
    notice.accept(problem.title() + (anotherIsLeft ? "; trying another server" : ""));
  }

  private boolean waitForAnotherRound(Duration retryAfter, boolean lost, Call call) {
    boolean worthIt = lost || (retryAfter != null && retryAfter.compareTo(PAUSE_MAX) <= 0);
    if (!worthIt) {
      return false;
    }
    notice.accept(
        "Trying again." + (call.writes() ? " The request will not be applied twice." : ""));
    Duration wait = retryAfter == null ? Duration.ZERO : retryAfter;
    verbose.accept("waiting " + wait.toMillis() + " ms before the next round");
    try {
      pause.of(wait);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Sends a call once. If the token or guest is refused, removes it and sends the call again. */
  private CallAttemptResult attemptWithSession(
      HttpUrl frontEnd, Call call, String login, boolean lost) {
    CallAttemptResult attempt = connection.attempt(frontEnd, call, login);
    if (attempt instanceof CallAttemptResult.Answered) {
      session.accepted();
    }
    if (!(attempt instanceof CallAttemptResult.Refused refused)) {
      return attempt;
    }
    if (refused.problem().code().startsWith("SESSION_") && login != null) {

      if (session.isForeign()) {
        session.startAnew();
        notice.accept("You are not logged in at this cluster.");
      } else if (session.dropLogin(login)) {
        notice.accept("You are no longer logged in.");
      }
      // Only the cluster's credential can do without the account. A retry must keep its sender.
      return call.credential() != null && !lost
          ? attemptWithSession(frontEnd, call, null, false)
          : attempt;
    }
    if (refused.problem().status() != 400) {
      return attempt;
    }
    String code = refused.problem().code();
    if (dropToken(refused.problem())) {
      return connection.attempt(frontEnd, call, login);
    }
    if (code.equals("GUEST_INVALID") && session.isForeign() && login == null) {
      session.startAnew();
      return connection.attempt(frontEnd, call, login);
    }
    if (code.equals("GUEST_INVALID") && !lost) { // another guest would make a second order
      session.change(known -> Session.EMPTY.withLogin(known.login()).withDevice(known.device()));
      notice.accept(
          "Grapevine does not recognise this session, so you continue as a new guest."
              + " Your earlier orders are no longer listed.");
      return connection.attempt(frontEnd, call, login);
    }
    return attempt;
  }

  /** Every token problem is solved by going on without the token. */
  private boolean dropToken(Problem problem) {
    boolean isTokenProblem = problem.status() == 400 && problem.code().startsWith("TOKEN_");
    if (isTokenProblem) {
      session.change(known -> known.withCausalToken(null));
      notice.accept(
          problem.code().equals("TOKEN_DATA_LOST")
              ? "Grapevine was restored from a backup, and your latest changes may be lost."
                  + " Please check your orders."
              : "Part of your session is out of date ("
                  + problem.code()
                  + "); continuing without it.");
    }
    return isTokenProblem;
  }

  @Override
  public void close() {
    if (discovery != null) {
      discovery.close();
    }
    connection.close();
  }

  private static RequestFailed failure(Problem last, Call call, boolean lost) {
    if (lost && !call.isLoginOrRenewal()) {
      String detail =
          "The request may have been applied. Last response: "
              + last.title()
              + ". "
              + last.detail();
      Problem unknown =
          new Problem(
              last.status(),
              Problem.OUTCOME_UNKNOWN,
              "We do not know whether the request succeeded",
              detail,
              last.json(),
              last.text());
      return new RequestFailed(unknown, call.idempotencyKey());
    }
    return new RequestFailed(last, call.idempotencyKey());
  }
}

package grapevine.faults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import grapevine.faults.RetryingClient.Answer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * One user of the API, with their own token. Each call is retried until it gets a response. Not
 * thread-safe.
 */
final class ApiUser {

  /** Not a secret: these accounts have nothing to protect. */
  static final String PASSWORD = "a racer has nothing to hide";

  private final FrontEndCalls calls;
  private final RetryingClient client;
  private Optional<String> guest = Optional.empty();
  private Optional<String> token = Optional.empty();
  private Optional<String> session = Optional.empty();

  /**
   * @param first index of the front end that gets the first call
   * @param patience time limit for one call with all its retries
   */
  ApiUser(FrontEndCalls calls, List<String> frontEnds, int first, Duration patience) {
    this.calls = calls;
    this.client = new RetryingClient(calls, frontEnds, first, patience);
  }

  /** Gets the identity of a guest. */
  void enter() throws InterruptedException {
    if (ask(FrontEndRequest.get("/v1/orders?limit=1")).outcome().isKnown() && guest.isPresent()) {
      return;
    }
    throw new CannotRunException("no front end answers; start the cluster first");
  }

  /**
   * Signs up and logs in.
   *
   * @param allowed adds the permission that creating an account of this role needs
   * @param patient calls with a timeout that is long enough for hashing a password
   */
  void enterAs(
      String role, String name, UnaryOperator<FrontEndRequest> allowed, FrontEndCalls patient)
      throws InterruptedException {
    enter();
    ObjectNode account = Json.mapper().createObjectNode();
    account.put("name", name).put("password", PASSWORD);
    byte[] signUp = Json.bytes(account.put("role", role));
    Answer created =
        ask(
            allowed.apply(
                FrontEndRequest.write("/v1/accounts", signUp, "account-" + name.replace(' ', '-'))),
            patient);
    if (!created.outcome().isDone()) {
      throw new CannotRunException(name + " cannot sign up: " + created.outcome().code());
    }
    logIn(name, PASSWORD, patient);
  }

  void logIn(String name, String password, FrontEndCalls patient) throws InterruptedException {
    byte[] login = Json.bytes(Map.of("name", name, "password", password));
    AttemptOutcome outcome = ask(FrontEndRequest.ask("/v1/sessions", login), patient).outcome();
    if (!outcome.isDone()) {
      throw new CannotRunException(name + " cannot log in: " + outcome.code());
    }
    session = Optional.of(outcome.body().path("session").asText());
  }

  /** The value of the header Authorization. Empty before the login. */
  Optional<String> bearer() {
    return session.map(id -> "Bearer " + id);
  }

  /** Becomes the same person on another device, which has seen the same so far. */
  ApiUser as(ApiUser other) {
    guest = other.guest;
    token = other.token;
    session = other.session;
    return this;
  }

  /** The next call also depends on what the other one has seen. */
  void hearFrom(ApiUser other) {
    token =
        token
            .map(mine -> mine + other.token.map(theirs -> "," + theirs).orElse(""))
            .or(() -> other.token);
  }

  long backOffMillis(long waitedNanos) {
    return calls.backOffMillis(waitedNanos);
  }

  /** Makes a call without which the check cannot start, and returns the body of its answer. */
  JsonNode prepare(FrontEndRequest call, String what) throws InterruptedException {
    AttemptOutcome outcome = ask(call).outcome();
    if (!outcome.isDone()) {
      throw new CannotRunException("cannot prepare " + what + ": " + outcome.code());
    }
    return outcome.body();
  }

  /** Tries one front end after the other until one knows the outcome. A write keeps its key. */
  Answer ask(FrontEndRequest call) throws InterruptedException {
    return ask(call, calls);
  }

  private Answer ask(FrontEndRequest call, FrontEndCalls by) throws InterruptedException {
    Answer answer = client.ask(call.from(guest, token).with("Authorization", bearer()), by);
    client.goToNext();
    if (answer.outcome().isKnown()) {
      guest = answer.outcome().guest().or(() -> guest);
      token = answer.outcome().token().or(() -> token);
    }
    return answer;
  }
}

package grapevine.faults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import grapevine.faults.RetryingClient.Answer;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * One person who uses the API, with a token of their own. Retries until it gets an answer. For one
 * thread.
 */
final class Racer {

  /** Not a secret: these accounts have nothing to protect. */
  static final String PASSWORD = "a racer has nothing to hide";

  private final FrontEndCalls calls;
  private final RetryingClient client;
  private final Map<Prize, Answer> answers = new EnumMap<>(Prize.class);
  private Optional<String> guest = Optional.empty();
  private Optional<String> token = Optional.empty();
  private Optional<String> session = Optional.empty();

  /**
   * @param first index of the front end that gets the first call
   * @param patience time limit for one call with all its retries
   */
  Racer(FrontEndCalls calls, List<String> frontEnds, int first, Duration patience) {
    this.calls = calls;
    this.client = new RetryingClient(calls, frontEnds, first, patience);
  }

  /** Gets the identity of a guest, before the race. */
  void enter() throws InterruptedException {
    if (ask(Call.get("/v1/orders?limit=1")).outcome().isKnown() && guest.isPresent()) {
      return;
    }
    throw new CannotRun("no front end answers; start the cluster first");
  }

  /**
   * Signs up as a courier and logs in, because only couriers may claim a delivery.
   *
   * @param patient calls with a timeout that is long enough for hashing a password
   */
  void enterAsCourier(String name, FrontEndCalls patient) throws InterruptedException {
    enterAs("COURIER", name, UnaryOperator.identity(), patient);
  }

  /**
   * @param allowed adds the rights that creating an account of this role needs
   */
  void enterAs(String role, String name, UnaryOperator<Call> allowed, FrontEndCalls patient)
      throws InterruptedException {
    enter();
    ObjectNode account = Json.mapper().createObjectNode();
    account.put("name", name).put("password", PASSWORD);
    byte[] login = Json.bytes(account);
    byte[] signUp = Json.bytes(account.put("role", role));
    Answer created =
        ask(
            allowed.apply(Call.write("/v1/accounts", signUp, "account-" + name.replace(' ', '-'))),
            patient);
    Answer loggedIn = ask(Call.ask("/v1/sessions", login), patient);
    if (!created.outcome().isDone() || !loggedIn.outcome().isDone()) {
      throw new CannotRun(
          name + " cannot log in: " + created.outcome().code() + ", " + loggedIn.outcome().code());
    }
    session = Optional.of(loggedIn.outcome().body().path("session").asText());
  }

  /** Becomes the same person on another device, which has seen the same so far. */
  Racer as(Racer other) {
    guest = other.guest;
    token = other.token;
    session = other.session;
    return this;
  }

  /** The next call also depends on what the other one has seen. */
  void hearFrom(Racer other) {
    token =
        token
            .map(mine -> mine + other.token.map(theirs -> "," + theirs).orElse(""))
            .or(() -> other.token);
  }

  /** Makes a call without which the check cannot start, and returns the body of its answer. */
  JsonNode prepare(Call call, String what) throws InterruptedException {
    Outcome outcome = ask(call).outcome();
    if (!outcome.isDone()) {
      throw new CannotRun("cannot prepare " + what + ": " + outcome.code());
    }
    return outcome.body();
  }

  void raceFor(Prize prize, Call call) throws InterruptedException {
    answers.put(prize, ask(call));
  }

  Answer answer(Prize prize) {
    return answers.get(prize);
  }

  /** Repeats the call through the next front end. Returns whether the answer is the same. */
  boolean getsSameAnswer(Prize prize, Call call) throws InterruptedException {
    Outcome first = answers.get(prize).outcome();
    Outcome again = ask(call).outcome();
    return first.kind() == again.kind()
        && (first.isDone()
            ? first.body().path("id").equals(again.body().path("id"))
            : first.status() == again.status() && first.code().equals(again.code()));
  }

  /** Returns how many orders it has; empty if no front end answers. */
  Optional<Integer> orders() throws InterruptedException {
    Answer page = ask(Call.get("/v1/orders?limit=20"));
    JsonNode items = page.outcome().body().path("items");
    return page.outcome().isDone() ? Optional.of(items.size()) : Optional.empty();
  }

  /** Tries one front end after the other until one knows the outcome. A write keeps its key. */
  Answer ask(Call call) throws InterruptedException {
    return ask(call, calls);
  }

  private Answer ask(Call call, FrontEndCalls by) throws InterruptedException {
    Optional<String> bearer = session.map(id -> "Bearer " + id);
    Answer answer = client.ask(call.from(guest, token).with("Authorization", bearer), by);
    client.goToNext();
    if (answer.outcome().isKnown()) {
      guest = answer.outcome().guest().or(() -> guest);
      token = answer.outcome().token().or(() -> token);
    }
    return answer;
  }
}

package grapevine.faults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.Optional;

/**
 * The result of one attempt at an API call.
 *
 * @param code the problem's code, or how the connection failed
 */
record AttemptOutcome(
    Kind kind,
    int status,
    String code,
    JsonNode body,
    Optional<String> token,
    Optional<String> guest) {
  enum Kind {
    DONE,
    /** Refused; every other front end would refuse it too. */
    REFUSED,
    /** Without effect; a retry may succeed. */
    NOT_TAKEN,
    /** The call may have had an effect or not. */
    UNKNOWN
  }

  static AttemptOutcome withoutAnswer(Kind kind, String what) {
    return new AttemptOutcome(
        kind, 0, what, MissingNode.getInstance(), Optional.empty(), Optional.empty());
  }

  AttemptOutcome as(Kind other) {
    return new AttemptOutcome(other, status, code, body, token, guest);
  }

  boolean isDone() {
    return kind == Kind.DONE;
  }

  /** Whether another try would end the same way. */
  boolean isKnown() {
    return isDone() || kind == Kind.REFUSED;
  }

  boolean isUnknownOrder() {
    return kind == Kind.REFUSED && status == 404;
  }
}

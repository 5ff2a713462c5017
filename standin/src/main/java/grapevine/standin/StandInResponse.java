package grapevine.standin;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.function.Supplier;

/**
 * A response of the simulated Stripe API.
 *
 * @param body always the same, because it reads only records. A stored answer shares them with the
 *     ledger, and so needs far less memory than its text
 */
record StandInResponse(int status, Supplier<JsonNode> body, boolean isReplayed) {
  static StandInResponse ok(Supplier<JsonNode> body) {
    return new StandInResponse(200, body, false);
  }
}

package grapevine.faults;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads all orders back from every front end after the faults. */
record ReadBackCheck(FrontEndCalls calls, Duration patience, Findings findings) {
  private static final int PAGES_MAX = 1_000;
  private static final int TOKENS_MAX = 8;

  void read(List<MultiSessionCustomer> customerPool, List<String> frontEnds)
      throws InterruptedException {
    for (String frontEnd : frontEnds) {
      for (MultiSessionCustomer household : customerPool) {
        if (!read(household, frontEnd)) {
          break; // one report is enough for a front end that does not answer
        }
      }
    }
    // This comes last, because a replica manager that lacks records named in a token may stop.
    for (String frontEnd : frontEnds) {
      for (MultiSessionCustomer household : customerPool) {
        if (!requireTokenIsCovered(household, frontEnd)) {
          break;
        }
      }
    }
  }

  private boolean read(MultiSessionCustomer household, String frontEnd)
      throws InterruptedException {
    List<ReturnedOrder> shown = new ArrayList<>();
    String cursor = "";
    for (int page = 0; page < PAGES_MAX; page++) {
      // Without a token, so that a replica manager that lacks orders lists the others anyway.
      AttemptOutcome outcome = ask(frontEnd, household, "/v1/orders?limit=100" + cursor, List.of());
      if (!outcome.isDone()) {
        findings.violation(frontEnd + " cannot be read after the load: " + outcome.code());
        return false;
      }
      shown.addAll(ReturnedOrder.page(outcome.body()));
      JsonNode next = outcome.body().path("nextCursor");
      if (!next.isTextual()) {
        break;
      }
      cursor = "&cursor=" + URLEncoder.encode(next.asText(), StandardCharsets.UTF_8);
    }
    household.checkReadBack(frontEnd, shown);
    return true;
  }

  private boolean requireTokenIsCovered(MultiSessionCustomer household, String frontEnd)
      throws InterruptedException {
    List<String> tokens = household.tokens();
    AttemptOutcome outcome =
        ask(
            frontEnd,
            household,
            "/v1/orders?limit=1",
            tokens.subList(0, Math.min(tokens.size(), TOKENS_MAX)));
    if (!outcome.isDone()) {
      findings.violation(
          frontEnd + " does not have all that " + household.name() + " saw: " + outcome.code());
    }
    return outcome.isDone();
  }

  private AttemptOutcome ask(
      String frontEnd, MultiSessionCustomer household, String path, List<String> tokens)
      throws InterruptedException {
    Optional<String> token =
        tokens.isEmpty() ? Optional.empty() : Optional.of(String.join(",", tokens));
    // Not part of the measurement, which covers only the load.
    return new RetryingClient(calls, List.of(frontEnd), 0, patience)
        .call(FrontEndRequest.get(path).from(Optional.of(household.guest()), token));
  }
}

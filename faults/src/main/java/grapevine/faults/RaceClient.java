package grapevine.faults;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.faults.RetryingClient.Answer;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * One client in a {@link ContentionRace}, and the response that it got for each contested resource.
 * Not thread-safe.
 */
final class RaceClient {
  final ApiUser user;
  private final Map<ContestedResource, Answer> answers = new EnumMap<>(ContestedResource.class);

  RaceClient(ApiUser user) {
    this.user = user;
  }

  void raceFor(ContestedResource prize, FrontEndRequest call) throws InterruptedException {
    answers.put(prize, user.ask(call));
  }

  Answer answer(ContestedResource prize) {
    return answers.get(prize);
  }

  /** Repeats the call through the next front end. Returns whether the answer is the same. */
  boolean getsSameAnswer(ContestedResource prize, FrontEndRequest call)
      throws InterruptedException {
    AttemptOutcome first = answers.get(prize).outcome();
    AttemptOutcome again = user.ask(call).outcome();
    return first.kind() == again.kind()
        && (first.isDone()
            ? first.body().path("id").equals(again.body().path("id"))
            : first.status() == again.status() && first.code().equals(again.code()));
  }

  /** Returns how many orders it has; empty if no front end answers. */
  Optional<Integer> orders() throws InterruptedException {
    Answer page = user.ask(FrontEndRequest.get("/v1/orders?limit=20"));
    JsonNode items = page.outcome().body().path("items");
    return page.outcome().isDone() ? Optional.of(items.size()) : Optional.empty();
  }
}

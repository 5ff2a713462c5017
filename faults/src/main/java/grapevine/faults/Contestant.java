package grapevine.faults;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.faults.RetryingClient.Answer;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** One client in a {@link Race}, and the response that it got for each contested resource. Not thread-safe. */
final class Contestant {
  final Racer user;
  private final Map<Prize, Answer> answers = new EnumMap<>(Prize.class);

  Contestant(Racer user) {
    this.user = user;
  }

  void raceFor(Prize prize, Call call) throws InterruptedException {
    answers.put(prize, user.ask(call));
  }

  Answer answer(Prize prize) {
    return answers.get(prize);
  }

  /** Repeats the call through the next front end. Returns whether the answer is the same. */
  boolean getsSameAnswer(Prize prize, Call call) throws InterruptedException {
    Outcome first = answers.get(prize).outcome();
    Outcome again = user.ask(call).outcome();
    return first.kind() == again.kind()
        && (first.isDone()
            ? first.body().path("id").equals(again.body().path("id"))
            : first.status() == again.status() && first.code().equals(again.code()));
  }

  /** Returns how many orders it has; empty if no front end answers. */
  Optional<Integer> orders() throws InterruptedException {
    Answer page = user.ask(Call.get("/v1/orders?limit=20"));
    JsonNode items = page.outcome().body().path("items");
    return page.outcome().isDone() ? Optional.of(items.size()) : Optional.empty();
  }
}

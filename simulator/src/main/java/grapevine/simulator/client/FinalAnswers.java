package grapevine.simulator.client;

import grapevine.common.Json;
import grapevine.ordering.Answer;
import grapevine.ordering.Query;
import grapevine.ordering.orders.OrderQuery;
import grapevine.protocol.Payload;
import grapevine.simulator.check.InvariantViolated;
import grapevine.simulator.world.World;
import java.util.List;

/** Asks all replica managers one by one after the run, when they must be equal. */
final class FinalAnswers {
  private final World world;

  FinalAnswers(World world) {
    this.world = world;
  }

  /** Returns the answer that all of them give. */
  Answer all(Query<?> query) {
    Payload question = Payload.of(Json.bytes(query));
    Answer first = null;
    for (String replica : world.replicaNames()) {
      Answer answer = Json.read(world.answer(replica, question).answer().bytes(), Answer.class);
      first = first == null ? answer : first;
      if (!comparable(answer).equals(comparable(first))) {
        throw new InvariantViolated(
            "equal-answers", query + ": " + replica + " answers " + answer + ", not " + first);
      }
    }
    return first;
  }

  /** Leaves out the durability, because each replica manager knows about different disks. */
  private static Object comparable(Answer answer) {
    if (answer instanceof OrderQuery.FoundOrders found) {
      return found.page().items().stream().map(order -> order.seenAs(true, 0)).toList();
    }
    return answer instanceof OrderQuery.FoundOrder found
        ? List.of(found.exactStatus(), found.order().totalPence(), found.order().events())
        : answer;
  }
}

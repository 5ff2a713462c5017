package grapevine.benchmark.evening;

import grapevine.benchmark.evening.Receiver.Delivery;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tracks the webhooks expected for one order: the restaurant must receive one for each acknowledged step. */
final class Announcements {
  private final Tally tally;
  private final Map<Step, Long> sentNanos = new EnumMap<>(Step.class);
  private final Set<Step> due = EnumSet.noneOf(Step.class);
  private final Set<Step> heard = EnumSet.noneOf(Step.class);

  Announcements(Tally tally) {
    this.tally = tally;
  }

  /** The wait counts from the last call of this. */
  void sent(Step step, long nanos) {
    sentNanos.put(step, nanos);
  }

  void acknowledged(Step step) {
    if (due.add(step)) {
      tally.webhooksDue++;
      tally.webhooksAwaited += heard.contains(step) ? 0 : 1;
    }
  }

  /** A webhook can overtake the answer to its step, and it can come twice. */
  void heard(Delivery delivery) {
    sentNanos.forEach(
        (step, nanos) -> {
          if (step.event.text().equals(delivery.type()) && heard.add(step)) {
            tally.webhooks.record(delivery.atNanos() - nanos);
            tally.webhooksAwaited -= due.contains(step) ? 1 : 0;
          }
        });
  }

  List<Step> missing() {
    return due.stream().filter(step -> !heard.contains(step)).toList();
  }
}

package grapevine.benchmark.evening;

import grapevine.benchmark.evening.WebhookReceiver.Delivery;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks the webhooks expected for one order: the restaurant must receive one for each acknowledged
 * step.
 */
final class ExpectedWebhooks {
  private final StepStatistics statistics;
  private final Map<OrderStep, Long> sentNanos = new EnumMap<>(OrderStep.class);
  private final Set<OrderStep> due = EnumSet.noneOf(OrderStep.class);
  private final Set<OrderStep> heard = EnumSet.noneOf(OrderStep.class);

  ExpectedWebhooks(StepStatistics statistics) {
    this.statistics = statistics;
  }

  /** The wait counts from the last call of this. */
  void sent(OrderStep step, long nanos) {
    sentNanos.put(step, nanos);
  }

  void acknowledged(OrderStep step) {
    if (due.add(step)) {
      statistics.webhooksDue++;
      statistics.webhooksAwaited += heard.contains(step) ? 0 : 1;
    }
  }

  /** A webhook can overtake the answer to its step, and it can come twice. */
  void heard(Delivery delivery) {
    sentNanos.forEach(
        (step, nanos) -> {
          if (step.event.text().equals(delivery.type()) && heard.add(step)) {
            statistics.webhooks.record(delivery.atNanos() - nanos);
            statistics.webhooksAwaited -= due.contains(step) ? 1 : 0;
          }
        });
  }

  List<OrderStep> missing() {
    return due.stream().filter(step -> !heard.contains(step)).toList();
  }
}

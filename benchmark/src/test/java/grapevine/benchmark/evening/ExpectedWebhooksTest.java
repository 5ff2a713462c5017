package grapevine.benchmark.evening;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ExpectedWebhooksTest {
  private final StepStatistics statistics = new StepStatistics();
  private final ExpectedWebhooks expectedWebhooks = new ExpectedWebhooks(statistics);

  @Test
  void a_step_is_missing_until_its_own_event_has_come() {
    expectedWebhooks.sent(OrderStep.ACCEPT, 0);
    expectedWebhooks.acknowledged(OrderStep.ACCEPT);
    hear("order.claimed");
    assertThat(expectedWebhooks.missing()).containsExactly(OrderStep.ACCEPT);
    assertThat(statistics.webhooksAwaited).isOne();
    hear("order.accepted");
    assertThat(expectedWebhooks.missing()).isEmpty();
    assertThat(statistics.webhooksAwaited).isZero();
  }

  @Test
  void an_event_that_overtakes_the_answer_and_comes_twice_counts_once() {
    expectedWebhooks.sent(OrderStep.READY, 0);
    hear("order.ready");
    expectedWebhooks.acknowledged(OrderStep.READY);
    hear("order.ready");
    assertThat(statistics.webhooks.count()).isOne();
    assertThat(statistics.webhooksDue).isOne();
    assertThat(statistics.webhooksAwaited).isZero();
  }

  private void hear(String type) {
    expectedWebhooks.heard(new WebhookReceiver.Delivery("r", "o-1", type, true, 1_000));
  }
}

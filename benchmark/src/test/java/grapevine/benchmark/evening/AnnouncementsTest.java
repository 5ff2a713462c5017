package grapevine.benchmark.evening;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AnnouncementsTest {
  private final Tally tally = new Tally();
  private final Announcements announcements = new Announcements(tally);

  @Test
  void a_step_is_missing_until_its_own_event_has_come() {
    announcements.sent(Step.ACCEPT, 0);
    announcements.acknowledged(Step.ACCEPT);
    hear("order.claimed");
    assertThat(announcements.missing()).containsExactly(Step.ACCEPT);
    assertThat(tally.webhooksAwaited).isOne();
    hear("order.accepted");
    assertThat(announcements.missing()).isEmpty();
    assertThat(tally.webhooksAwaited).isZero();
  }

  @Test
  void an_event_that_overtakes_the_answer_and_comes_twice_counts_once() {
    announcements.sent(Step.READY, 0);
    hear("order.ready");
    announcements.acknowledged(Step.READY);
    hear("order.ready");
    assertThat(tally.webhooks.count()).isOne();
    assertThat(tally.webhooksDue).isOne();
    assertThat(tally.webhooksAwaited).isZero();
  }

  private void hear(String type) {
    announcements.heard(new Receiver.Delivery("r", "o-1", type, true, 1_000));
  }
}

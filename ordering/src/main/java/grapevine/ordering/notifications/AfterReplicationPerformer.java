package grapevine.ordering.notifications;

import grapevine.ordering.outbox.Action;
import grapevine.ordering.outbox.ActionPerformer;
import grapevine.ordering.outbox.AttemptResult;
import grapevine.ordering.state.CommittedStateSource;
import java.util.concurrent.TimeUnit;

/**
 * Delays a notification until this member has the rows that caused it. A forced update can arrive
 * before gossip brings the order's rows, and the sender would then drop the notification as
 * outdated.
 */
public record AfterReplicationPerformer(ActionPerformer sender) implements ActionPerformer {
  private static final long PAUSE_MILLIS = 1_000;

  /** After a restore, the rows may never come. */
  static final long WAIT_MILLIS_MAX = TimeUnit.MINUTES.toMillis(10);

  @Override
  public AttemptResult perform(Action action, CommittedStateSource states, long nowMillis) {
    // Other mails, such as a link to reset a password, are about no order.
    boolean isWaiting =
        Notification.isIn(action.task())
            && nowMillis - action.wantedAtMillis() < WAIT_MILLIS_MAX
            && !states.newest(
                state -> NotificationReader.of(state).knows(Notification.in(action.task())));
    return isWaiting
        ? AttemptResult.later(nowMillis + PAUSE_MILLIS)
        : sender.perform(action, states, nowMillis);
  }
}

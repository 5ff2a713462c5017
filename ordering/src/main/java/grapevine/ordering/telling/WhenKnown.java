package grapevine.ordering.telling;

import grapevine.ordering.answer.CommittedStates;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.outbox.Attempt;
import grapevine.ordering.outbox.Performer;
import java.util.concurrent.TimeUnit;

/**
 * Holds a message back until this member has the rows that it follows from. A decision can arrive
 * before their gossip, and the sender would take the message for outdated.
 */
public record WhenKnown(Performer sender) implements Performer {
  private static final long PAUSE_MILLIS = 1_000;

  /** After a restore, the rows may never come. */
  private static final long WAIT_MILLIS_MAX = TimeUnit.MINUTES.toMillis(10);

  @Override
  public Attempt perform(Action action, CommittedStates states, long nowMillis) {
    // Other mails, such as a link to reset a password, are about no order.
    boolean isWaiting =
        Telling.isIn(action.task())
            && nowMillis - action.wantedAtMillis() < WAIT_MILLIS_MAX
            && !states.newest(state -> TellingReader.of(state).knows(Telling.in(action.task())));
    return isWaiting
        ? Attempt.later(nowMillis + PAUSE_MILLIS)
        : sender.perform(action, states, nowMillis);
  }
}

package grapevine.ordering.outbox;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import grapevine.ordering.ForcedState;
import grapevine.ordering.ForcedStorageSchema;
import grapevine.ordering.ImmutableFact;
import grapevine.ordering.state.WorkListEntry;
import grapevine.ordering.state.WorkListFact;
import grapevine.protocol.CallId;
import java.util.List;

/**
 * A stored fact: an external call that the cluster must make, such as a webhook or a payment, and
 * its progress. Each external call is made at least once. A member whose lease was taken over may
 * still be making the call, so the call must be idempotent.
 *
 * <p>Two events can cause the same notification, such as two refunds in one millisecond. The second
 * event requests the stored action again, and leaves its lease alone.
 *
 * @param turn how often it was taken. Only the member that took it last can end it
 * @param failures how many attempts have failed in a row
 * @param dueAtMillis if it is wanted, when it may be taken; if it is taken, when another member may
 *     take it over; else when it ended
 * @param takenBy the name of the member that took it last; null before that
 * @param isWantedAgain whether it was wanted anew while it was taken
 * @param note how the last attempt went, in words for people; null if there is nothing to say
 */
@JsonIgnoreProperties(value = "audience", allowGetters = true)
public record Action(
    Task task,
    State state,
    int turn,
    int failures,
    long wantedAtMillis,
    long dueAtMillis,
    String takenBy,
    boolean isWantedAgain,
    String note)
    implements WorkListFact, ImmutableFact {
  public enum State {
    WANTED,
    TAKEN,
    DONE,
    GIVEN_UP
  }

  public static String key(String id) {
    return ForcedStorageSchema.key("action", id);
  }

  /**
   * Part of a decision. So the action is wanted exactly if the decision was made, and a majority of
   * the disks has both. An action that has ended begins anew.
   */
  public static void want(Task task, long atMillis, ForcedState state) {
    Action wanted =
        state
            .find(key(task.id()), Action.class)
            .map(known -> known.wantedAgain(atMillis))
            .orElse(wanted(task, atMillis));
    state.keep(key(task.id()), wanted);
  }

  /** One that nobody has tried yet. */
  public static Action wanted(Task task, long atMillis) {
    return new Action(task, State.WANTED, 0, 0, atMillis, atMillis, null, false, null);
  }

  boolean isDue(long nowMillis) {
    return state == State.WANTED && dueAtMillis <= nowMillis;
  }

  @JsonIgnore
  public boolean isOpen() {
    return state == State.WANTED || state == State.TAKEN;
  }

  /**
   * The row of a webhook or a mail is indexed under its receiver, so that the last ones can be
   * listed.
   */
  @JsonProperty
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public String audience() {
    return task.kind() == Task.Kind.WEBHOOK || task.kind() == Task.Kind.MAIL
        ? task.receiver()
        : null;
  }

  @Override
  public List<WorkListEntry> listings(CallId row) {
    return isOpen() ? List.of(PendingActionSummary.of(this, row).listing()) : List.of();
  }

  /** The running try may have begun before the new reason to act, so another one follows it. */
  private Action wantedAgain(long atMillis) {
    return switch (state) {
      case WANTED -> {
        long dueAt = Math.min(dueAtMillis, atMillis);
        yield new Action(task, state, turn, failures, wantedAtMillis, dueAt, takenBy, false, note);
      }
      case TAKEN ->
          new Action(task, state, turn, failures, wantedAtMillis, dueAtMillis, takenBy, true, note);
      case DONE, GIVEN_UP ->
          new Action(task, State.WANTED, turn, 0, atMillis, atMillis, takenBy, false, note);
    };
  }

  /** The action as it is when this member has won the next turn. */
  public Action taken(String member, long untilMillis) {
    return new Action(
        task, State.TAKEN, turn + 1, failures, wantedAtMillis, untilMillis, member, false, note);
  }

  Action ended(AttemptResult attempt, long atMillis) {
    State next =
        switch (attempt.ending()) {
          case DONE -> State.DONE;
          case LATER, FAILED -> State.WANTED;
          case GIVEN_UP -> State.GIVEN_UP;
        };
    Action ended =
        new Action(
            task,
            next,
            turn,
            attempt.hasFailed() ? failures + 1 : 0,
            wantedAtMillis,
            next == State.WANTED ? attempt.againAtMillis() : atMillis,
            takenBy,
            false,
            attempt.note());
    return isWantedAgain ? ended.wantedAgain(atMillis) : ended;
  }
}

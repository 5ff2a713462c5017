package grapevine.ordering.outbox;

import grapevine.ordering.state.WorkListEntry;
import grapevine.protocol.Update;
import java.util.List;

/** What an {@link Outbox} wants done. Each effect must be answered with one input. */
public sealed interface OutboxEffect {
  /** Read these entries from the state that was listed, and answer before any other input. */
  record Read(List<WorkListEntry> causes, List<ActionEntry> actions) implements OutboxEffect {}

  /** Submit this forced update at this member. Only one is under way at a time. */
  record Propose(Update update) implements OutboxEffect {}

  /** This member has taken the action, by a decision or in its cursor. So perform it. */
  record Perform(Action action) implements OutboxEffect {}
}

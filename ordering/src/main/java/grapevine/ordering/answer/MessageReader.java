package grapevine.ordering.answer;

import grapevine.common.Hash128;
import grapevine.ordering.Message;
import grapevine.ordering.MessagePage;
import grapevine.ordering.Operation;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.FiledUnder;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationKind;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.TalkFiling;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Reads messages from one committed state. */
final class MessageReader {
  private final CommittedState committed;

  MessageReader(CommittedState committed) {
    this.committed = committed;
  }

  /** A message, with data that clients do not see. */
  record Found(OperationRow row, Operation.PostMessage facts) {
    Message message() {
      return Message.of(Hash128.of(row.callId()), facts);
    }
  }

  Optional<Found> find(String id) throws CommittedState.Outdated {
    Optional<Hash128> callId = Message.parseId(id);
    return callId.isEmpty()
        ? Optional.empty()
        : committed.operation(callId.get().toCallId()).flatMap(MessageReader::read);
  }

  /** The newest messages before the cursor, the oldest of them first. */
  MessagePage thread(String thread, ListCursor before, int limit) throws CommittedState.Outdated {
    List<OperationRow> rows =
        committed.newest(
            FiledUnder.SUBJECT,
            TalkFiling.thread(thread),
            OperationKind.MESSAGE,
            before,
            limit + 1);
    List<Message> messages = new ArrayList<>();
    for (OperationRow row : rows.subList(0, Math.min(limit, rows.size()))) {
      read(row)
          // Two threads can have the same fingerprint.
          .filter(found -> found.facts.thread().equals(thread))
          .ifPresent(found -> messages.add(found.message()));
    }
    Collections.reverse(messages);
    return new MessagePage(
        messages, rows.size() > limit ? TalkCursor.THREAD.after(rows.get(limit - 1)) : null);
  }

  static Optional<Found> read(OperationRow row) {
    return row.as(Operation.PostMessage.class).map(facts -> new Found(row, facts));
  }
}

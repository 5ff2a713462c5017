package grapevine.ordering.messages;

import grapevine.common.Hash128;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CursorCodec;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.RowIndex;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Reads messages from one committed state. */
record MessageReader(CommittedState committed) {
  /** A message, with data that clients do not see. */
  public record Found(OperationRow row, PostMessage facts) {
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
            RowIndex.SUBJECT, MessageKeys.thread(thread), PostMessage.KIND, before, limit + 1);
    List<Message> messages = new ArrayList<>();
    for (OperationRow row : rows.subList(0, Math.min(limit, rows.size()))) {
      read(row)
          // Two threads can have the same fingerprint.
          .filter(found -> found.facts.thread().equals(thread))
          .ifPresent(found -> messages.add(found.message()));
    }
    Collections.reverse(messages);
    return new MessagePage(
        messages,
        rows.size() > limit
            ? CursorCodec.encode(CursorCodec.Tag.THREAD, rows.get(limit - 1))
            : null);
  }

  static Optional<Found> read(OperationRow row) {
    return row.as(PostMessage.class).map(facts -> new Found(row, facts));
  }
}

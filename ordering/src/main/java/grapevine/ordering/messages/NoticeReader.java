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

/** Reads the notice board from one committed state. */
record NoticeReader(CommittedState committed) {
  private static final String PREFIX = Notice.idOf(new Hash128(0, 0)).substring(0, 2);

  Optional<Notice> find(String id) throws CommittedState.Outdated {
    Optional<Hash128> callId =
        id.startsWith(PREFIX)
            ? Hash128.parseBase32(id.substring(PREFIX.length()))
            : Optional.empty();
    return callId.isEmpty()
        ? Optional.empty()
        : committed.operation(callId.get().toCallId()).flatMap(NoticeReader::read);
  }

  /** The newest notices before the cursor, the oldest of them first. */
  NoticePage list(ListCursor before, int limit) throws CommittedState.Outdated {
    List<OperationRow> rows =
        committed.newest(RowIndex.SUBJECT, MessageKeys.BOARD, PostNotice.KIND, before, limit + 1);
    List<Notice> notices = new ArrayList<>();
    for (OperationRow row : rows.subList(0, Math.min(limit, rows.size()))) {
      read(row).ifPresent(notices::add);
    }
    Collections.reverse(notices);
    return new NoticePage(
        notices,
        rows.size() > limit
            ? CursorCodec.encode(CursorCodec.Tag.NOTICES, rows.get(limit - 1))
            : null);
  }

  private static Optional<Notice> read(OperationRow row) {
    return row.as(PostNotice.class).map(facts -> Notice.of(Hash128.of(row.callId()), facts));
  }
}

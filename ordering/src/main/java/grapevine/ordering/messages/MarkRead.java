package grapevine.ordering.messages;

import grapevine.ordering.Bounds;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.IndexedFields;
import grapevine.ordering.Operation;
import grapevine.ordering.OperationKind;
import grapevine.ordering.OperationType;
import java.util.List;

/**
 * Marks messages in an inbox as read. The messages are listed explicitly, because a message that
 * arrives later can sort before one that was already read.
 */
public record MarkRead(String inbox, List<String> ids, long atMillis) implements Operation {
  public static final OperationKind KIND = new OperationKind(12, "messages_read");
  static final OperationType TYPE =
      new OperationType("mark-read", MarkRead.class)
          .keyedBy(KIND, IndexedFields::inbox, IndexKeys::ofReads, inbox -> null);

  public MarkRead {
    Bounds.required("inbox", inbox, Bounds.THREAD_CHARS);
    ids = Bounds.texts("ids", ids, Bounds.MESSAGES, Bounds.ID_CHARS);
  }
}

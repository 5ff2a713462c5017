package grapevine.ordering.messages;

import grapevine.ordering.OperationType;
import java.util.List;

/** The operations of this feature. */
public final class MessageOperations {
  public static final List<OperationType> TYPES =
      List.of(PostNotice.TYPE, PostMessage.TYPE, MarkRead.TYPE);

  private MessageOperations() {}
}

package grapevine.ordering.messages;

import java.util.List;

/**
 * A part of a thread or an inbox, the oldest message first. So an answer never comes before its
 * question. The first page ends with the newest message; {@code nextCursor} leads to older ones and
 * is null when there are none.
 */
public record MessagePage(List<Message> items, String nextCursor) {
  public MessagePage {
    items = List.copyOf(items);
  }
}

package grapevine.ordering.messages;

import java.util.List;

/**
 * A part of the notice board, the oldest notice first. So an answer never comes before the notice
 * that it answers. The first page ends with the newest line; {@code nextCursor} leads to older ones
 * and is null when there are none.
 */
public record NoticePage(List<Notice> items, String nextCursor) {
  public NoticePage {
    items = List.copyOf(items);
  }
}

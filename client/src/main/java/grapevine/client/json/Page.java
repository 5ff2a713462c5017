package grapevine.client.json;

import java.util.List;

/**
 * A part of a list. A GET says by {@code nextCursor} that the list goes on, and a stream by {@code
 * more}.
 */
public record Page<T>(List<T> items, String nextCursor, boolean more) {
  public static <T> Page<T> of(List<T> items, boolean isCut) {
    return new Page<>(items, "", isCut);
  }

  public boolean isCut() {
    return more || !nextCursor.isEmpty();
  }
}

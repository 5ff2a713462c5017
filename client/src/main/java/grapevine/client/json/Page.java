package grapevine.client.json;

import java.util.List;

/**
 * One page of a list. If the list has more items, a GET response sets {@code nextCursor} and an
 * event stream sets {@code more}.
 */
public record Page<T>(List<T> items, String nextCursor, boolean more) {
  public static <T> Page<T> of(List<T> items, boolean isCut) {
    return new Page<>(items, "", isCut);
  }

  public boolean isCut() {
    return more || !nextCursor.isEmpty();
  }
}

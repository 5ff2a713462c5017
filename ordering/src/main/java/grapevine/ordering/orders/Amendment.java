package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What an {@link AmendOrder} has changed, as API v1 shows it. The new values are in the order.
 *
 * @param lines the places of the added lines in the order
 * @param crossed true if somebody has ended the order, or left with it, without knowing of this;
 *     else null
 */
@NullMarked
public record Amendment(
    String id,
    String at,
    List<Integer> lines,
    List<Change> changes,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean crossed) {
  public enum Change {
    ADDRESS,
    TIME,
    PAYMENT_METHOD,
    SERVICE,
    FEE
  }

  public Amendment {
    lines = List.copyOf(lines);
    changes = List.copyOf(changes);
  }

  Amendment asCrossed() {
    return new Amendment(id, at, lines, changes, true);
  }
}

package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Bounds;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a screen showed of an order when somebody gave a command. A field that is null is not known.
 *
 * @param amendments how many the order had
 */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Shown(
    @Nullable Long totalPence,
    @Nullable Long toCollectPence,
    @Nullable Long refundablePence,
    @Nullable Integer amendments) {
  static final Shown UNKNOWN = new Shown(null, null, null, null);

  public Shown {
    Bounds.number("totalPence", Objects.requireNonNullElse(totalPence, 0L), 0, Bounds.SCALED_PENCE);
    Bounds.number(
        "toCollectPence", Objects.requireNonNullElse(toCollectPence, 0L), 0, Bounds.SCALED_PENCE);
    Bounds.number(
        "refundablePence", Objects.requireNonNullElse(refundablePence, 0L), 0, Bounds.SCALED_PENCE);
    Bounds.number("amendments", Objects.requireNonNullElse(amendments, 0), 0, Integer.MAX_VALUE);
  }

  boolean matches(Order order) {
    return (totalPence == null || totalPence == order.totalPence())
        && (toCollectPence == null || toCollectPence == order.toCollectPence())
        && (refundablePence == null || refundablePence == order.balance().refundablePence())
        && hasAllAmendmentsOf(order);
  }

  /**
   * The order's amendments that the screen has shown for certain. A smaller count names none,
   * because a concurrent amendment can be listed before those that the screen had.
   */
  List<String> amendmentIdsOf(Order order) {
    return hasAllAmendmentsOf(order) ? order.amendmentIds() : List.of();
  }

  private boolean hasAllAmendmentsOf(Order order) {
    return amendments == null || amendments == order.amendments().size();
  }
}

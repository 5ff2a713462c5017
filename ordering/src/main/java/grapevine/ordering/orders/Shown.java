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
  /** The refusal of a request that {@link #mayMeanAnotherDish}. Programs know it by its pointer. */
  public static final CommandRefusal LINES_MOVED =
      CommandRefusal.of(
              CommandRefusal.Code.ORDER_CHANGED,
              "Dishes were added on two devices at once, so the lines have moved, and nothing was done. Read the order again, and send the number of its amendments in shown.amendments.")
          .at("/shown/amendments");

  static final Shown UNKNOWN = new Shown(null, null, null, null);

  public Shown {
    Bounds.number("totalPence", Objects.requireNonNullElse(totalPence, 0L), 0, Bounds.SCALED_PENCE);
    Bounds.number(
        "toCollectPence", Objects.requireNonNullElse(toCollectPence, 0L), 0, Bounds.SCALED_PENCE);
    Bounds.number(
        "refundablePence", Objects.requireNonNullElse(refundablePence, 0L), 0, Bounds.SCALED_PENCE);
    Bounds.number("amendments", Objects.requireNonNullElse(amendments, 0), 0, Integer.MAX_VALUE);
  }

  /**
   * Whether a line that a request names by its place can be another dish than its author saw there.
   * It cannot if the author says that they saw all the order's amendments.
   *
   * @param firstAmbiguousLine the first place that concurrent amendments have filled; null if none
   */
  public static boolean mayMeanAnotherDish(
      @Nullable Shown shown, int line, Order order, @Nullable Integer firstAmbiguousLine) {
    boolean sawAll = shown != null && shown.amendments != null && shown.hasAllAmendmentsOf(order);
    return !sawAll && firstAmbiguousLine != null && line >= firstAmbiguousLine;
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

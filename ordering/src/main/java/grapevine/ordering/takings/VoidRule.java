package grapevine.ordering.takings;

import grapevine.ordering.orders.VoidTap;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Rule T9: says when a tablet's void or cancellation of a paid sale has to wait for a manager. The
 * tap's age is not among the arguments, because the tablet can claim any age.
 */
@NullMarked
public final class VoidRule {
  private VoidRule() {}

  /**
   * The kind of discrepancy that a manager has to settle. Empty if the tap takes effect at once.
   *
   * @param soldBy null if the order does not say who has sold it
   * @param isDayClosed whether the sale's day is cashed up when the tap arrives
   * @param hasPinEnded whether the author's PIN has ended. Anybody can then sign in with that name,
   *     so the tap is not known to be the seller's
   */
  public static Optional<TillLog.Kind> whyItWaits(
      VoidTap tap, @Nullable String soldBy, boolean isDayClosed, boolean hasPinEnded) {
    if (tap.allowedBy() != null) {
      return Optional.empty();
    }
    if (isDayClosed) {
      return Optional.of(TillLog.Kind.VOID_OF_CLOSED_DAY);
    }
    return tap.by().equals(soldBy) && !hasPinEnded
        ? Optional.empty()
        : Optional.of(TillLog.Kind.VOID_OF_OTHERS_SALE);
  }
}

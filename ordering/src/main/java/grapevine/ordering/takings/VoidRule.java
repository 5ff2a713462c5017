package grapevine.ordering.takings;

import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.VoidTap;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Rule T9: says when a cook's or a tablet's void, cancellation or removal of dishes has to wait for
 * a manager. A tablet can claim any age for a tap, so no such claim is enough by itself.
 */
@NullMarked
public final class VoidRule {
  /** The page offers "Undo" for 15 seconds. The rest is for a slow connection. */
  private static final long UNDO_MILLIS = TimeUnit.SECONDS.toMillis(30);

  private VoidRule() {}

  /**
   * The kind of discrepancy that a manager has to settle. Empty if the tap takes effect at once.
   *
   * @param soldBy null if the order does not say who has sold it
   * @param isDayClosed whether the sale's day is cashed up when the tap arrives
   * @param isAuthorKnown false if only a tablet says who the author is
   */
  public static Optional<TillLog.Kind> whyItWaits(
      VoidTap tap, @Nullable String soldBy, boolean isDayClosed, boolean isAuthorKnown) {
    if (tap.allowedBy() != null) {
      return Optional.empty();
    }
    if (isDayClosed) {
      return Optional.of(TillLog.Kind.VOID_OF_CLOSED_DAY);
    }
    return tap.by().equals(soldBy) && isAuthorKnown
        ? Optional.empty()
        : Optional.of(TillLog.Kind.VOID_OF_OTHERS_SALE);
  }

  /**
   * Whether the tap follows its sale so closely that it needs no PIN. The tap's own time counts
   * only if the sale arrived with this tap already waiting behind it, on the same tablet.
   *
   * @param tablet the name of the one that sends the tap; null if a manager sends its log
   */
  public static boolean isUndo(
      Order sale, @Nullable String tablet, long tappedAtMillis, long arrivedAtMillis) {
    boolean wasWaitingBehindSale =
        sale.takenOffline() != null
            && sale.takenOffline().finished()
            && Objects.equals(sale.takenOffline().tablet(), tablet)
            && sale.events().stream().allMatch(event -> event.at().equals(sale.placedAt()));
    long atMillis = wasWaitingBehindSale ? tappedAtMillis : arrivedAtMillis;
    return atMillis - sale.placedAtMillis() <= UNDO_MILLIS;
  }
}

package grapevine.ordering.migration;

import static grapevine.common.migration.ReleasedLevel.LEVEL_6;
import static grapevine.common.migration.ReleasedLevel.LEVEL_7;
import static grapevine.common.migration.ReleasedLevel.LEVEL_8;
import static grapevine.common.migration.ReleasedLevel.LEVEL_9;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.ForcedState;
import grapevine.ordering.payments.Refund;
import org.jspecify.annotations.NullMarked;

/**
 * How earlier releases decided forced updates about orders and payments. A replay decides such an
 * update again at its own level, and must get the same result, so no answer may ever change.
 */
@NullMarked
public final class OldMoneyDecisions {
  private OldMoneyDecisions() {}

  /** If not, only the counters of stock, vouchers and time slots are stored. */
  public static boolean storesReservations(ForcedState state) {
    return LEVEL_6.isReachedAt(state.level());
  }

  /** Whether an order can have its reservation before the update that places it is decided. */
  public static boolean countsOrdersLate(ForcedState state) {
    return LEVEL_8.isReachedAt(state.level());
  }

  public static boolean keepsMoneyJournal(ForcedState state) {
    return LEVEL_7.isReachedAt(state.level());
  }

  /** If not, the journal has the changes of one update in the sequence of their refunds. */
  public static boolean journalsReducedRefundsFirst(ForcedState state) {
    return LEVEL_8.isReachedAt(state.level());
  }

  /** If not, the rules infer what each report of the provider means for the sale. */
  public static boolean leavesSurprisesToPeople(int level) {
    return level >= FeatureLevel.SURPRISES;
  }

  /** If not, a failed refund stays owed in full, whatever is refunded afterwards. */
  public static boolean limitsDebts(ForcedState state) {
    return LEVEL_9.isReachedAt(state.level());
  }

  /**
   * Whether it goes unnoticed that the provider has made a refund after all.
   *
   * @param recorded the refund's state in the payment record
   */
  public static boolean overlooksLateRefund(ForcedState state, Refund.State recorded) {
    return switch (recorded) {
      case STOPPED -> !LEVEL_8.isReachedAt(state.level());
      case BY_HAND -> !LEVEL_9.isReachedAt(state.level());
      default -> false;
    };
  }
}

package grapevine.ordering;

import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import grapevine.ordering.orders.QuarterHour;
import java.util.List;

/** How a forced operation was decided. It is kept, so that retries get the same result. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "result")
public sealed interface ForcedResult {
  ForcedResult DONE = new Done();
  ForcedResult SUPERSEDED = new Superseded();

  record Done() implements ForcedResult {}

  /** Somebody else has the name. */
  record NameTaken() implements ForcedResult {}

  record ClaimLost(String by) implements ForcedResult {}

  /** Fewer portions of this dish are left than were ordered. The order was not placed. */
  record SoldOut(String itemId, int left) implements ForcedResult {}

  /** The restaurant takes no more orders for this {@link QuarterHour}. The order was not placed. */
  @JsonTypeName("quarter-full")
  record SlotFull(long quarter) implements ForcedResult {}

  record VoucherUsedUp(String code) implements ForcedResult {}

  /** The voucher now gives another discount than the order has. */
  record VoucherChanged(String code, long discountPence) implements ForcedResult {}

  /** Another voucher has this code. */
  record VoucherTaken(String code) implements ForcedResult {}

  /** The operation is unknown or invalid. It has no effect at any replica manager. */
  record NotUnderstood() implements ForcedResult {}

  /** The account does not exist, or was deleted. */
  record AccountGone() implements ForcedResult {}

  /** The link is unknown, used or expired, or not for this. */
  record LinkGone() implements ForcedResult {}

  /** The restaurant has as many people as it may have, or the account as many jobs. */
  record StaffFull() implements ForcedResult {}

  /** The password that the caller knew is no longer the account's. */
  record PasswordChanged() implements ForcedResult {}

  /** What the update was about has changed meanwhile. It has no effect. */
  @JsonTypeName("overtaken")
  record Superseded() implements ForcedResult {}

  /**
   * @param places of the steps of a batch that had no effect, from 0
   */
  @JsonTypeName("steps-lost")
  record StepsRejected(List<Integer> places) implements ForcedResult {
    public StepsRejected {
      places = List.copyOf(places);
    }
  }

  /** Less can be refunded than was asked for. */
  record RefundTooLarge(long leftPence) implements ForcedResult {}
}

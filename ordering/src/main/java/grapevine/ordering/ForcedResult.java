package grapevine.ordering;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import grapevine.common.region.Region;
import grapevine.ordering.orders.QuarterHour;
import java.util.List;

/** The result of a forced operation, which is stored so that retries get the same result. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "result")
public sealed interface ForcedResult {
  ForcedResult DONE = new Done();
  ForcedResult SUPERSEDED = new Superseded();

  record Done() implements ForcedResult {}

  /** The requested name is already taken. */
  record NameTaken() implements ForcedResult {}

  record ClaimLost(String by) implements ForcedResult {}

  /** Fewer portions of this dish are left than were ordered. The order was not placed. */
  record SoldOut(String itemId, int left) implements ForcedResult {}

  /** The restaurant takes no more orders for this {@link QuarterHour}. The order was not placed. */
  @JsonTypeName("quarter-full")
  record SlotFull(long quarter) implements ForcedResult {}

  record VoucherUsedUp(String code) implements ForcedResult {}

  /** The voucher's discount has changed since the order was priced. */
  record VoucherChanged(String code, long discountPence) implements ForcedResult {}

  /** A voucher with this code already exists. */
  record VoucherTaken(String code) implements ForcedResult {}

  /** The operation is unknown or invalid. It has no effect at any replica manager. */
  record NotUnderstood() implements ForcedResult {}

  /** The account does not exist, or was deleted. */
  record AccountGone() implements ForcedResult {}

  /** The one-time link is unknown, used, withdrawn, expired or meant for a different purpose. */
  record LinkGone() implements ForcedResult {}

  /** The restaurant has reached its staff limit, or the account its limit of staff roles. */
  record StaffFull() implements ForcedResult {}

  /** The restaurant has blocked as many customers as it can. */
  record BlocksFull() implements ForcedResult {}

  /** The account's password has changed since the caller verified it. */
  record PasswordChanged() implements ForcedResult {}

  /** The data that the update was based on has changed, so the update has no effect. */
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

  /** The cluster has another region, which cannot be changed. */
  record RegionFixed(Region region) implements ForcedResult {}

  /** The requested refund exceeds the amount that can still be refunded. */
  record RefundTooLarge(long leftPence) implements ForcedResult {}

  /** Another update has changed the order's account since this one was checked against it. */
  record AccountChanged() implements ForcedResult {}

  /** The caller's session or role has ended since the front end checked it. */
  record AccessEnded() implements ForcedResult {}

  /** The PIN is wrong, or locked. */
  record PinRefused(int guessesLeft) implements ForcedResult {}
}

package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Bounds;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Who has voided or cancelled a paid sale or removed dishes from it, and who has allowed that.
 *
 * @param by an account; or the tablet, if nobody had signed in
 * @param tablet its name; null for other devices
 * @param allowedBy the manager who has entered a PIN, or has decided later; else null
 * @param discrepancyId the discrepancy that asks a manager to decide; null if the tap took effect
 *     at once
 */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
public record VoidTap(
    String by,
    @Nullable String tablet,
    @Nullable String allowedBy,
    @Nullable String discrepancyId) {
  public VoidTap {
    Bounds.required("by", by, Bounds.ID_CHARS);
  }

  /** The tap of a void, a cancellation or a removal; null if the event has none. */
  public static @Nullable VoidTap of(OrderEvent event) {
    if (event instanceof OrderCommand command && command.closing() != null) {
      return command.closing().voidTap();
    }
    if (event instanceof RemoveOrderItems removal) {
      return removal.voidTap();
    }
    return event instanceof CorrectPayments correction ? correction.voidTap() : null;
  }

  /** Whether the event only stops the cooking, and leaves the money to a manager (T9). */
  static boolean waitsForManager(OrderEvent event) {
    VoidTap tap = of(event);
    return tap != null && tap.discrepancyId != null && tap.allowedBy == null;
  }
}

package grapevine.ordering.orders;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The hand-overs of one order, and which of them counts. Concurrent taps can record several,
 * although the food is handed over once. {@link OrderAccount} adds them while it posts the order's
 * events, and they do not change afterwards.
 */
@NullMarked
public final class HandOvers {
  /**
   * What a further hand-over means for the account.
   *
   * @param counts whether it is now the one that counts
   * @param reversed the earlier hand-over if the new one replaces it, or else the new one. Null if
   *     no payment is reversed
   * @param tipChangePence how much the tip at the door has risen. Can be negative
   */
  record Effect(boolean counts, @Nullable HandOver reversed, long tipChangePence) {}

  /** The first hand-over with each fingerprint. */
  private final Map<String, HandOver> firsts = new HashMap<>();

  private @Nullable HandOver standing;
  private long atMillis;
  private @Nullable HandOver overruled;
  private boolean hasRuling;
  private boolean isFinal;

  /** The taps of all hand-overs. Empty if there is none, or if an older one names no tap. */
  static List<Long> tapIdsIn(List<OrderEvent> events) {
    List<Long> ids = new ArrayList<>();
    for (OrderEvent event : events) {
      if (event instanceof OrderCommand command && command.target() == OrderStatus.COMPLETED) {
        Long id = command.handOver() == null ? null : command.handOver().tapId();
        if (id == null) {
          return List.of();
        }
        ids.add(id);
      }
    }
    return ids;
  }

  /** The hand-over that counts; null if there is none. */
  public @Nullable HandOver standing() {
    return standing;
  }

  /** When the hand-over that counts was tapped; 0 if there is none. */
  public long atMillis() {
    return atMillis;
  }

  /** Whether a manager has corrected the payments since the hand-over. */
  public boolean isFinal() {
    return isFinal;
  }

  /** What a concurrent hand-over has reversed, until a manager has said what is right. */
  public long overruledPence() {
    return overruled == null || isFinal || hasRuling
        ? 0
        : PaymentPart.sum(overruled.payments().stream().filter(it -> it.method() != null).toList());
  }

  /**
   * Of several hand-overs all but one are reversed, unless the customer has paid twice.
   *
   * @return null if an earlier one has recorded the same money, which counts once
   */
  @Nullable Effect add(HandOver next, long tappedAtMillis) {
    HandOver same = firsts.putIfAbsent(next.fingerprint(), next);
    if (same != null) {
      // The owner has to hear if another tap has recorded it.
      boolean isOtherTap =
          same.tapId() != null && next.tapId() != null && !same.tapId().equals(next.tapId());
      overruled = overruled == null && isOtherTap ? next : overruled;
      return null;
    }
    boolean wins = standing == null || (!isFinal && outranks(next, standing));
    HandOver lost = wins ? standing : next;
    HandOver reversed = next.ruling() == HandOver.Ruling.BOTH ? null : lost;
    hasRuling |= next.ruling() != null;
    overruled = reversed == null ? overruled : reversed;
    if (!wins) {
      return new Effect(false, reversed, 0);
    }
    long tipChangePence = next.tipPence() - (standing == null ? 0 : standing.tipPence());
    standing = next;
    atMillis = tappedAtMillis;
    return new Effect(true, reversed, tipChangePence);
  }

  /** A manager has said what was paid, so no later hand-over replaces the one that counts. */
  void makeFinal() {
    isFinal |= standing != null;
  }

  private boolean outranks(HandOver next, HandOver other) {
    return next.ruling() == null
        ? !hasRuling && HandOver.RANK.compare(next, other) > 0
        : next.ruling() == HandOver.Ruling.SECOND;
  }
}

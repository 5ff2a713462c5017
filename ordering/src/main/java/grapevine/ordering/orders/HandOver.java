package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Bounds;
import grapevine.ordering.books.CashRounding;
import grapevine.ordering.payments.PaymentMethod;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The money that changed hands with the food.
 *
 * @param stated false if nobody has said how the customer paid, so that it is what was shown
 * @param tipPence the part of the payments that is a tip
 * @param roundingPence what the payments exceed their price by, because cash is rounded
 * @param by which of the staff has recorded it; else null. Older hand-overs can lack it
 * @param ruling null unless a manager has said that this second hand-over counts (T6)
 * @param tablet the name of the tablet on which it was recorded; else null
 * @param tapId the same for every retry of one tap; null in older hand-overs
 */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
public record HandOver(
    List<PaymentPart> payments,
    boolean stated,
    long tipPence,
    long roundingPence,
    @Nullable String by,
    @Nullable Ruling ruling,
    @Nullable String tablet,
    @Nullable Long tapId) {
  /** Which of two hand-overs has happened. */
  public enum Ruling {
    FIRST,
    SECOND,
    BOTH
  }

  /** Of concurrent hand-overs, the last in this sequence counts. */
  static final Comparator<HandOver> RANK =
      Comparator.comparingLong((HandOver it) -> PaymentPart.sum(it.payments))
          .thenComparing(HandOver::stated)
          .thenComparing(HandOver::fingerprint);

  public HandOver {
    payments = Bounds.list("payments", payments, Bounds.LINES);
  }

  public HandOver(List<PaymentPart> payments, boolean stated, long tipPence, long roundingPence) {
    this(payments, stated, tipPence, roundingPence, null, null, null, null);
  }

  /**
   * @param duePence what was due before the tip
   * @param method the order's. If nothing is paid, cash has rounded what was due to nothing
   */
  public static HandOver of(
      List<PaymentPart> payments,
      boolean stated,
      long tipPence,
      long duePence,
      @Nullable PaymentMethod method,
      CashRounding cash) {
    boolean hasCash =
        payments.isEmpty()
            ? method == PaymentMethod.CASH
            : PaymentPart.sum(payments, PaymentMethod.CASH) > 0;
    long roundingPence = hasCash ? cash.between(PaymentPart.sum(payments), duePence + tipPence) : 0;
    return new HandOver(payments, stated, tipPence, roundingPence);
  }

  public HandOver madeBy(String author, @Nullable String onTablet) {
    return new HandOver(payments, stated, tipPence, roundingPence, author, ruling, onTablet, tapId);
  }

  public HandOver withTapId(long id) {
    return new HandOver(payments, stated, tipPence, roundingPence, by, ruling, tablet, id);
  }

  public HandOver ruled(Ruling happened) {
    return new HandOver(payments, stated, tipPence, roundingPence, by, happened, tablet, tapId);
  }

  /** Equal for two tablets that have recorded the same money, until a manager lets one count. */
  String fingerprint() {
    long hash = tipPence;
    for (PaymentPart part : payments) {
      hash = (31 * hash + part.pence()) * 31 + part.way().name().hashCode();
    }
    long tap = Objects.requireNonNullElse(tapId, 0L);
    return Long.toHexString(ruling == null ? hash : 31 * hash + ruling.name().hashCode() + tap);
  }
}

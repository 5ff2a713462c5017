package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Bounds;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.payments.RefundedLine;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The body of a request that takes money back: a refund, a correction of the payments, or a void.
 * Fields that are null are not written, so a retry across an upgrade has the same hash.
 */
@NullMarked
public sealed interface Correction {
  /** Null if the client has not said what it showed. */
  @Nullable Shown shown();

  /** Whether it refunds dishes or the delivery fee, whose prices come from the account. */
  default boolean namesLines() {
    return this instanceof Refunding refund && refund.parts() != null;
  }

  /**
   * @param pence null for all that is left, or for the price of the lines
   * @param lines null for a refund by amount
   * @param deliveryFee true to refund what is left of it; else null
   * @param method null for the way that the money came
   */
  record Refunding(
      @Nullable Long pence,
      String reason,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<RefundedLine> lines,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean deliveryFee,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable PaymentMethod method,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Shown shown)
      implements Correction {
    public Refunding {
      deliveryFee = Boolean.TRUE.equals(deliveryFee) ? true : null;
      if (lines != null) {
        lines = Bounds.list("lines", lines, Bounds.LINES);
        lines.forEach(asked -> Bounds.number("line", asked.line(), 0, Bounds.LINES - 1L));
      }
      if (pence != null) {
        Bounds.number("pence", pence, 1, Bounds.SCALED_PENCE);
      }
      Bounds.required("reason", reason, Bounds.NOTE_CHARS);
    }

    /** What the refund is for; null for a refund by amount. */
    public @Nullable List<RefundedLine> parts() {
      return deliveryFee == null
          ? lines
          : Stream.concat(
                  Stream.ofNullable(lines).flatMap(List::stream),
                  Stream.of(RefundedLine.DELIVERY_FEE))
              .toList();
    }
  }

  /**
   * @param payments all that were made at the door or the counter
   * @param tipPence the part of them that is a tip; null to leave the tip as it is
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record OfPayments(List<PaymentPart> payments, @Nullable Long tipPence, @Nullable Shown shown)
      implements Correction {
    public OfPayments {
      Bounds.present("payments", payments);
      payments = PaymentPart.recorded(payments);
      if (tipPence != null) {
        Bounds.number("tipPence", tipPence, 0, Bounds.SCALED_PENCE);
        if (tipPence > PaymentPart.sum(payments)) {
          throw new IllegalArgumentException("tipPence must be a part of the payments");
        }
      }
    }

    /** Leaves the tip as it is. */
    public OfPayments(List<PaymentPart> payments, @Nullable Shown shown) {
      this(payments, null, shown);
    }
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Voiding(String reason, @Nullable Shown shown) implements Correction {
    public Voiding {
      Bounds.required("reason", reason, Bounds.NOTE_CHARS);
    }
  }
}

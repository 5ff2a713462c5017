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

  /** Whether it refunds dishes, the delivery fee or the tip, and not just an amount. */
  default boolean namesLines() {
    return this instanceof Refunding refund && refund.parts() != null;
  }

  /**
   * @param pence null for all that is left, or for the price of the lines
   * @param lines null for a refund by amount
   * @param deliveryFee true to refund what is left of it; else null
   * @param tipPence how much of the tip to refund; null for none
   * @param method null for the way that the money came
   */
  record Refunding(
      @Nullable Long pence,
      String reason,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<RefundedLine> lines,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean deliveryFee,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long tipPence,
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
      if (tipPence != null) {
        Bounds.number("tipPence", tipPence, 1, Bounds.SCALED_PENCE);
      }
      Bounds.required("reason", reason, Bounds.NOTE_CHARS);
    }

    /** Names no tip. */
    public Refunding(
        @Nullable Long pence,
        String reason,
        @Nullable List<RefundedLine> lines,
        @Nullable Boolean deliveryFee,
        @Nullable PaymentMethod method,
        @Nullable Shown shown) {
      this(pence, reason, lines, deliveryFee, null, method, shown);
    }

    long namedTipPence() {
      return tipPence == null ? 0 : tipPence;
    }

    /** What the refund is for besides a tip; null for a refund by amount. */
    public @Nullable List<RefundedLine> parts() {
      if (deliveryFee == null) {
        return lines == null && tipPence != null ? List.of() : lines;
      }
      return Stream.concat(
              Stream.ofNullable(lines).flatMap(List::stream), Stream.of(RefundedLine.DELIVERY_FEE))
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

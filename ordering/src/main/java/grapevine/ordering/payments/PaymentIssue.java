package grapevine.ordering.payments;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.migration.OldPayments;
import grapevine.ordering.migration.ReleasedPaymentRules;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A problem with an order's payment that people should know about. A payment issue contains no
 * customer data.
 *
 * @param about the id of the refund or payment, or the state of the dispute; else null
 * @param words what the provider has said; null if nothing
 * @param totals null, except in older issues
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PaymentIssue(Kind kind, String about, long pence, String words, Totals totals) {
  /** What the card was charged, and what has gone back in each way. */
  public record Totals(long takenPence, long toCardPence, long repaidPence) {}

  /** The part of the system that detects a payment issue. */
  enum Source {
    BOOK,
    PERFORMER,
    COMPARISON,
    /** The comparison finds it, and mends it by asking. So it needs no person. */
    MENDED
  }

  public enum Kind {
    /** A refund has failed. */
    OWED(Source.BOOK),
    /** The provider has reported something whose meaning a manager has to settle. */
    SURPRISE(Source.BOOK),
    /** A refund waits for money in the restaurant's account at the provider. */
    REFUND_PENDING(Source.BOOK),

    /** The food was cooked, but the money online was released or refunded. */
    NOT_PAID(Source.BOOK),
    /** The provider has taken money that the payment record has released. */
    KEPT(Source.BOOK),
    DISPUTE(Source.BOOK),
    /** The calls for this order keep failing. */
    FAILING(Source.PERFORMER),
    /**
     * The provider holds or has taken money, and the payment record has no payment for that order.
     */
    PAYMENT_UNKNOWN(Source.COMPARISON),
    /** The same, but the payment record has another one. */
    SECOND_PAYMENT(Source.COMPARISON),
    /** The payment record has a payment that the provider does not know. */
    PAYMENT_MISSING(Source.COMPARISON),

    PAYMENT_DIFFERED(Source.MENDED),
    REFUND_DIFFERED(Source.MENDED),
    DISPUTE_DIFFERED(Source.MENDED),
    // Older records have these four in place of a surprise.
    REFUND_STOPPED(Source.BOOK),
    REFUND_COVERED(Source.BOOK),
    OVER_REFUNDED(Source.BOOK),
    REFUNDED_TWICE(Source.COMPARISON);

    final Source source;

    Kind(Source source) {
      this.source = source;
    }

    /** Whether the issue ends only when its money is dealt with, so nobody can tick it off. */
    public boolean needsAction() {
      return this == OWED || this == SURPRISE;
    }
  }

  public PaymentIssue(Kind kind, String about, long pence, String words) {
    this(kind, about, pence, words, null);
  }

  static PaymentIssue failing(String words) {
    return new PaymentIssue(Kind.FAILING, null, 0, words);
  }

  /** Unique in its order. If the sum changes, it is a new case. */
  @JsonIgnore
  public String id() {
    return kind + "/" + Objects.toString(about, "") + "/" + pence;
  }

  /** The kind of the issue with this {@link #id}. Empty if no issue can have it. */
  public static Optional<Kind> kindOf(String id) {
    return Stream.of(Kind.values()).filter(kind -> id.startsWith(kind + "/")).findFirst();
  }

  /** The cases that follow from a payment record alone. */
  static List<PaymentIssue> of(Payment paymentRecord) {
    ProviderStatus said = paymentRecord.statement();
    Map<String, Long> disputes = said == null ? Map.of() : disputedPenceByStatus(said);
    String disputed = disputes.keySet().stream().findFirst().orElse(null);
    List<PaymentIssue> cases = new ArrayList<>();
    for (Refund refund : paymentRecord.refunds()) {
      if (refund.state() == Refund.State.FAILED) {
        cases.add(new PaymentIssue(Kind.OWED, refund.id(), refund.pence(), disputed));
      } else if (paymentRecord.hasOlderRules()) {
        OldPayments.issueOf(refund).ifPresent(cases::add);
      }
    }
    if (paymentRecord.hasOlderRules()) {
      cases.addAll(OldPayments.overlapsOf(paymentRecord));
    } else if (paymentRecord.isUnsettled()) {
      cases.add(new PaymentIssue(Kind.SURPRISE, null, 0, null));
    }
    if (said != null) {
      said.refunds().stream()
          .filter(made -> ProviderStatus.Refunded.INSUFFICIENT_FUNDS.equals(made.pendingReason()))
          .map(made -> new PaymentIssue(Kind.REFUND_PENDING, made.id(), made.pence(), null))
          .forEach(cases::add);
    }
    disputes.forEach(
        (status, pence) -> cases.add(new PaymentIssue(Kind.DISPUTE, status, pence, null)));
    (paymentRecord.followsAccount()
            ? ofDecision(paymentRecord)
            : ReleasedPaymentRules.issueOf(paymentRecord))
        .ifPresent(cases::add);
    return cases;
  }

  /** Disputes with the same status make one case, because their cases could have the same id. */
  private static Map<String, Long> disputedPenceByStatus(ProviderStatus said) {
    Map<String, Long> sums = new LinkedHashMap<>();
    OldPayments.disputesOf(said).stream()
        .filter(ProviderStatus.Dispute::needsAttention)
        .forEach(dispute -> sums.merge(dispute.status(), dispute.pence(), Long::sum));
    return sums;
  }

  private static Optional<PaymentIssue> ofDecision(Payment paymentRecord) {
    if (paymentRecord.wasTakenUnasked() && paymentRecord.refundablePence() > 0) {
      return Optional.of(new PaymentIssue(Kind.KEPT, null, paymentRecord.refundablePence(), null));
    }
    return Optional.ofNullable(paymentRecord.shortfallPence())
        .map(pence -> new PaymentIssue(Kind.NOT_PAID, null, pence, null));
  }
}

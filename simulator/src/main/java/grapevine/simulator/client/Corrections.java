package grapevine.simulator.client;

import grapevine.common.Hash128;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.orders.CommandRefusal;
import grapevine.ordering.orders.CorrectPayments;
import grapevine.ordering.orders.Correction;
import grapevine.ordering.orders.CorrectionRules;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderQuery.PreparedCorrection;
import grapevine.ordering.orders.RefundOrder;
import grapevine.ordering.orders.Refundable;
import grapevine.ordering.orders.Shown;
import grapevine.ordering.payments.IssueCreditNotes;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.payments.RefundedLine;
import grapevine.ordering.takings.LedgerQuery;
import grapevine.simulator.check.CoverageMark;
import grapevine.simulator.client.SequentialClient.Request;
import grapevine.simulator.history.ObservedCorrection;
import grapevine.simulator.world.SeededRandom;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Sends one order's refunds, voids and corrections of payments as the front end's {@code
 * CorrectionApi} does. The product's {@link CorrectionRules} make every update.
 *
 * @param seen the order as the screen shows it
 */
@NullMarked
record Corrections(PaymentWorkload workload, SequentialClient staff, Order seen) {

  static Shown shown(Order order) {
    return new Shown(
        order.totalPence(),
        order.toCollectPence(),
        order.balance().refundablePence(),
        order.amendments().size());
  }

  /** Null for a program that does not say what it shows. */
  @Nullable Shown shownSometimes() {
    return staff.random().chance(0.3) ? shown(seen) : null;
  }

  /** Has the order's credit notes checked, and passes on what is left to refund. */
  void readNotes(Consumer<Refundable> then) {
    SequentialClient reader = workload.beside(staff);
    reader.check(
        new LedgerQuery.GetCreditNotes(seen.id(), Workload.OPERATOR),
        answer -> {
          if (answer instanceof LedgerQuery.FoundCreditNotes found) {
            workload.ledger().creditNotes().check(seen.id(), found.items());
            if (found.issuing() != null) {
              issue(reader, found.issuing());
            }
            then.accept(found.refundable());
          }
        },
        () -> {});
  }

  /**
   * As {@code LedgerApi} does: with the reader's token, so that it follows the events that it
   * names. A refund that follows at once competes with it.
   */
  private void issue(SequentialClient reader, IssueCreditNotes issuing) {
    workload
        .beside(reader)
        .force(
            new Request(DerivedIds.callId(seen.id(), issuing.toString()), at -> issuing),
            result ->
                result
                    .filter(ForcedResult.Done.class::isInstance)
                    .ifPresent(done -> readNotes(left -> {})));
  }

  /**
   * Asks for some refund, and does not wait for the answer.
   *
   * @param refunds gets the request, under the id of its refund
   */
  void refund(Refundable left, double shareByLine, Map<String, ObservedCorrection> refunds) {
    refund(someRefund(left, shareByLine), refunds, () -> {});
  }

  /** The same for a portion of the screen's last line. Runs {@code then} when it has ended. */
  void refundLastLine(Map<String, ObservedCorrection> refunds, Runnable then) {
    List<RefundedLine> last = List.of(new RefundedLine(seen.lines().size() - 1, 1));
    refund(new Correction.Refunding(null, "Cold", last, null, null, null), refunds, then);
  }

  private void refund(
      Correction.Refunding request, Map<String, ObservedCorrection> refunds, Runnable then) {
    ObservedCorrection observed = new ObservedCorrection(request);
    observed.showed(seen.amendmentIds());
    Hash128 hash = DerivedIds.callId(seen.id(), "refund " + refunds.size());
    refunds.put(hash.hex(), observed);
    // A double click sends the same key twice.
    for (int clicks = staff.random().chance(0.2) ? 2 : 1; clicks > 0; clicks--) {
      make(hash, observed, clicks == 1 ? then : () -> {});
    }
  }

  /** Runs {@code then} when the request is granted or refused, or its outcome stays unknown. */
  void make(Hash128 hash, ObservedCorrection observed, Runnable then) {
    new Corrections(workload, workload.beside(staff), seen).make(hash, observed, 0, then, staff);
  }

  private Correction.Refunding someRefund(Refundable left, double shareByLine) {
    SeededRandom random = staff.random();
    PaymentMethod method =
        random.chance(0.25) ? random.pick(List.of(PaymentMethod.values())) : null;
    if (left.overpaidPence() > 0 && random.chance(0.5)) {
      return new Correction.Refunding(
          left.overpaidPence(), "Sold out", null, null, method, shownSometimes());
    }
    Long tipPence = left.tipPence();
    if (tipPence != null && workload.changesTip(FeatureLevel.TIP_REFUNDS)) {
      long pence = random.chance(0.5) ? tipPence : random.between(1, tipPence);
      return new Correction.Refunding(null, "Rude", null, null, pence, method, shownSometimes());
    }
    if (left.lines().isEmpty() || !random.chance(shareByLine)) {
      Long pence = random.chance(0.2) ? null : Long.valueOf(random.between(1, 4) * 50L);
      return new Correction.Refunding(pence, "Cold", null, null, method, shownSometimes());
    }
    boolean isFee = left.deliveryPence() != null && random.chance(0.5);
    List<RefundedLine> one = List.of(new RefundedLine(random.pick(left.lines()).line(), 1));
    return new Correction.Refunding(
        null, "Cold", isFee ? null : one, isFee, method, shownSometimes());
  }

  private void make(
      Hash128 hash, ObservedCorrection observed, int tries, Runnable then, SequentialClient told) {
    prepare(
        hash,
        observed.request(),
        prepared -> {
          if (prepared == null || prepared.update() == null) {
            if (prepared != null) {
              observed.declined();
              count(prepared.refusal());
            }
            then.run();
            return;
          }
          observed.sent(prepared.transfers());
          // The retry of a refund that was made has no postings.
          if (prepared.update() instanceof RefundOrder refund && refund.postings() != null) {
            observed.follows(refund.postings().seen());
          }
          Hash128 callId = tries == 0 ? hash : DerivedIds.callId(hash.hex(), "try " + tries);
          staff.force(
              new Request(callId, at -> prepared.update()),
              answer -> {
                ForcedResult result = answer.orElse(null);
                if (result != null) {
                  observed.answered(result instanceof ForcedResult.Done);
                  count(observed.request(), prepared, result);
                  // Nobody waits for a refund, so its client may be in the middle of another call.
                  if (!(observed.request() instanceof Correction.Refunding)) {
                    staff.shareToken(told);
                  }
                }
                if (CorrectionRules.isRetried(observed.request(), result, tries)) {
                  make(hash, observed, tries + 1, then, told);
                } else {
                  then.run();
                }
              });
        });
  }

  /** Passes on null if the cluster does not answer. */
  private void prepare(
      Hash128 hash, Correction request, Consumer<@Nullable PreparedCorrection> then) {
    OrderQuery.GetOrder order = new OrderQuery.GetOrder(seen.id(), Workload.OPERATOR);
    OrderQuery.PrepareCorrection command =
        new OrderQuery.PrepareCorrection(order, hash.hex(), request, workload.nowMillis());
    staff.ask(
        command,
        answer -> {
          if (answer.orElse(null) instanceof PreparedCorrection prepared) {
            then.accept(prepared);
          } else {
            // After a restore, an order can be unpaid again, and so unknown to staff.
            then.accept(answer.isEmpty() ? null : new PreparedCorrection(null, List.of(), null));
          }
        });
  }

  private void count(@Nullable CommandRefusal refusal) {
    CommandRefusal.Code code = refusal == null ? null : refusal.code();
    workload.reachedIf(code == CommandRefusal.Code.REFUND_TOO_LARGE, CoverageMark.REFUND_TOO_LARGE);
    workload.reachedIf(
        code == CommandRefusal.Code.ORDER_CHANGED, CoverageMark.STALE_SCREEN_REFUSED);
  }

  private void count(Correction request, PreparedCorrection prepared, ForcedResult result) {
    if (!(result instanceof ForcedResult.Done)) {
      workload.reachedIf(
          result instanceof ForcedResult.RefundTooLarge, CoverageMark.REFUND_TOO_LARGE);
      workload.reachedIf(
          result instanceof ForcedResult.AccountChanged, CoverageMark.ACCOUNT_CHANGED);
      workload.reachedIf(
          result instanceof ForcedResult.Superseded && !(request instanceof Correction.Refunding),
          CoverageMark.CORRECTION_TOO_LATE);
    } else if (request instanceof Correction.Refunding refund) {
      workload.reached(CoverageMark.REFUND_GRANTED);
      workload.reachedIf(refund.lines() != null, CoverageMark.REFUNDED_BY_LINE);
      workload.reachedIf(refund.tipPence() != null, CoverageMark.TIP_REFUNDED);
      workload.reachedIf(refund.deliveryFee() != null, CoverageMark.FEE_REFUNDED);
      workload.reachedIf(prepared.transfers().size() > 1, CoverageMark.REFUND_SPANNED_PAYMENTS);
      workload.reachedIf(
          prepared.transfers().stream().anyMatch(it -> it.method() != it.payment()),
          CoverageMark.REFUNDED_ANOTHER_WAY);
    } else {
      boolean isVoid = request instanceof Correction.Voiding;
      workload.reached(isVoid ? CoverageMark.SALE_VOIDED : CoverageMark.PAYMENTS_CORRECTED);
      workload.reachedIf(
          prepared.update() instanceof CorrectPayments it && it.tip() != null,
          CoverageMark.TIP_CORRECTED);
    }
  }
}

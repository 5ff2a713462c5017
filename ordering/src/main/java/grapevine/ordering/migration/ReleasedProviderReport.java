package grapevine.ordering.migration;

import grapevine.ordering.ForcedState;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.ordering.payments.RecordProviderStatus;
import grapevine.ordering.payments.Refund;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Below feature level 13, copies the facts of a provider's report into a payment record. It can
 * stop a refund that is waiting, but never makes one.
 */
@NullMarked
record ReleasedProviderReport(RecordProviderStatus note, ForcedState state) {
  Payment appliedTo(Payment payment) {
    Payment told = payment.told(note);
    return note.statement() == null
        ? told
        : told.with(refunds(payment, note.statement(), note.refused()));
  }

  /** The provider's refunds that the payment record does not expect. */
  List<ProviderStatus.Refunded> lackingIn(Payment payment, ProviderStatus said) {
    return said.refunds().stream()
        .filter(made -> lacks(payment, made))
        .filter(
            made ->
                payment
                    .refund(made.id())
                    .filter(known -> OldMoneyDecisions.overlooksLateRefund(state, known.state()))
                    .isEmpty())
        .toList();
  }

  /**
   * The record may not know the refund, as after a restore, or may have stopped it or given it up
   * while its call was under way.
   */
  private static boolean lacks(Payment payment, ProviderStatus.Refunded made) {
    Refund known = payment.refund(made.id()).orElse(null);
    if (known == null) {
      return true;
    }
    if (made.movesMoney() && known.state() == Refund.State.BY_HAND) {
      return payment.refund(Refund.repeatOf(made.id())).isEmpty();
    }
    // After a restore, a new automatic refund can get the id of one that was lost.
    boolean sharesOnlyItsId =
        payment.hasAccountRule()
            && known.state() == Refund.State.WANTED
            && known.pence() != made.pence();
    return sharesOnlyItsId || known.state() == Refund.State.STOPPED;
  }

  /** The customer has a right to an automatic refund, so it stays owed if somebody cancels it. */
  private static Refund.State recordedState(ProviderStatus.Refunded made) {
    return made.state() == Refund.State.CANCELLED && made.id().startsWith(Refund.AUTOMATIC)
        ? Refund.State.FAILED
        : made.state();
  }

  /**
   * The payment record's refunds as the provider has them, and then those that only the provider
   * has.
   */
  private List<Refund> refunds(Payment payment, ProviderStatus said, List<String> refused) {
    Map<String, Refund> all = new LinkedHashMap<>();
    Set<String> stopped = stopped(payment, said);
    for (Refund refund : payment.refunds()) {
      boolean isRefused = refund.state() == Refund.State.WANTED && refused.contains(refund.id());
      Refund.State next = isRefused ? Refund.State.FAILED : refund.state();
      all.put(refund.id(), refund.in(stopped.contains(refund.id()) ? Refund.State.STOPPED : next));
    }
    for (ProviderStatus.Refunded made : said.refunds()) {
      Refund known = all.get(made.id());
      Refund.State next = recordedState(made);
      if (known == null) {
        all.put(made.id(), new Refund(made.id(), made.pence(), next, null, made.atMillis()));
      } else if (known.state() != Refund.State.BY_HAND) {
        all.put(
            made.id(), new Refund(made.id(), made.pence(), next, known.reason(), known.atMillis()));
      } else if (!OldMoneyDecisions.overlooksLateRefund(state, known.state())) {
        // The money has gone out twice, so it counts twice. If it fails again, nothing is owed.
        String id = Refund.repeatOf(made.id());
        if (made.movesMoney()) {
          all.put(id, new Refund(id, made.pence(), next, null, made.atMillis()));
        } else {
          all.computeIfPresent(id, (same, repeat) -> repeat.in(Refund.State.CANCELLED));
        }
      }
    }
    return List.copyOf(all.values());
  }

  /**
   * The wanted refunds that are not to be made. Whoever asked for one did not know of those that
   * the payment record lacks, and may have meant one of them. An automatic one goes on while it
   * fits: its call may be under way, and another in its place would double it.
   */
  private Set<String> stopped(Payment payment, ProviderStatus said) {
    List<ProviderStatus.Refunded> lacking =
        lackingIn(payment, said).stream()
            .filter(made -> recordedState(made) != Refund.State.CANCELLED)
            .toList();
    if (lacking.isEmpty() && said.stage() != ProviderStatus.Stage.RELEASED) {
      return Set.of();
    }
    boolean mayGoOn = lacking.stream().noneMatch(made -> made.id().startsWith(Refund.AUTOMATIC));
    long room =
        said.takenPence()
            - lacking.stream().mapToLong(ProviderStatus.Refunded::pence).sum()
            - payment.refundedPence(refund -> !said.hasYetToMake(refund));
    Set<String> stopped = new HashSet<>();
    for (Refund refund : payment.refunds()) {
      if (!said.hasYetToMake(refund)) {
        continue;
      }
      if (mayGoOn && refund.isAutomatic() && refund.pence() <= room) {
        room -= refund.pence();
      } else {
        stopped.add(refund.id());
      }
    }
    return stopped;
  }
}

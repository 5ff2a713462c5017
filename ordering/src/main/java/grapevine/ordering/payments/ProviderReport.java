package grapevine.ordering.payments;

import grapevine.ordering.payments.MoneyJournal.Item;
import grapevine.ordering.payments.MoneyJournal.Kind;
import grapevine.ordering.payments.Refund.State;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a report of the provider does to the refunds of a payment record. A lone refund in the
 * dashboard lowers the price, and a lone failed refund is owed. Any other difference is a surprise:
 * the journal gets only the money that has moved, and a manager says what it means.
 *
 * @param payment the record afterwards
 * @param items what the journal gets
 */
@NullMarked
record ProviderReport(Payment payment, List<Item> items) {
  /**
   * A refund that is not as the record has expected.
   *
   * @param before null if the record did not know it
   */
  private record Difference(@Nullable Refund before, Refund now, boolean isFromDashboard) {
    /** What the provider pays less than was expected. */
    long missingPence() {
      return (before == null ? 0 : before.sentPence()) - now.sentPence();
    }
  }

  static ProviderReport of(Payment before, RecordProviderStatus report) {
    ProviderStatus status = report.statement();
    if (status == null) {
      return new ProviderReport(before.told(report), List.of());
    }
    Map<String, Refund> refunds = new LinkedHashMap<>();
    before.refunds().forEach(refund -> refunds.put(refund.id(), refund));
    List<Difference> differences = unmade(before, status, report.refused());
    for (ProviderStatus.Refunded made : status.refunds()) {
      String id = before.idOf(made);
      Refund known = refunds.get(id);
      Refund now =
          known == null
              ? new Refund(id, made.pence(), made.state(), null, made.atMillis())
              : new Refund(id, made.pence(), made.state(), known.reason(), known.atMillis());
      if (!before.expects(made)) {
        differences.add(new Difference(known, now, made.isFromDashboard()));
      } else if (made.movesMoney()) {
        refunds.put(id, now);
      }
    }
    differences.forEach(it -> refunds.put(it.now.id(), it.now));
    Payment after = before.told(report).with(List.copyOf(refunds.values()));
    MoneyJournal.Cause cause = new MoneyJournal.Cause(report.atMillis(), report.seen());
    boolean isLone = differences.size() == 1 && !before.hasHadSurprise();
    if (isLone && isPlainRefund(differences.get(0), before)) {
      Refund refund = differences.get(0).now;
      return new ProviderReport(
          after, List.of(cause.item(Kind.REFUNDED, refund.id(), refund.pence())));
    }
    // A settlement may have counted on the money that the bank has now returned.
    boolean hasLostCover =
        before.hasHadSurprise() && after.disputedPence() < before.disputedPence();
    boolean isPlain =
        (differences.isEmpty() && !hasLostCover)
            || (isLone && isPlainFailure(differences.get(0), after));
    return new ProviderReport(
        isPlain ? after : after.withOpenSurprise(),
        differences.stream()
            .map(it -> cause.item(Kind.DIFFERED, it.now.id(), it.missingPence()))
            .toList());
  }

  /**
   * The waiting refunds that the provider has refused, or that are held back. Whoever decided one
   * did not know of a refund that the record lacks, and may have meant the same.
   */
  private static List<Difference> unmade(
      Payment before, ProviderStatus status, List<String> refused) {
    boolean holdsBack =
        before.lacksRefundOf(status) || status.stage() == ProviderStatus.Stage.RELEASED;
    List<Difference> unmade = new ArrayList<>();
    for (Refund refund : before.refunds()) {
      if (status.hasYetToMake(refund) && (holdsBack || refused.contains(refund.id()))) {
        unmade.add(
            new Difference(refund, refund.in(holdsBack ? State.CANCELLED : State.FAILED), false));
      }
    }
    return unmade;
  }

  /**
   * Beside a refund that waits, or that staff owe or have paid themselves, it could be meant as the
   * same one.
   */
  private static boolean isPlainRefund(Difference found, Payment payment) {
    return found.before == null
        && found.isFromDashboard
        && found.now.isMade()
        && hasNoOther(
            found.now, payment, Set.of(State.WANTED, State.PENDING, State.FAILED, State.BY_HAND));
  }

  private static boolean isPlainFailure(Difference found, Payment payment) {
    return found.now.state() == State.FAILED
        && found.missingPence() == found.now.pence()
        && hasNoOther(found.now, payment, Set.of(State.WANTED, State.FAILED));
  }

  private static boolean hasNoOther(Refund refund, Payment payment, Set<State> states) {
    return payment.refunds().stream()
        .noneMatch(it -> !it.equals(refund) && states.contains(it.state()));
  }
}

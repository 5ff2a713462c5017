package grapevine.ordering.payments;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Hash128;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedState;
import grapevine.ordering.MapForcedState;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.ordering.migration.ReleasedPaymentRules;
import grapevine.ordering.migration.ReleasedPaymentSync;
import grapevine.ordering.payments.ProviderStatus.Refunded;
import grapevine.ordering.payments.ProviderStatus.Stage;
import grapevine.ordering.payments.Refund.State;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/**
 * Refunds succeed, fail, are refused, stopped or cancelled, are made after all, are repaid by hand
 * and are made in the provider's dashboard, in random sequences. The test counts the money itself.
 */
@NullMarked
class RefundSequencesTest {
  private static final int SEEDS = 300;
  private static final int STEPS = 30;
  private static final long PAID = 1000;
  private static final String ORDER = DerivedIds.orderId(new Hash128(1, 2));
  private static final CheckoutParameters CHECKOUT =
      new CheckoutParameters(ORDER, "", PAID, "Vine", "/", 900, 0);

  @Test
  void nobody_is_asked_to_repay_more_than_was_paid_and_the_owner_sees_what_went_back_twice() {
    Set<String> seen = new TreeSet<>();
    for (int seed = 0; seed < SEEDS; seed++) {
      Sequence sequence = new Sequence(new SplittableRandom(seed), seen);
      try {
        sequence.run();
      } catch (AssertionError failed) {
        throw new AssertionError("seed " + seed + ": " + sequence.book().refunds(), failed);
      }
    }
    assertThat(seen)
        .contains("OWED", "REFUND_STOPPED", "REFUND_COVERED", "OVER_REFUNDED", "repeat");
  }

  private static final class Sequence {
    private final ForcedState state = new MapForcedState(new HashMap<>());
    private final PaymentRules rules = new PaymentRules(state);
    private final ReleasedPaymentRules released = new ReleasedPaymentRules(state);
    private final Map<String, Refunded> atProvider = new LinkedHashMap<>();
    private final SplittableRandom random;
    private final Set<String> seen;
    private long repaidPence;
    private long duePence = PAID;

    Sequence(SplittableRandom random, Set<String> seen) {
      this.random = random;
      this.seen = seen;
    }

    void run() {
      new RaiseFeatureLevel(9).decide(state);
      released.follow(new SyncPaymentWithOrder("r", CHECKOUT, null, 0, null, 1));
      ProviderStatus held = new ProviderStatus("cs", Stage.HELD, null, "pi", 0, List.of(), null);
      rules.note(new RecordProviderStatus(ORDER, held, List.of(), false, 1));
      follow(1);
      tell(List.of());
      for (int step = 0; step < STEPS; step++) {
        step(step);
        checkAsked();
        // Otherwise the record lags behind the provider.
        if (random.nextBoolean()) {
          tell(List.of());
          checkAsked();
          checkAgainstTheMoney();
        }
      }
    }

    private void step(int step) {
      long pence = 100L * random.nextInt(1, 8);
      switch (random.nextInt(12)) {
        case 0, 1 ->
            released.refund(
                ORDER, "r", new Refund("m" + step, pence, State.WANTED, "Cold", 1), 0, List.of());
        // A call can arrive at any time, also after its refund was stopped, refused or repaid.
        case 2, 3 ->
            pick(this::isUnknownToProvider)
                .ifPresent(
                    it -> make(it.id(), it.failedPence() == null ? it.pence() : it.failedPence()));
        case 4, 5 ->
            pick(it -> it.state() == State.WANTED && isUnknownToProvider(it))
                .ifPresent(it -> tell(List.of(it.id())));
        case 6 -> make("re_" + step, pence);
        case 7, 8 -> pick(it -> atProvider.containsKey(it.id())).ifPresent(it -> end(it.id()));
        case 9, 10 -> pick(it -> it.state() == State.FAILED).ifPresent(this::repay);
        default -> {
          boolean isSwitched =
              book().decidedFor() == ReleasedPaymentSync.AT_DOOR || random.nextInt(3) == 0;
          duePence = isSwitched ? 0 : Math.max(0, duePence - pence);
          follow(isSwitched ? ReleasedPaymentSync.AT_DOOR : 2 + step);
        }
      }
    }

    private void checkAsked() {
      if (shown(State.WANTED) + shown(State.FAILED) > 0) {
        assertThat(book().refundedPence(any -> true)).isLessThanOrEqualTo(PAID);
      }
    }

    private void checkAgainstTheMoney() {
      long backPence = toCardPence() + repaidPence;
      long askedPence = shown(State.WANTED) + shown(State.FAILED);
      assertThat(askedPence).isLessThanOrEqualTo(Math.max(0, PAID - backPence));
      assertThat(backPence + askedPence)
          .as("nothing due is forgotten")
          .isGreaterThanOrEqualTo(PAID - duePence);

      List<PaymentIssue> issues =
          state
              .find(OrderPaymentIssues.key(ORDER), OrderPaymentIssues.class)
              .map(OrderPaymentIssues::open)
              .orElse(List.of());
      issues.forEach(issue -> seen.add(issue.kind().name()));
      assertThat(
              issues.stream()
                  .filter(it -> it.kind() == PaymentIssue.Kind.OWED)
                  .mapToLong(PaymentIssue::pence)
                  .sum())
          .isEqualTo(shown(State.FAILED));
      PaymentIssue.Totals totals = new PaymentIssue.Totals(PAID, toCardPence(), repaidPence);
      assertThat(issues)
          .filteredOn(issue -> issue.kind() == PaymentIssue.Kind.OVER_REFUNDED)
          .isEqualTo(
              backPence <= PAID
                  ? List.of()
                  : List.of(
                      new PaymentIssue(
                          PaymentIssue.Kind.OVER_REFUNDED, null, backPence - PAID, null, totals)));
      if (book().refunds().stream()
          .anyMatch(
              it ->
                  it.state() != State.BY_HAND
                      && it.failedPence() != null
                      && it.failedPence() > it.countedPence())) {
        assertThat(backPence + askedPence)
            .as("a debt falls no further than it must")
            .isGreaterThanOrEqualTo(PAID);
      }
    }

    private boolean isUnknownToProvider(Refund refund) {
      return refund.reason() != null && !atProvider.containsKey(refund.id());
    }

    /** Like Stripe, the provider counts only refunds that move money. */
    private void make(String id, long pence) {
      if (toCardPence() + pence <= PAID) {
        atProvider.put(id, new Refunded(id, pence, State.PENDING, 1));
        if (book().refund(id).filter(Refund::isRepaid).isPresent()) {
          seen.add("repeat");
        }
      }
    }

    private void end(String id) {
      State end =
          List.of(State.DONE, State.FAILED, State.FAILED, State.CANCELLED).get(random.nextInt(4));
      atProvider.computeIfPresent(
          id, (same, made) -> made.movesMoney() ? new Refunded(id, made.pence(), end, 1) : made);
    }

    private void repay(Refund owed) {
      repaidPence += owed.pence();
      rules.repaid(new MarkRefundRepaid(ORDER, owed.id(), 1L));
    }

    private void follow(long orderState) {
      released.follow(
          new SyncPaymentWithOrder("r", CHECKOUT, book().decidedFor(), orderState, duePence, 1));
    }

    private void tell(List<String> refused) {
      ProviderStatus said =
          ProviderStatus.taken("cs", "pi", PAID, new ArrayList<>(atProvider.values()), List.of());
      rules.note(new RecordProviderStatus(ORDER, said, refused, false, 1));
    }

    private Optional<Refund> pick(Predicate<Refund> which) {
      List<Refund> all = book().refunds().stream().filter(which).toList();
      return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.nextInt(all.size())));
    }

    private long toCardPence() {
      return atProvider.values().stream()
          .filter(Refunded::movesMoney)
          .mapToLong(Refunded::pence)
          .sum();
    }

    private long shown(State wanted) {
      return book().refundedPence(refund -> refund.state() == wanted);
    }

    private Payment book() {
      return state.find(Payment.key(ORDER), Payment.class).orElseThrow();
    }
  }
}

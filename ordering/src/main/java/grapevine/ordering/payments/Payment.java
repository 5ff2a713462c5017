package grapevine.ordering.payments;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import grapevine.ordering.ForcedStorageSchema;
import grapevine.ordering.ImmutableFact;
import grapevine.ordering.migration.ReleasedPaymentRules;
import grapevine.ordering.outbox.Task;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A stored fact: the payment record of one order. An order that is paid at the door has a payment
 * record only after a refund.
 *
 * @param checkout null if the order was never to be paid online
 * @param statement the provider's last word; null before its first
 * @param heldAtMillis when the hold let the order into the kitchen; null if it has not
 * @param endedAtMillis when the order ended unpaid; null if it has not
 * @param decision null until the order is ready, or has come to nothing
 * @param decidedFor the state of the order that the payment record has last followed, as a number
 * @param accountRule true, except in an older record. There it is null, and {@link
 *     ReleasedPaymentRules} decide its capture and its automatic refunds
 * @param shortfallPence as in {@link SyncPaymentWithAccount}, for the list of payment issues. No
 *     decision reads it. Null in place of 0
 */
@JsonIgnoreProperties(value = "audience", allowGetters = true)
public record Payment(
    String orderId,
    String restaurantId,
    CheckoutParameters checkout,
    ProviderStatus statement,
    Long heldAtMillis,
    Long endedAtMillis,
    Decision decision,
    List<Refund> refunds,
    long decidedFor,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean accountRule,
    @JsonInclude(JsonInclude.Include.NON_NULL) Long shortfallPence)
    implements ImmutableFact {
  /** Under the released rules, the {@link #decidedFor} of an order that is paid at the door. */
  public static final long AT_DOOR = -1;

  /**
   * @param takePence how much of the hold is taken; 0 to release it. This never changes
   * @param duePence under the released rules, what the order was last worth online; else null
   */
  public record Decision(
      long takePence, @JsonInclude(JsonInclude.Include.NON_NULL) Long duePence) {}

  public Payment {
    refunds = List.copyOf(refunds);
  }

  public static String key(String orderId) {
    return ForcedStorageSchema.key("payment", orderId);
  }

  /** The order id in the key of a payment. Empty for any other key. */
  public static Optional<String> orderOf(String key) {
    return ForcedStorageSchema.orderOf("payment", key);
  }

  public static Payment of(String orderId, String restaurantId, CheckoutParameters checkout) {
    return new Payment(
        orderId, restaurantId, checkout, null, null, null, null, List.of(), 0, null, null);
  }

  /** Whether the order's account decides the capture and the automatic refunds. */
  public boolean hasAccountRule() {
    return accountRule != null;
  }

  /**
   * The action that makes the provider agree with this record, and this record with the provider.
   */
  public Task task() {
    return new Task(
        "pay-" + orderId, Task.Kind.PAYMENT, "payments/" + checkout.account(), orderId, null);
  }

  /**
   * The row is indexed under its account, so that the comparison can go through the payment record.
   */
  @JsonProperty
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public String audience() {
    return checkout == null ? null : audienceOf(checkout.account());
  }

  static String audienceOf(String account) {
    return "books/" + account;
  }

  public ProviderStatus.Stage stage() {
    return statement == null ? ProviderStatus.Stage.OPEN : statement.stage();
  }

  public boolean releases() {
    return decision != null && decision.takePence == 0;
  }

  /** Whether there never was a hold, so that only a refund gives the money back. */
  public boolean wasChargedAtOnce() {
    return statement != null && statement.chargedAtOnce() != null;
  }

  /**
   * Whether the provider has captured a hold that this record has released. A restore has lost that
   * decision, or somebody has captured it by hand, so a person must look before it goes back.
   */
  public boolean wasTakenUnasked() {
    return releases() && stage() == ProviderStatus.Stage.TAKEN && !wasChargedAtOnce();
  }

  /** What the provider has taken, or is going to take. */
  public long takePence() {
    return switch (stage()) {
      case TAKEN -> statement.takenPence();
      case HELD -> decision == null ? 0 : decision.takePence;
      case OPEN, RELEASED -> 0;
    };
  }

  /** What counts towards the order's price. A refund out of goodwill leaves the order paid. */
  public long coveredPence() {
    return stage() == ProviderStatus.Stage.HELD && decision == null
        ? checkout.pence()
        : Math.max(0, takePence() - refundedPence(Refund::isAutomatic));
  }

  public long refundedPence(Predicate<Refund> which) {
    return refunds.stream().filter(which).mapToLong(Refund::countedPence).sum();
  }

  /** What can still go back through the provider. */
  public long refundablePence() {
    return Math.max(0, takePence() - refundedPence(any -> true));
  }

  /** What customers' banks have taken back, for now or for good. */
  long disputedPence() {
    return statement == null
        ? 0
        : statement.knownDisputes().stream()
            .filter(ProviderStatus.Dispute::withdrawsMoney)
            .mapToLong(ProviderStatus.Dispute::pence)
            .sum();
  }

  /** Whether this record can have added an item to the order's {@link MoneyJournal}. */
  public boolean mayHaveJournal() {
    return hasRefundsOrDisputes() || (hasAccountRule() && stage() == ProviderStatus.Stage.RELEASED);
  }

  boolean hasRefundsOrDisputes() {
    return !refunds.isEmpty() || (statement != null && statement.dispute() != null);
  }

  /**
   * The id from which a refund's idempotency key is made. An automatic refund that replaces stopped
   * ones has the key of the first of them. Its call may still be under way, and the provider then
   * makes only one of the two. An older record keeps the refund's own id, which a call may have
   * used already.
   */
  String keyOf(Refund refund) {
    String firstStopped = null;
    for (Refund earlier : refunds.subList(0, refunds.indexOf(refund))) {
      if (earlier.isAutomatic() && earlier.state() != Refund.State.STOPPED) {
        firstStopped = null;
      } else if (earlier.isAutomatic() && firstStopped == null) {
        firstStopped = earlier.id();
      }
    }
    return hasAccountRule() && refund.isAutomatic() && firstStopped != null
        ? firstStopped
        : refund.id();
  }

  public Optional<Refund> refund(String id) {
    return refunds.stream().filter(refund -> refund.id().equals(id)).findFirst();
  }

  boolean lacksRefundOf(ProviderStatus said) {
    return said.refunds().stream().anyMatch(this::lacks);
  }

  /**
   * Whether this record does not expect a refund that the provider has. It may not know the refund,
   * as after a restore, or may have stopped it or given it up while its call was under way.
   */
  boolean lacks(ProviderStatus.Refunded made) {
    if (repeatsRepayment(made)) {
      return refund(Refund.repeatOf(made.id())).isEmpty();
    }
    return refund(made.id())
        .filter(known -> !sharesOnlyItsId(known, made))
        .map(known -> known.state() == Refund.State.STOPPED)
        .orElse(true);
  }

  /** After a restore, a new automatic refund can get the id of one that was lost. */
  private boolean sharesOnlyItsId(Refund known, ProviderStatus.Refunded made) {
    return hasAccountRule()
        && known.state() == Refund.State.WANTED
        && known.pence() != made.pence();
  }

  /** Whether the provider has paid a refund that the restaurant has repaid by hand. */
  boolean repeatsRepayment(ProviderStatus.Refunded made) {
    return made.movesMoney()
        && refund(made.id()).filter(known -> known.state() == Refund.State.BY_HAND).isPresent();
  }

  Payment with(List<Refund> changed) {
    return new Payment(
        orderId,
        restaurantId,
        checkout,
        statement,
        heldAtMillis,
        endedAtMillis,
        decision,
        changed,
        decidedFor,
        accountRule,
        shortfallPence);
  }

  public Payment plus(Refund refund) {
    return with(Stream.concat(refunds.stream(), Stream.of(refund)).toList());
  }

  /** With one more automatic refund, which the provider does not have yet. */
  public Payment plusAutomaticRefund(long pence, boolean isWholeRest, long atMillis) {
    int number = 1;
    while (refund(Refund.AUTOMATIC + number).isPresent()) {
      number++;
    }
    String reason =
        isWholeRest
            ? "Nothing is to be paid online for this order."
            : "Dishes were taken off the order.";
    return plus(
        new Refund(Refund.AUTOMATIC + number, pence, Refund.State.WANTED, reason, atMillis));
  }

  Payment following(SyncPaymentWithAccount sync, Decision next) {
    return new Payment(
        orderId,
        restaurantId,
        checkout,
        statement,
        heldAtMillis,
        endedAtMillis,
        next,
        refunds,
        sync.fingerprint(),
        true,
        sync.shortfallPence() == 0 ? null : sync.shortfallPence());
  }

  public Payment decided(Decision next, long orderState) {
    return new Payment(
        orderId,
        restaurantId,
        checkout,
        statement,
        heldAtMillis,
        endedAtMillis,
        next,
        refunds,
        orderState,
        accountRule,
        shortfallPence);
  }

  Payment told(ProviderStatus said, Long heldAt, Long endedAt) {
    return new Payment(
        orderId,
        restaurantId,
        checkout,
        said,
        heldAt,
        endedAt,
        decision,
        refunds,
        decidedFor,
        accountRule,
        shortfallPence);
  }
}

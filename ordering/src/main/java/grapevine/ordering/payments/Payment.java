package grapevine.ordering.payments;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.ForcedStorageSchema;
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
    long decidedFor) {
  /** The {@link #decidedFor} of an order whose customer has chosen the door instead. */
  public static final long AT_DOOR = -1;

  /**
   * @param takePence how much of the hold is taken; 0 to release it. This never changes
   * @param duePence what the order is worth online by now. What was taken beyond it is refunded
   */
  public record Decision(long takePence, long duePence) {}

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

  static Payment of(String orderId, String restaurantId, CheckoutParameters checkout) {
    return new Payment(orderId, restaurantId, checkout, null, null, null, null, List.of(), 0);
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

  public boolean hasRefundsOrDisputes() {
    return !refunds.isEmpty() || (statement != null && statement.dispute() != null);
  }

  /** Whether the refund returns money that was paid at the door, and repays no failed one. */
  boolean isFromTheDoor(Refund refund) {
    return refund.state() == Refund.State.BY_HAND
        && !refund.isAutomatic()
        && !refund.isRepaid()
        && !statement.has(refund);
  }

  Optional<Refund> refund(String id) {
    return refunds.stream().filter(refund -> refund.id().equals(id)).findFirst();
  }

  boolean lacksRefundOf(ProviderStatus said, int level) {
    return said.refunds().stream().anyMatch(made -> lacks(made, level));
  }

  /**
   * Whether this record does not expect a refund that the provider has. It may not know the refund,
   * as after a restore, or may have stopped it or given it up while its call was under way.
   */
  boolean lacks(ProviderStatus.Refunded made, int level) {
    if (level >= FeatureLevel.NINTH && repeatsRepayment(made)) {
      return refund(Refund.repeatOf(made.id())).isEmpty();
    }
    return refund(made.id())
        .map(known -> known.state() == Refund.State.STOPPED && level >= FeatureLevel.EIGHTH)
        .orElse(true);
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
        decidedFor);
  }

  Payment plus(Refund refund) {
    return with(Stream.concat(refunds.stream(), Stream.of(refund)).toList());
  }

  Payment decided(Decision next, long orderState) {
    return new Payment(
        orderId,
        restaurantId,
        checkout,
        statement,
        heldAtMillis,
        endedAtMillis,
        next,
        refunds,
        orderState);
  }

  Payment told(ProviderStatus said, Long heldAt, Long endedAt) {
    return new Payment(
        orderId, restaurantId, checkout, said, heldAt, endedAt, decision, refunds, decidedFor);
  }
}

package grapevine.ordering.books;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A posting that says which money has moved.
 *
 * @param payment the payment that this makes, reverses or returns. An order has one for each method
 * @param method how the money has moved. Only a refund can use another method than its payment's
 * @param driverId the driver who holds the money; null if the restaurant or the provider does
 * @param pence negative for money that has gone out
 * @param roundingPence what a refund in cash is less than the part of the payment that it settles.
 *     Null unless the refund was rounded after it was allocated
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Transfer(
    ReportedPaymentMethod payment,
    ReportedPaymentMethod method,
    @Nullable String driverId,
    long pence,
    @Nullable Long roundingPence) {

  public Transfer(
      ReportedPaymentMethod payment,
      ReportedPaymentMethod method,
      @Nullable String driverId,
      long pence) {
    this(payment, method, driverId, pence, null);
  }

  public static Transfer payment(ReportedPaymentMethod by, @Nullable String driverId, long pence) {
    return new Transfer(by, by, driverId, pence);
  }

  /** The refund of a positive amount. */
  public static Transfer returning(
      ReportedPaymentMethod payment, ReportedPaymentMethod method, long pence) {
    return new Transfer(payment, method, null, -pence);
  }

  /** A refund of the online payment goes back by another method than was posted. */
  static List<Transfer> rerouting(
      ReportedPaymentMethod from, ReportedPaymentMethod to, long pence) {
    ReportedPaymentMethod online = ReportedPaymentMethod.ONLINE;
    return List.of(returning(online, from, pence).reversed(), returning(online, to, pence));
  }

  public static long sum(List<Transfer> transfers) {
    long pence = 0;
    for (Transfer transfer : transfers) {
      pence += transfer.pence;
    }
    return pence;
  }

  public static long sumOfRounding(List<Transfer> transfers) {
    long pence = 0;
    for (Transfer transfer : transfers) {
      pence += transfer.pence - transfer.settledPence();
    }
    return pence;
  }

  public Transfer reversed() {
    return new Transfer(
        payment,
        method,
        driverId,
        -pence,
        roundingPence == null ? null : Long.valueOf(-roundingPence));
  }

  /** What this changes its payment by. */
  public long settledPence() {
    return roundingPence == null ? pence : pence - roundingPence;
  }

  /** This transfer, if another amount moves and settles the same. */
  Transfer roundedTo(long movedPence) {
    return movedPence == pence
        ? this
        : new Transfer(payment, method, driverId, movedPence, movedPence - settledPence());
  }

  boolean involves(ReportedPaymentMethod way) {
    return payment == way || method == way;
  }
}

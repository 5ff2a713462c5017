package grapevine.ordering.vouchers;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * One use of a voucher or an offer, reserved by an order.
 *
 * @param code the voucher's code, or the offer's id
 * @param builtIn how often it may be used; null for an issued voucher, whose terms are in a fact
 * @param byNumber null, and then not written, unless {@code customerId} is the id of the order's
 *     telephone number. Such a use counts only against that number
 */
public record ReservedVoucher(
    String code,
    String customerId,
    VoucherUsageLimit builtIn,
    @JsonInclude(JsonInclude.Include.NON_NULL) ByNumber byNumber) {
  /** What the earlier uses of a telephone number mean for an order. */
  public enum ByNumber {
    LIMITED,

    /**
     * Anybody can type another's number, so it never stops a customer who has completed an order.
     */
    ONLY_COUNTED
  }

  public ReservedVoucher(String code, String customerId, VoucherUsageLimit builtIn) {
    this(code, customerId, builtIn, null);
  }
}

package grapevine.ordering.vouchers;

/**
 * One use of a voucher or an offer, reserved by an order.
 *
 * @param code the voucher's code, or the offer's id
 * @param builtIn how often it may be used; null for an issued voucher, whose terms are in a fact
 */
public record ReservedVoucher(String code, String customerId, VoucherUsageLimit builtIn) {}

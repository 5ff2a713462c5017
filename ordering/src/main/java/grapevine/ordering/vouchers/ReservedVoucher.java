package grapevine.ordering.vouchers;

/**
 * One use of a voucher, reserved by an order.
 *
 * @param builtIn how often it may be used; null for an issued voucher, whose terms are in a fact
 */
public record ReservedVoucher(String code, String customerId, VoucherUsageLimit builtIn) {}

package grapevine.ordering.vouchers;

/**
 * The use of a voucher that an order has taken.
 *
 * @param builtIn how often it may be used; null for an issued voucher, whose terms are in a fact
 */
public record ReservedVoucher(String code, String customerId, VoucherUsageLimit builtIn) {}

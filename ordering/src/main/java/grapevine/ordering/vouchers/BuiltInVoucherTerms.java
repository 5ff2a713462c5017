package grapevine.ordering.vouchers;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Optional;

/**
 * A built-in voucher's terms. A quote cannot enforce a voucher's usage limits, so the order carries
 * them, and a forced update checks them.
 */
public record BuiltInVoucherTerms(
    String code,
    Type type,
    long value,
    long maxDiscountPence,
    long minSpendPence,
    boolean oncePerCustomer,
    long totalUses) {
  public enum Type {
    PERCENT,
    AMOUNT,
    FREE_DELIVERY
  }

  @JsonCreator
  static BuiltInVoucherTerms ofJson(
      @JsonProperty("code") String code,
      @JsonProperty("type") Type type,
      @JsonProperty("value") Long value,
      @JsonProperty("maxDiscountPence") Long maxDiscountPence,
      @JsonProperty("minSpendPence") long minSpendPence,
      @JsonProperty("oncePerCustomer") Boolean oncePerCustomer,
      @JsonProperty("totalUses") Long totalUses) {
    return new BuiltInVoucherTerms(
        code,
        type,
        value == null ? 0 : value,
        maxDiscountPence == null ? Long.MAX_VALUE : maxDiscountPence,
        minSpendPence,
        oncePerCustomer != null && oncePerCustomer,
        totalUses == null ? Long.MAX_VALUE : totalUses);
  }

  /** Empty if there is no limit. */
  public Optional<VoucherUsageLimit> use() {
    boolean isLimited = oncePerCustomer || totalUses < Long.MAX_VALUE;
    return isLimited
        ? Optional.of(
            new VoucherUsageLimit(
                totalUses < Long.MAX_VALUE ? Math.toIntExact(totalUses) : null,
                oncePerCustomer ? 1 : null))
        : Optional.empty();
  }
}

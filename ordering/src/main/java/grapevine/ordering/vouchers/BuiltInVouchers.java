package grapevine.ordering.vouchers;

import java.util.Optional;

/**
 * The demo vouchers that ship with Grapevine. Built-in vouchers are not part of the replicated
 * state.
 */
public interface BuiltInVouchers {
  Optional<BuiltInVoucherTerms> voucher(String code);

  /** Whether a built-in voucher has this code. Then nobody can issue another voucher with it. */
  default boolean hasVoucher(String code) {
    return voucher(code).isPresent();
  }
}

package grapevine.ordering.vouchers;

import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.vouchers.ReservedVoucher.ByNumber;
import grapevine.ordering.vouchers.VoucherStorageSchema.UsesFact;
import grapevine.ordering.vouchers.VoucherStorageSchema.VoucherFact;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether an order may use its voucher, and counts the use (R23). The terms of an issued
 * voucher are in a stored fact. The terms of a built-in voucher come with the order, because they
 * can differ between releases. So do the limits of a restaurant's offer.
 */
public record VoucherRules(ForcedState state) {
  /** Empty unless the order has a voucher whose uses are counted. */
  public Optional<ReservedVoucher> voucherOf(
      String typed, String customerId, VoucherUsageLimit builtIn) {
    return VoucherCodeNormalizer.parse(typed)
        .filter(code -> issued(code).isPresent() || builtIn != null)
        .map(code -> new ReservedVoucher(code, customerId, builtIn));
  }

  /**
   * The same use, counted against a telephone number. Empty without a limit for each customer.
   *
   * @param isRegular whether the guest or account has completed an order
   */
  public Optional<ReservedVoucher> ofNumber(
      ReservedVoucher use, String numberId, boolean isRegular) {
    ByNumber rule = isRegular ? ByNumber.ONLY_COUNTED : ByNumber.LIMITED;
    return Optional.ofNullable(use(use).each())
        .map(
            each ->
                new ReservedVoucher(use.code(), numberId, new VoucherUsageLimit(null, each), rule));
  }

  /**
   * Notes which of these offers the order's number has used up. A quote knows no number, so without
   * this note it would go on showing a price at which the customer cannot order.
   */
  public void rememberRefusedNumber(String customerId, List<ReservedVoucher> wanted) {
    for (ReservedVoucher use : wanted) {
      if (use.byNumber() != null && isUsedUp(use)) {
        state.keep(
            VoucherStorageSchema.refusedNumberKey(use.code(), customerId),
            new UsesFact(uses(customerKey(use))));
      }
    }
  }

  /** Empty when all of these can be used. */
  public Optional<ForcedResult> refusal(List<ReservedVoucher> wanted) {
    return wanted.stream()
        .filter(this::isUsedUp)
        .findFirst()
        .map(voucher -> new ForcedResult.VoucherUsedUp(voucher.code()));
  }

  private boolean isUsedUp(ReservedVoucher voucher) {
    if (voucher.byNumber() != null) {
      return voucher.byNumber() == ByNumber.LIMITED
          && voucher.builtIn().isUsedUp(0, uses(customerKey(voucher)));
    }
    return issued(voucher.code()).filter(issued -> issued.left() < 1).isPresent()
        || use(voucher).isUsedUp(uses(inAllKey(voucher)), uses(customerKey(voucher)));
  }

  /** Only for new orders: one that a merge brings back keeps a voucher that has ended since. */
  public Optional<ForcedResult> notValid(ReservedVoucher voucher, String restaurantId) {
    return Optional.ofNullable(voucher)
        .flatMap(wanted -> issued(wanted.code()))
        .filter(issued -> issued.ended() != null || !issued.isFor(restaurantId))
        .map(issued -> new ForcedResult.VoucherUsedUp(voucher.code()));
  }

  /** Empty unless the order's discount is not that of its issued voucher. */
  public Optional<ForcedResult> otherDiscount(
      String typed, long subtotalPence, long discountPence) {
    Optional<String> code = VoucherCodeNormalizer.parse(typed);
    return code.flatMap(this::issued)
        .filter(issued -> issued.discountOn(subtotalPence) != discountPence)
        .map(issued -> new ForcedResult.VoucherChanged(code.get(), issued.discountPence()));
  }

  /**
   * @param times 1 to count the use, -1 to give it back, or 0
   */
  public void take(ReservedVoucher voucher, int times) {
    if (times == 0) {
      return;
    }
    if (voucher.byNumber() != null) {
      count(customerKey(voucher), times);
      return;
    }
    String key = VoucherStorageSchema.voucherKey(voucher.code());
    issued(voucher.code()).ifPresent(issued -> state.keep(key, issued.plus(times)));
    VoucherUsageLimit use = use(voucher);
    if (use.inAll() != null) {
      count(inAllKey(voucher), times);
    }
    if (use.each() != null) {
      count(customerKey(voucher), times);
    }
  }

  /** The limits that have counts of their own. An issued voucher holds its count for all. */
  private VoucherUsageLimit use(ReservedVoucher voucher) {
    return issued(voucher.code())
        .map(issued -> new VoucherUsageLimit(null, issued.each()))
        .orElse(voucher.builtIn());
  }

  private Optional<VoucherFact> issued(String code) {
    return state.find(VoucherStorageSchema.voucherKey(code), VoucherFact.class);
  }

  private void count(String key, int times) {
    state.keep(key, new UsesFact(uses(key) + times));
  }

  private int uses(String key) {
    return state.find(key, UsesFact.class).map(UsesFact::uses).orElse(0);
  }

  private static String inAllKey(ReservedVoucher voucher) {
    return VoucherStorageSchema.usesKey(voucher.code());
  }

  private static String customerKey(ReservedVoucher voucher) {
    return VoucherStorageSchema.usesKey(voucher.code(), voucher.customerId());
  }
}

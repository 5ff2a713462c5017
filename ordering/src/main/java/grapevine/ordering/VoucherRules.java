package grapevine.ordering;

import grapevine.common.Json;
import grapevine.ordering.ForcedFacts.UsesFact;
import grapevine.ordering.ForcedFacts.VoucherFact;
import grapevine.ordering.Reservation.Voucher;
import java.util.Optional;

/**
 * Decides whether an order may use its voucher, and counts the use (R23). The terms of an issued
 * voucher are in a fact. The terms of a built-in voucher come with the order, because they can
 * differ between releases.
 */
final class VoucherRules {
  private final ForcedState state;

  VoucherRules(ForcedState state) {
    this.state = state;
  }

  /** Empty unless the order has a voucher whose uses are counted. */
  Optional<Voucher> voucherOf(Operation.PlaceOrder order) {
    return VoucherCode.parse(order.voucher())
        .filter(code -> issued(code).isPresent() || order.voucherUse() != null)
        .map(code -> new Voucher(code, order.customerId(), order.voucherUse()));
  }

  /** Empty when the voucher can be used, or there is none. */
  Optional<ForcedResult> refusal(Reservation wanted) {
    Voucher voucher = wanted.voucher();
    if (voucher == null) {
      return Optional.empty();
    }
    boolean isUsedUp =
        issued(voucher.code()).filter(issued -> issued.left() < 1).isPresent()
            || use(voucher).isUsedUp(uses(inAllKey(voucher)), uses(customerKey(voucher)));
    return isUsedUp
        ? Optional.of(new ForcedResult.VoucherUsedUp(voucher.code()))
        : Optional.empty();
  }

  /** Empty unless the order's discount is not that of its issued voucher. */
  Optional<ForcedResult> otherDiscount(Operation.PlaceOrder order) {
    Optional<String> code = VoucherCode.parse(order.voucher());
    return code.flatMap(this::issued)
        .filter(issued -> issued.discountOn(order.subtotalPence()) != order.discountPence())
        .map(issued -> new ForcedResult.VoucherChanged(code.get(), issued.discountPence()));
  }

  /**
   * @param times 1 to count the use, -1 to give it back, or 0
   */
  void take(Reservation reservation, int times) {
    Voucher voucher = reservation.voucher();
    if (voucher == null || times == 0) {
      return;
    }
    String key = ForcedFacts.voucherKey(voucher.code());
    issued(voucher.code()).ifPresent(issued -> state.put(key, Json.bytes(issued.plus(times))));
    VoucherUse use = use(voucher);
    if (use.inAll() != null) {
      count(inAllKey(voucher), times);
    }
    if (use.each() != null) {
      count(customerKey(voucher), times);
    }
  }

  /** The limits that have counts of their own. An issued voucher holds its count for all. */
  private VoucherUse use(Voucher voucher) {
    return issued(voucher.code())
        .map(issued -> new VoucherUse(null, issued.each()))
        .orElse(voucher.builtIn());
  }

  private Optional<VoucherFact> issued(String code) {
    return ForcedFacts.find(state, ForcedFacts.voucherKey(code), VoucherFact.class);
  }

  private void count(String key, int times) {
    state.put(key, Json.bytes(new UsesFact(uses(key) + times)));
  }

  private int uses(String key) {
    return ForcedFacts.find(state, key, UsesFact.class).map(UsesFact::uses).orElse(0);
  }

  private static String inAllKey(Voucher voucher) {
    return ForcedFacts.usesKey(voucher.code());
  }

  private static String customerKey(Voucher voucher) {
    return ForcedFacts.usesKey(voucher.code(), voucher.customerId());
  }
}

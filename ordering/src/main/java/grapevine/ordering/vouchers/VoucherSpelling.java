package grapevine.ordering.vouchers;

import grapevine.ordering.ForcedState;

/**
 * The fact that says where the dashes of a voucher's code are. It is found by the code without
 * them, because people leave them out or put them elsewhere.
 */
public record VoucherSpelling(String code) {
  /**
   * @param code as {@link VoucherCode} spells it, with dashes anywhere
   */
  public static String key(String code) {
    return "spelling/" + code.replace("-", "");
  }

  /** Keeps the spelling. Returns false if another code differs from this one only by dashes. */
  static boolean claim(ForcedState state, String code) {
    boolean isFree = state.get(key(code)).isEmpty();
    if (isFree) {
      state.keep(key(code), new VoucherSpelling(code));
    }
    return isFree;
  }
}

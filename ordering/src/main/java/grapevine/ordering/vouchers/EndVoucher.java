package grapevine.ordering.vouchers;

import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;

/**
 * Forced: no new order can have this voucher. Orders that have it keep it, and its code stays
 * taken.
 */
public record EndVoucher(String code) implements ForcedOperation {

  public EndVoucher {
    code = VoucherCode.require(code);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    String key = VoucherFacts.voucherKey(code);
    state
        .find(key, VoucherFacts.VoucherFact.class)
        .ifPresent(issued -> state.keep(key, issued.afterEnd()));
    return ForcedResult.DONE;
  }
}

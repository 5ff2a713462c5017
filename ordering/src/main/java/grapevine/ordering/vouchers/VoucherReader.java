package grapevine.ordering.vouchers;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Answer;
import grapevine.ordering.answer.FactReader;
import grapevine.ordering.catalogue.Catalogue;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.text.TypedVoucher;
import java.util.Locale;
import java.util.Optional;

/** Finds issued and built-in vouchers in one committed state. */
public record VoucherReader(CommittedState committed, FactReader facts, Catalogue catalogue) {
  public Answer answer(GetVoucher get) throws CommittedState.Outdated {
    String code = get.code();
    return catalogue.hasVoucher(code)
        ? new GetVoucher.FoundVoucher(code.strip().toUpperCase(Locale.ROOT), true, 0, 0, 0)
        : facts.voucher(meant(code).orElse(code));
  }

  /**
   * The code that differs from the typed one only by dashes. Empty if the typed one exists, or none
   * does. Front ends of the first release would not understand the answer, so they never get it.
   */
  public Optional<String> meant(String typed) throws CommittedState.Outdated {
    Optional<String> code = VoucherCode.parse(typed);
    if (code.isEmpty() || committed.level() < FeatureLevel.ABOVE_FIRST || isVoucher(code.get())) {
      return Optional.empty();
    }
    Optional<VoucherSpelling> kept =
        facts.find(VoucherSpelling.key(code.get()), VoucherSpelling.class);
    if (kept.isPresent()) {
      return Optional.of(kept.get().code());
    }
    // Built-in vouchers, and those issued before feature level 6, have no such fact.
    for (String alike : TypedVoucher.alike(code.get())) {
      if (isVoucher(alike)) {
        return Optional.of(alike);
      }
    }
    return Optional.empty();
  }

  private boolean isVoucher(String code) throws CommittedState.Outdated {
    return catalogue.hasVoucher(code) || facts.isIssued(code);
  }

  /** The limits of a built-in voucher. They apply only from a certain feature level on (R26). */
  public Optional<VoucherUse> use(String typed) throws CommittedState.Outdated {
    Optional<VoucherUse> use = catalogue.voucherUse(typed);
    return use.isPresent() && committed.level() >= FeatureLevel.ABOVE_FIRST
        ? use
        : Optional.empty();
  }
}

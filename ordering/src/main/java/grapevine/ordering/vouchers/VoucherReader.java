package grapevine.ordering.vouchers;

import grapevine.ordering.Answer;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CursorCodec;
import grapevine.ordering.text.VoucherCodeParser;
import grapevine.ordering.vouchers.VoucherStorageSchema.UsesFact;
import grapevine.ordering.vouchers.VoucherStorageSchema.VoucherFact;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Finds issued and built-in vouchers in one committed state. */
public record VoucherReader(CommittedState committed, FactReader facts, BuiltInVouchers catalogue) {
  public Answer answer(GetVoucher get) throws CommittedState.Outdated {
    String code = get.code();
    return catalogue.hasVoucher(code)
        ? new GetVoucher.FoundVoucher(code.strip().toUpperCase(Locale.ROOT), true, 0, 0, 0)
        : issuedVoucher(meant(code).orElse(code));
  }

  public Answer answer(ListVouchers query) throws CommittedState.Outdated {
    if (query.code() != null) {
      Optional<String> code = VoucherCodeNormalizer.parse(meant(query.code()).orElse(query.code()));
      List<ListVouchers.Item> found =
          code.isEmpty() ? List.of() : item(code.get()).stream().toList();
      return new ListVouchers.FoundVouchers(found, found.size(), null);
    }
    IssuedVoucherIndex list = new IssuedVoucherIndex(query.restaurantId());
    int total =
        facts
            .find(list.lengthKey(), IssuedVoucherIndex.Length.class)
            .map(IssuedVoucherIndex.Length::codes)
            .orElse(0);
    int number =
        query.cursor() == null
            ? total
            : Math.min(total, CursorCodec.decodeVoucherNumber(query.cursor()));
    List<ListVouchers.Item> items = new ArrayList<>();
    for (int read = 0; number > 0 && read < query.limit(); number--, read++) {
      Optional<IssuedVoucherIndex.Entry> entry =
          facts.find(list.entryKey(number), IssuedVoucherIndex.Entry.class);
      if (entry.isPresent()) {
        item(entry.get().code()).ifPresent(items::add);
      }
    }
    return new ListVouchers.FoundVouchers(
        items, total, number > 0 ? CursorCodec.encodeVoucherNumber(number) : null);
  }

  private Optional<ListVouchers.Item> item(String code) throws CommittedState.Outdated {
    return facts
        .find(VoucherStorageSchema.voucherKey(code), VoucherStorageSchema.VoucherFact.class)
        .map(fact -> ListVouchers.Item.of(code, fact));
  }

  /**
   * The code that differs from the typed one only by dashes. Empty if the typed one exists, or none
   * does.
   */
  public Optional<String> meant(String typed) throws CommittedState.Outdated {
    Optional<String> code = VoucherCodeNormalizer.parse(typed);
    if (code.isEmpty() || isVoucher(code.get())) {
      return Optional.empty();
    }
    Optional<CanonicalVoucherCode> kept =
        facts.find(CanonicalVoucherCode.key(code.get()), CanonicalVoucherCode.class);
    if (kept.isPresent()) {
      return Optional.of(kept.get().code());
    }
    // Built-in vouchers, and some in old data, have no such fact.
    for (String alike : VoucherCodeParser.alike(code.get())) {
      if (isVoucher(alike)) {
        return Optional.of(alike);
      }
    }
    return Optional.empty();
  }

  private boolean isVoucher(String code) throws CommittedState.Outdated {
    return catalogue.hasVoucher(code) || issued(code).isPresent();
  }

  /** The limits of a built-in voucher. */
  public Optional<VoucherUsageLimit> use(String typed) {
    return catalogue.voucher(typed).flatMap(BuiltInVoucherTerms::use);
  }

  private Answer issuedVoucher(String typed) throws CommittedState.Outdated {
    Optional<VoucherFact> issued = issued(typed);
    if (issued.isEmpty()) {
      return new Answer.NotFound("VOUCHER_UNKNOWN", "no voucher has this code; check its spelling");
    }
    VoucherFact voucher = issued.get();
    return new GetVoucher.FoundVoucher(
        VoucherCodeNormalizer.parse(typed).orElseThrow(),
        false,
        voucher.discountPence(),
        voucher.limit(),
        voucher.used());
  }

  /** The count under a key of {@link VoucherStorageSchema}. */
  public int uses(String key) throws CommittedState.Outdated {
    return facts.find(key, UsesFact.class).map(UsesFact::uses).orElse(0);
  }

  public Optional<VoucherFact> issued(String typed) throws CommittedState.Outdated {
    Optional<String> code = VoucherCodeNormalizer.parse(typed);
    return code.isEmpty()
        ? Optional.empty()
        : facts.find(VoucherStorageSchema.voucherKey(code.get()), VoucherFact.class);
  }
}

package grapevine.ordering.orders;

import grapevine.ordering.TaxRate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The rates with which a device has added tax, and the lines as it has divided their prices.
 * Today's menu has no say in either, so the order costs what the customer was charged.
 */
@NullMarked
final class ChargedTaxes {
  private final ChargedPrices charged;
  private final List<QuotedLine> lines = new ArrayList<>();
  private final Map<Integer, TaxRate> dishes = new HashMap<>();
  private final Map<Integer, List<TaxRate>> parts = new HashMap<>();
  private final List<AppliedRates.Option> options = new ArrayList<>();

  /**
   * @param listed one for each charged line, at its charged price
   */
  ChargedTaxes(ChargedPrices charged, List<QuotedLine> listed) {
    this.charged = charged;
    for (int line = 0; line < listed.size(); line++) {
      add(line, listed.get(line), charged.lines().get(line));
    }
  }

  List<QuotedLine> lines() {
    return lines;
  }

  AppliedRates rates() {
    return new AppliedRates(
        dishes,
        options,
        parts,
        TaxRate.of(charged.deliveryTaxes()),
        TaxRate.of(charged.serviceTaxes()),
        true,
        false,
        true);
  }

  /** A share that names no dish of today's meal deal is kept like an option. */
  private void add(int line, QuotedLine listed, ChargedPrices.Line sold) {
    if (!sold.taxes().isEmpty()) {
      dishes.put(line, TaxRate.of(sold.taxes()));
    }
    List<ChargedPrices.Part> rest = new ArrayList<>(sold.parts());
    List<TaxRate> rates = new ArrayList<>();
    long[] shares = new long[listed.parts().size()];
    for (QuotedLine.Part part : listed.parts()) {
      ChargedPrices.Part same =
          rest.stream()
              .filter(it -> part.itemId().equals(it.itemId()))
              .findFirst()
              .orElseGet(() -> new ChargedPrices.Part(part.name(), null, 0, sold.taxes()));
      rest.remove(same);
      shares[rates.size()] = same.unitPence();
      rates.add(TaxRate.of(same.taxes()));
    }
    parts.put(line, rates);
    for (ChargedPrices.Part part : rest) {
      options.add(
          new AppliedRates.Option(line, part.name(), part.unitPence(), TaxRate.of(part.taxes())));
    }
    lines.add(listed.pricedAt(sold.unitPricePence(), shares));
  }
}

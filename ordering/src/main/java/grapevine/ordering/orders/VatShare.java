package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.TaxRate;
import java.util.ArrayList;
import java.util.List;

/**
 * The part of a total that is taxed at one VAT rate, as API v1 shows it.
 *
 * @param percent null, like the VAT, for the tip together with all that has no stated rate
 * @param grossPence after its share of the discount, and with its VAT
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record VatShare(TaxRate percent, long grossPence, Long vatPence) {
  /** The shares of a breakdown, the highest rate first. They add up to its total. */
  public static List<VatShare> of(PriceBreakdown breakdown) {
    List<VatShare> shares = new ArrayList<>();
    for (PriceBreakdown.RateTotal total : breakdown.byRate()) {
      shares.add(new VatShare(total.rate(), total.grossPence(), total.taxPence()));
    }
    long restPence = breakdown.unratedPence() + breakdown.outsideTaxPence();
    if (restPence > 0) {
      shares.add(new VatShare(null, restPence, null));
    }
    return shares;
  }

  /** The shares of a compact breakdown. Null if there is none, or nothing in it has a rate. */
  static List<VatShare> ifRated(PriceBreakdown compact) {
    return compact != null && compact.hasRates() ? of(compact) : null;
  }
}

package grapevine.ordering.restaurants;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Bounds;
import grapevine.ordering.text.FoldedText;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How a choice is offered. Each field is not written if it does not apply.
 *
 * @param preselected true if a page selects the choice at first; else null. A quote never adds it
 * @param notWith the names of the dish's variants with which the choice cannot be had
 * @param halfPrice null unless the choice can go on the left or the right half alone
 * @param halfOf the id of the dish that the choice is half of; see {@link HalfAndHalf}. It is only
 *     shown to customers, and never stored
 */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ChoiceRules(
    @Nullable Boolean preselected,
    List<String> notWith,
    @Nullable HalfPrice halfPrice,
    @Nullable String halfOf) {
  public static final ChoiceRules NONE = new ChoiceRules(null, List.of(), null);

  /** What a choice adds on one half. The fields mean the same as those of a {@link MenuChoice}. */
  public record HalfPrice(
      long pricePence,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Long> pricesByVariant) {
    public HalfPrice {
      Bounds.pence("pricePence", pricePence);
      pricesByVariant = Variants.checkedPrices(pricesByVariant);
    }
  }

  public ChoiceRules {
    preselected = Boolean.TRUE.equals(preselected) ? true : null;
    notWith = Bounds.texts("notWith", notWith, Bounds.OPTION_CHOICES, Bounds.NAME_CHARS);
  }

  /** The rules that an owner states. */
  public ChoiceRules(
      @Nullable Boolean preselected, List<String> notWith, @Nullable HalfPrice halfPrice) {
    this(preselected, notWith, halfPrice, null);
  }

  public static ChoiceRules orNone(@Nullable ChoiceRules rules) {
    return rules == null ? NONE : rules;
  }

  /** Case and accents in the name do not matter. */
  boolean allows(String variantName) {
    return notWith.stream().noneMatch(it -> FoldedText.of(it).equals(FoldedText.of(variantName)));
  }

  /** The rules with the one price for a half that this variant has. */
  ChoiceRules pricedFor(String variantName) {
    if (halfPrice == null) {
      return this;
    }
    long pence = Variants.price(halfPrice.pricesByVariant, variantName, halfPrice.pricePence);
    return new ChoiceRules(preselected, notWith, new HalfPrice(pence, Map.of()), halfOf);
  }
}

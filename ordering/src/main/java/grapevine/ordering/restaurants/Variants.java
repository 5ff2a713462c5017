package grapevine.ordering.restaurants;

import grapevine.ordering.Bounds;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Money;
import grapevine.ordering.text.FoldedText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The prices of a dish's variants. The variants are the choices of the one option that is marked
 * {@code variants}. The dish costs as much as its cheapest variant, and each variant's {@code
 * pricePence} is the surcharge, so clients that know nothing of variants add up the right price.
 */
public final class Variants {
  private Variants() {}

  /** The variants among these options; empty if there are none. */
  public static List<MenuChoice> of(List<Menu.Option> options) {
    for (Menu.Option option : options) {
      if (option.hasVariants()) {
        return option.choices();
      }
    }
    return List.of();
  }

  /** The variant among the choices; empty if the dish has no variants, or none is chosen. */
  public static Optional<MenuChoice> chosen(Menu.Item item, List<MenuChoice> chosen) {
    for (MenuChoice variant : of(item.options())) {
      if (chosen.stream().anyMatch(choice -> choice.id().equals(variant.id()))) {
        return Optional.of(variant);
      }
    }
    return Optional.empty();
  }

  /** The options with each variant changed. */
  public static List<Menu.Option> map(List<Menu.Option> options, UnaryOperator<MenuChoice> change) {
    return options.stream()
        .map(option -> option.hasVariants() ? option.map(change) : option)
        .toList();
  }

  /** The options as the dish has them with this variant; all of them if the name is null. */
  public static List<Menu.Option> optionsFor(List<Menu.Option> options, String variantName) {
    return variantName == null
        ? options
        : options.stream().map(option -> option.forVariant(variantName)).toList();
  }

  /** Looks a variant up among a choice's prices. Case and accents in the name do not matter. */
  static long price(Map<String, Long> prices, String variantName, long otherPence) {
    Long exact = prices.get(variantName);
    if (exact != null || prices.isEmpty()) {
      return exact == null ? otherPence : exact;
    }
    String folded = FoldedText.of(variantName);
    return prices.entrySet().stream()
        .filter(price -> FoldedText.of(price.getKey()).equals(folded))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(otherPence);
  }

  /** An unmodifiable copy of a choice's prices by variant; null counts as empty. */
  static Map<String, Long> checkedPrices(Map<String, Long> prices) {
    if (prices == null || prices.isEmpty()) {
      return Map.of();
    }
    Bounds.texts(
        "pricesByVariant", List.copyOf(prices.keySet()), Bounds.OPTION_CHOICES, Bounds.NAME_CHARS);
    Bounds.list("pricesByVariant", new ArrayList<>(prices.values()), Bounds.OPTION_CHOICES)
        .forEach(pence -> Bounds.pence("pricesByVariant", pence));
    return Collections.unmodifiableMap(new TreeMap<>(prices));
  }

  /** Gives a full price to each variant that states only its surcharge. */
  static List<Menu.Option> withFullPrices(List<Menu.Option> options, long dishPence) {
    return map(
        options,
        variant ->
            variant.fullPrice() != null
                ? variant
                : variant.withFullPrice(
                    new Menu.FullPrice(Money.sum(dishPence, variant.pricePence()), null)));
  }

  /** The lowest full price for this service; empty without variants. */
  static OptionalLong lowest(List<MenuChoice> variants, FulfilmentType service) {
    return variants.stream().mapToLong(variant -> variant.fullPrice().pence(service)).min();
  }

  /** Sets each variant's surcharge to what it costs more than the dish. */
  static List<Menu.Option> withSurcharges(
      List<Menu.Option> options, long dishPence, FulfilmentType service) {
    return map(
        options, variant -> variant.withPrice(variant.fullPrice().pence(service) - dishPence));
  }
}

package grapevine.client.json;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A dish in a menu response. Customers and the restaurant's owner each receive only some of the
 * fields.
 *
 * @param portionsLeft null if the restaurant does not count portions
 */
public record Dish(
    String id,
    String name,
    String category,
    String description,
    long pricePence,
    List<String> diet,
    List<String> allergens,
    boolean allergensStated,
    Boolean inStock,
    Boolean onMenu,
    Integer portionsLeft,
    String backAt,
    List<Option> options,
    Rules rules,
    List<String> someVariantsContain,
    boolean outsideHours,
    boolean needsTaxRate,
    List<String> choicesNeedingTaxRate) {
  /** A group of choices, of which the dearest {@code free} ones cost nothing. */
  public record Option(
      String name,
      int min,
      int max,
      List<Choice> choices,
      boolean variants,
      boolean repeatable,
      int free) {
    /** The choices that the variant among the chosen ones has. */
    public List<Choice> offeredWith(List<Choice> chosen) {
      return choices.stream().filter(choice -> choice.isOfferedWith(chosen)).toList();
    }

    /** What those of the chosen ones that belong to this option add to the price. */
    public long pence(List<Choice> chosen) {
      return chosen.stream()
          .filter(it -> choices.stream().anyMatch(it::isSameAs))
          .map(it -> it.priceWith(chosen))
          .sorted(Comparator.reverseOrder())
          .skip(free)
          .mapToLong(Long::longValue)
          .sum();
    }
  }

  /** How a choice is offered. {@code halfPrice} is null unless it can go on one half. */
  public record ChoiceRules(boolean preselected, List<String> notWith, HalfPrice halfPrice) {
    public ChoiceRules {
      notWith = notWith == null ? List.of() : notWith;
    }
  }

  /** What a choice adds on one half. */
  public record HalfPrice(long pricePence, Map<String, Long> pricesByVariant) {}

  /** The conditions on which a dish is sold. A field is null if it does not apply. */
  public record Rules(Availability availability, Long collectionPricePence, boolean adultsOnly) {}

  /** When a dish can be ordered. An empty field does not limit it. */
  public record Availability(String line, List<String> services) {}

  /** What a dish costs as one variant. */
  public record FullPrice(long pricePence, Long collectionPricePence) {}

  /** Marks a choice that has run out. */
  public record SoldOut(String backAt) {}

  /**
   * One choice of a dish option. {@code diet} and {@code allergens} are null if the restaurant has
   * not declared them. {@code max} is null unless the choice has a limit of its own.
   */
  public record Choice(
      String id,
      String name,
      long pricePence,
      @JsonSetter(nulls = Nulls.SET) List<String> diet,
      @JsonSetter(nulls = Nulls.SET) List<String> allergens,
      Boolean onMenu,
      FullPrice fullPrice,
      Map<String, Long> pricesByVariant,
      SoldOut soldOut,
      ChoiceRules rules,
      Integer max) {
    public Choice {
      rules = rules == null ? new ChoiceRules(false, List.of(), null) : rules;
    }

    /**
     * The choice with the id, name and prices that it has on one half; empty if it cannot go there.
     *
     * @param side left or right
     */
    public Optional<Choice> onHalf(String side) {
      return Optional.ofNullable(rules.halfPrice)
          .map(
              half ->
                  new Choice(
                      id + "@" + side,
                      name + " (" + side + " half)",
                      half.pricePence,
                      diet,
                      allergens,
                      onMenu,
                      null,
                      half.pricesByVariant,
                      soldOut,
                      rules,
                      max));
    }

    /** Whether this is that choice of the menu, on any side. */
    public boolean isSameAs(Choice listed) {
      return id.equals(listed.id) || id.startsWith(listed.id + "@");
    }

    private boolean isOfferedWith(List<Choice> chosen) {
      return chosen.stream()
          .filter(variant -> variant.fullPrice != null)
          .noneMatch(variant -> rules.notWith.stream().anyMatch(variant.name::equalsIgnoreCase));
    }

    /** What the choice adds to the price, with the variant that is among the chosen ones. */
    public long priceWith(List<Choice> chosen) {
      for (Choice variant : chosen) {
        for (Map.Entry<String, Long> price : pricesByVariant.entrySet()) {
          if (variant.fullPrice != null && variant.name.equalsIgnoreCase(price.getKey())) {
            return price.getValue();
          }
        }
      }
      return pricePence;
    }

    public boolean isOnMenu() {
      return onMenu == null || onMenu;
    }
  }

  /** Whether some variant costs more than the dish's price. */
  public boolean hasDearerVariants() {
    return options.stream()
        .filter(Option::variants)
        .flatMap(option -> option.choices().stream())
        .anyMatch(variant -> variant.pricePence() > 0);
  }

  public boolean isInStock() {
    return inStock == null || inStock;
  }

  public boolean isOnMenu() {
    return onMenu == null || onMenu;
  }
}

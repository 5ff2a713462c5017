package grapevine.ordering.restaurants;

import grapevine.ordering.FulfilmentType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Reads meal deals: dishes whose choices stand for other dishes of the menu. A deal stores only
 * references, so it always has the stock, allergens and prices that those dishes have now.
 */
public final class MealDeals {
  private MealDeals() {}

  /**
   * The dish that a choice stands for.
   *
   * @param variant the named variant, or nothing; as a list, because it is the dish's choices
   */
  public record Part(Menu.Entry entry, List<MenuChoice> variant) {
    public Menu.Item item() {
      return entry.item();
    }

    /** Null if the part can be had at this time. */
    public Menu.SoldOut soldOutAt(long atMillis) {
      Menu.Item now = item().at(atMillis);
      if (!now.inStock()) {
        return new Menu.SoldOut(now.backAt());
      }
      return Variants.chosen(now, variant).map(MenuChoice::soldOut).orElse(null);
    }

    /** What the part costs on its own. */
    public long pence(FulfilmentType service) {
      Menu.Item dish = item().pricedFor(service);
      return dish.pricePence()
          + Variants.chosen(dish, variant).map(MenuChoice::pricePence).orElse(0L);
    }

    /**
     * The dish with the options that a deal asks for, priced for the named variant. Choices that
     * stand for further dishes are left out, so that parts have no parts.
     */
    public Menu.Item asked() {
      List<Menu.Option> options = new ArrayList<>();
      String variantName = variant.isEmpty() ? null : variant.get(0).name();
      for (Menu.Option option : Variants.optionsFor(item().options(), variantName)) {
        if (variant.isEmpty() || !option.hasVariants()) {
          options.add(
              option.withChoices(
                  option.choices().stream().filter(choice -> choice.dish() == null).toList()));
        }
      }
      return item()
          .with(
              options, item().allergens(), item().someVariantsContain(), item().allergensStated());
    }

    /** The diets of the part with these of its own choices. */
    public List<String> diet(List<MenuChoice> chosen) {
      return DietaryInfo.diet(item(), withVariant(chosen));
    }

    public DietaryInfo.Allergens allergens(List<MenuChoice> chosen) {
      return DietaryInfo.allergens(item(), withVariant(chosen));
    }

    /** Until a variant is named or chosen, the part can be any of them. */
    private List<MenuChoice> withVariant(List<MenuChoice> chosen) {
      boolean isOpen = variant.isEmpty() && Variants.chosen(item(), chosen).isEmpty();
      return Stream.concat(
              (isOpen ? Variants.of(item().options()) : variant).stream(), chosen.stream())
          .toList();
    }

    /** The allergens that the choices of its required options can add. */
    private List<String> inRequiredOptions() {
      return item().options().stream()
          .filter(option -> option.min() > 0 && !option.hasVariants())
          .flatMap(option -> option.choices().stream())
          .flatMap(choice -> Stream.ofNullable(choice.allergens()).flatMap(List::stream))
          .toList();
    }
  }

  /** Whether the customer must choose at least one other dish with this one. */
  public static boolean isDeal(List<Menu.Option> options) {
    return options.stream().anyMatch(option -> option.min() > 0 && option.namesDishes());
  }

  /**
   * Empty if the choice names no dish, or one that has left the menu, lost the variant or become a
   * deal itself.
   */
  public static Optional<Part> partOf(Menu menu, MenuChoice choice) {
    Menu.DishReference named = choice.dish();
    Optional<Menu.Entry> entry =
        named == null
            ? Optional.empty()
            : menu.find(named.itemId()).filter(it -> !isDeal(it.item().options()));
    if (entry.isEmpty() || named.variantId() == null) {
      return entry.map(it -> new Part(it, List.of()));
    }
    return Variants.of(entry.get().item().options()).stream()
        .filter(variant -> variant.id().equals(named.variantId()))
        .findFirst()
        .map(variant -> new Part(entry.get(), List.of(variant)));
  }

  /** What the ids of a part's own choices begin with, for the part at this index of the choices. */
  public static String prefix(int partIndex) {
    return partIndex + "/";
  }

  /** The ids of the dishes in one portion: the dish itself, each chosen part, and their halves. */
  public static List<String> dishesIn(Menu menu, String itemId, List<String> choiceIds) {
    List<String> ids = new ArrayList<>(List.of(itemId));
    ids.addAll(HalfAndHalf.dishesIn(menu, itemId, choiceIds, ""));
    for (Menu.Option option : menu.find(itemId).map(it -> it.item().options()).orElse(List.of())) {
      for (MenuChoice choice : option.choices()) {
        for (int i = 0; choice.dish() != null && i < choiceIds.size(); i++) {
          if (choice.id().equals(choiceIds.get(i))) {
            ids.add(choice.dish().itemId());
            ids.addAll(HalfAndHalf.dishesIn(menu, choice.dish().itemId(), choiceIds, prefix(i)));
          }
        }
      }
    }
    return ids;
  }

  /** The menu as customers see it, with each deal as in {@link #resolved}. */
  static Menu shown(Menu menu, long atMillis) {
    return menu.map(
        (category, item) ->
            namesDishes(item) ? withAllergensOfParts(menu, resolved(menu, item, atMillis)) : item);
  }

  private static boolean namesDishes(Menu.Item item) {
    return item.options().stream().anyMatch(Menu.Option::namesDishes);
  }

  /**
   * The dish with the diets, allergens and sold-out state of the dishes that its choices name.
   * Choices without a {@link #partOf part} are left out, and a deal with too few choices is sold
   * out. Any other dish stays the same object.
   */
  public static Menu.Item resolved(Menu menu, Menu.Item item, long atMillis) {
    if (!namesDishes(item)) {
      return item;
    }
    List<Menu.Option> options = new ArrayList<>();
    for (Menu.Option option : item.options()) {
      List<MenuChoice> choices = new ArrayList<>();
      for (MenuChoice choice : option.choices()) {
        if (choice.dish() == null) {
          choices.add(choice);
        } else {
          partOf(menu, choice).ifPresent(part -> choices.add(like(part, choice, atMillis)));
        }
      }
      options.add(option.withChoices(choices));
    }
    return item.with(options, item.allergens(), item.someVariantsContain(), item.allergensStated())
        .at(atMillis);
  }

  private static MenuChoice like(Part part, MenuChoice choice, long atMillis) {
    DietaryInfo.Allergens allergens = part.allergens(List.of());
    return choice
        .withClaims(
            part.diet(List.of()), allergens.notStatedFor().isEmpty() ? allergens.contains() : null)
        .withSoldOut(choice.soldOut() != null ? choice.soldOut() : part.soldOutAt(atMillis));
  }

  /** A deal contains what all choices of a required option contain, and may contain the rest. */
  private static Menu.Item withAllergensOfParts(Menu menu, Menu.Item deal) {
    Set<String> always = new TreeSet<>(deal.allergens());
    Set<String> sometimes = new TreeSet<>(deal.someVariantsContain());
    for (Menu.Option option : deal.options()) {
      if (option.min() > 0 && option.namesDishes()) {
        List<List<String>> known =
            option.choices().stream()
                .map(
                    choice ->
                        partOf(menu, choice)
                            .map(part -> part.allergens(List.of()).contains())
                            .orElse(Objects.requireNonNullElse(choice.allergens(), List.of())))
                .toList();
        known.forEach(sometimes::addAll);
        for (MenuChoice choice : option.choices()) {
          partOf(menu, choice).ifPresent(part -> sometimes.addAll(part.inRequiredOptions()));
        }
        known.get(0).stream()
            .filter(allergen -> known.stream().allMatch(each -> each.contains(allergen)))
            .forEach(always::add);
      }
    }
    sometimes.removeAll(always);
    return deal.with(
        deal.options(), List.copyOf(always), List.copyOf(sometimes), statesAllergens(menu, deal));
  }

  /**
   * Whether the allergens are stated for every dish that the deal may have, and for the rest of it.
   */
  private static boolean statesAllergens(Menu menu, Menu.Item deal) {
    List<Menu.Option> required = deal.options().stream().filter(it -> it.min() > 0).toList();
    List<MenuChoice> choices = required.stream().flatMap(it -> it.choices().stream()).toList();
    if (choices.stream().anyMatch(choice -> choice.dish() != null && choice.allergens() == null)) {
      return false;
    }
    if (Boolean.TRUE.equals(deal.allergensStated())) {
      return true;
    }
    // As in a quote, a deal that costs more than its parts is taken to contain something else too.
    return isDeal(deal.options())
        && choices.stream().allMatch(choice -> choice.dish() != null)
        && Stream.of(FulfilmentType.values())
            .allMatch(
                service ->
                    deal.pricedFor(service).pricePence()
                        <= required.stream().mapToLong(it -> leastWorth(menu, it, service)).sum());
  }

  /** Whether the parts of a deal always share its whole price, which then has their tax rates. */
  static boolean costsOnlyItsParts(Menu menu, Menu.Item deal) {
    boolean hasPaidExtras =
        deal.options().stream()
            .flatMap(option -> option.choices().stream())
            .anyMatch(choice -> choice.dish() == null && choice.hasPrice());
    if (!isDeal(deal.options()) || hasPaidExtras) {
      return false;
    }
    for (FulfilmentType service : FulfilmentType.values()) {
      long worth = 0;
      for (Menu.Option option : deal.options()) {
        long least =
            option.choices().stream()
                .mapToLong(
                    it ->
                        partOf(menu, it)
                            .map(part -> part.pence(service) - it.pricePence())
                            .orElse(0L))
                .min()
                .orElse(0);
        worth += least * (least < 0 ? option.max() : option.min());
      }
      if (deal.pricedFor(service).pricePence() > worth) {
        return false;
      }
    }
    return true;
  }

  /** The least that the required parts of an option cost on their own, less their surcharges. */
  private static long leastWorth(Menu menu, Menu.Option option, FulfilmentType service) {
    return option.min()
        * option.choices().stream()
            .mapToLong(it -> partOf(menu, it).orElseThrow().pence(service) - it.pricePence())
            .min()
            .orElse(0);
  }
}

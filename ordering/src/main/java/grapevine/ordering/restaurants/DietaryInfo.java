package grapevine.ordering.restaurants;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The diets and allergens of a dish combined with its choices. A dietary claim is made only if it
 * was stated for the dish and every chosen extra: extra cheese on a vegan pizza adds milk, so the
 * pizza is no longer vegan. A topping without dietary information leaves the allergens incomplete,
 * but it never hides those that are known. Choosing a size does not change the dietary information:
 * a large vegan pizza is vegan. A chosen variant's information replaces the dish's, and so does
 * that of chosen halves.
 */
public final class DietaryInfo {
  private static final String VEGETARIAN = "vegetarian";
  private static final String VEGAN = "vegan";

  private DietaryInfo() {}

  /**
   * What is known of a dish with its choices.
   *
   * @param notStatedFor the names of the dish and the choices whose allergens nobody has stated. If
   *     there are any, the food may contain more
   */
  public record Allergens(List<String> contains, List<String> notStatedFor) {
    public Allergens {
      contains = List.copyOf(contains);
      notStatedFor = List.copyOf(notStatedFor);
    }
  }

  /**
   * What holds for all variants of a dish.
   *
   * @param inSome the allergens that only some variants contain
   */
  record Common(List<String> diet, List<String> allergens, Boolean isStated, List<String> inSome) {}

  public static List<String> diet(Menu.Item item, List<MenuChoice> chosen) {
    Optional<MenuChoice> variant = Variants.chosen(item, chosen);
    Optional<MenuChoice> first = firstHalf(chosen).or(() -> variant);
    List<String> base = first.isPresent() ? first.get().diet() : item.diet();
    return suited(base, extras(item, chosen, variant));
  }

  /** Those of the base diets that every choice suits. */
  public static List<String> suited(List<String> base, List<MenuChoice> choices) {
    List<String> suited =
        DishDetails.DIETS.stream()
            .filter(diet -> suits(base, diet))
            .filter(diet -> choices.stream().allMatch(choice -> suits(choice.diet(), diet)))
            .toList();
    boolean isVegetarianToldApart = !suited.contains(VEGAN) || base.contains(VEGETARIAN);
    return isVegetarianToldApart
        ? suited
        : suited.stream().filter(diet -> !diet.equals(VEGETARIAN)).toList();
  }

  /** What vegans eat suits vegetarians, too. */
  public static boolean suits(List<String> stated, String diet) {
    return stated != null
        && (stated.contains(diet) || (diet.equals(VEGETARIAN) && stated.contains(VEGAN)));
  }

  public static Allergens allergens(Menu.Item item, List<MenuChoice> chosen) {
    Optional<MenuChoice> variant = Variants.chosen(item, chosen);
    Set<String> contains = new TreeSet<>(item.allergens());
    List<String> notStatedFor = new ArrayList<>();
    List<MenuChoice> parts = new ArrayList<>(extras(item, chosen, variant));
    if (firstHalf(chosen).isEmpty()) {
      if (variant.isPresent()) {
        parts.add(0, variant.get());
      } else if (!Boolean.TRUE.equals(item.allergensStated())
          || !item.someVariantsContain().isEmpty()) {
        notStatedFor.add(item.name());
      }
    }
    for (MenuChoice part : parts) {
      if (part.allergens() == null) {
        notStatedFor.add(part.name());
      } else {
        contains.addAll(part.allergens());
      }
    }
    return new Allergens(List.copyOf(contains), notStatedFor.stream().distinct().toList());
  }

  private static Optional<MenuChoice> firstHalf(List<MenuChoice> chosen) {
    return chosen.stream().filter(choice -> choice.halfOf() != null).findFirst();
  }

  private static List<MenuChoice> extras(
      Menu.Item item, List<MenuChoice> chosen, Optional<MenuChoice> variant) {
    return chosen.stream()
        .filter(choice -> variant.isEmpty() || !choice.id().equals(variant.get().id()))
        .filter(choice -> !DishSizeDetector.isSameFood(item, choice))
        .toList();
  }

  /**
   * A variant with all that is known of it. It contains the dish's allergens too. A size takes from
   * the dish and the other sizes what it does not state, because they are the same food. "Chicken"
   * may differ from the dish in unknown ways.
   */
  static MenuChoice inFull(StaffDishView dish, MenuChoice variant) {
    boolean isSize = DishSizeDetector.isAmount(variant.name());
    List<String> own = variant.allergens() == null && isSize ? inSizes(dish) : variant.allergens();
    Set<String> all = new TreeSet<>(dish.allergens());
    boolean addsAllergens = own != null && all.addAll(own);
    boolean isStated = own != null || (isSize && Boolean.TRUE.equals(dish.allergensStated()));
    return variant.withClaims(
        variant.diet() == null && isSize && !addsAllergens ? dish.diet() : variant.diet(),
        isStated ? List.copyOf(all) : null);
  }

  /** The allergens that any size states; null if no size states its allergens. */
  private static List<String> inSizes(StaffDishView dish) {
    List<List<String>> stated =
        Variants.of(dish.options()).stream()
            .filter(
                variant -> variant.allergens() != null && DishSizeDetector.isAmount(variant.name()))
            .map(MenuChoice::allergens)
            .toList();
    return stated.isEmpty() ? null : stated.stream().flatMap(List::stream).toList();
  }

  /**
   * @param variants each {@link #inFull}; empty for a dish without variants
   */
  static Common common(StaffDishView dish, List<MenuChoice> variants) {
    if (variants.isEmpty()) {
      return new Common(dish.diet(), dish.allergens(), dish.allergensStated(), List.of());
    }
    List<List<String>> known =
        variants.stream()
            .map(variant -> Objects.requireNonNullElse(variant.allergens(), dish.allergens()))
            .toList();
    Map<Boolean, List<String>> isInAll =
        known.stream()
            .flatMap(List::stream)
            .distinct()
            .sorted()
            .collect(
                Collectors.partitioningBy(
                    allergen -> known.stream().allMatch(each -> each.contains(allergen))));
    return new Common(
        suited(variants.get(0).diet(), variants),
        isInAll.get(true),
        variants.stream().allMatch(variant -> variant.allergens() != null),
        isInAll.get(false));
  }
}

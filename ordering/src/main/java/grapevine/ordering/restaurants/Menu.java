package grapevine.ordering.restaurants;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonView;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.migration.MadeUpClaims;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A restaurant's menu. The flag {@code demo} marks invented dishes, whose allergen information
 * nobody may rely on.
 *
 * @param taxAdded true in an answer for a restaurant that adds tax to these prices; else null
 * @param orderedAhead by dish: the {@link PromisedPortions} for days that have not begun. They are
 *     still among the portions that are left. Null if there are none, and outside of answers
 */
public record Menu(
    String restaurantId,
    boolean demo,
    List<Category> categories,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean taxAdded,
    @JsonInclude(JsonInclude.Include.NON_NULL) @JsonView(FeatureLevel.Level13.class)
        Map<String, Long> orderedAhead) {
  public Menu {
    categories = MenuIndex.of(categories);
  }

  public Menu(String restaurantId, boolean demo, List<Category> categories) {
    this(restaurantId, demo, categories, null, null);
  }

  Menu withTaxAdded() {
    return new Menu(restaurantId, demo, categories, true, orderedAhead);
  }

  Menu withOrderedAhead(Map<String, Long> portions) {
    return portions.isEmpty() ? this : new Menu(restaurantId, demo, categories, taxAdded, portions);
  }

  /** Finds a dish without reading the others. */
  public Optional<Entry> find(String itemId) {
    return MenuIndex.of(categories).find(itemId);
  }

  /** The menu for quotes that waive the hours of dishes and headings. */
  Menu waivingHours() {
    return new Menu(
        restaurantId, demo, MenuIndex.of(categories).waivingHours(), taxAdded, orderedAhead);
  }

  /** The menu at this time: what had run out can be back, and dishes can be outside their hours. */
  public Menu at(long atMillis, ZoneId zone) {
    return map((category, item) -> item.at(atMillis, zone, category.availability()));
  }

  /** Orders are priced from a menu with kitchen names. No answer may contain that menu. */
  Menu withoutKitchenNames() {
    return map((category, item) -> item.withoutKitchenNames());
  }

  /** The menu with each dish changed. It is the same object if every dish stays the same object. */
  Menu map(BiFunction<Category, Item, Item> change) {
    List<Category> changed =
        mapped(
            categories,
            category -> {
              List<Item> items = mapped(category.items(), item -> change.apply(category, item));
              return items == category.items()
                  ? category
                  : new Category(category.name(), items, category.availability());
            });
    return changed == categories
        ? this
        : new Menu(restaurantId, demo, changed, taxAdded, orderedAhead);
  }

  /** Returns the same list if nothing changes, because most menus never do and are read often. */
  private static <T> List<T> mapped(List<T> all, UnaryOperator<T> change) {
    List<T> changed = all;
    for (int i = 0; i < all.size(); i++) {
      T next = change.apply(all.get(i));
      if (next != all.get(i)) {
        changed = changed == all ? new ArrayList<>(all) : changed;
        changed.set(i, next);
      }
    }
    return changed;
  }

  /**
   * A dish and its heading.
   *
   * @param isNameShared whether another dish of the menu has the same name
   * @param limits those of the heading and of the dish. An order must satisfy all of them
   */
  public record Entry(
      Category category, Item item, boolean isNameShared, List<Availability> limits) {
    public Entry(Category category, Item item, boolean isNameShared) {
      this(
          category,
          item,
          isNameShared,
          Stream.of(category.availability(), DishRules.orNone(item.rules()).availability())
              .filter(Objects::nonNull)
              .toList());
    }

    Entry withoutHours() {
      return new Entry(
          category,
          item,
          isNameShared,
          limits.stream().map(limit -> new Availability(null, limit.services())).toList());
    }
  }

  /**
   * A heading and its dishes in the restaurant's order.
   *
   * @param availability null if the heading does not limit its dishes
   */
  public record Category(
      String name,
      List<Item> items,
      @JsonInclude(JsonInclude.Include.NON_NULL) Availability availability) {
    public Category {
      items = List.copyOf(items);
      availability = Availability.orNull(availability);
    }

    public Category(String name, List<Item> items) {
      this(name, items, null);
    }
  }

  /**
   * A dish; the id is unique within the restaurant. The price of a dish with {@link Variants} is
   * the lowest one, and its diets and allergens are those that hold for all variants.
   *
   * @param portionsLeft null, and not shown, unless they are limited
   * @param options the dish's own options, and then its shared option groups
   * @param description null if there is none
   * @param allergensStated whether somebody has stated the allergens. If not, an empty list does
   *     not mean that there are none.
   * @param backAt when a dish that has run out can be had again; null if that is not known
   * @param rules null if there are none
   * @param someVariantsContain the allergens that some variants contain, but not all
   * @param outsideHours true if the hours of the dish or its heading exclude the time for which the
   *     menu was read; else null
   * @param number short text, such as "18a"; null if the dish has none
   * @param kitchenName what the cooks call the dish; null if they use its name
   */
  public record Item(
      String id,
      String name,
      long pricePence,
      List<String> diet,
      List<String> allergens,
      boolean inStock,
      @JsonInclude(JsonInclude.Include.NON_NULL) Integer portionsLeft,
      List<Option> options,
      @JsonInclude(JsonInclude.Include.NON_NULL) String description,
      @JsonInclude(JsonInclude.Include.NON_NULL) Boolean allergensStated,
      @JsonInclude(JsonInclude.Include.NON_NULL) String backAt,
      @JsonInclude(JsonInclude.Include.NON_NULL) DishRules rules,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> someVariantsContain,
      @JsonInclude(JsonInclude.Include.NON_NULL) Boolean outsideHours,
      @JsonInclude(JsonInclude.Include.NON_NULL) String number,
      @JsonInclude(JsonInclude.Include.NON_NULL) String kitchenName) {
    public Item {
      diet = List.copyOf(diet);
      allergens = List.copyOf(allergens);
      options = MadeUpClaims.removeFrom(options);
      rules = DishRules.orNull(rules);
      someVariantsContain = Bounds.list("allergens", someVariantsContain, Integer.MAX_VALUE);
      outsideHours = Boolean.TRUE.equals(outsideHours) ? true : null;
    }

    /** A dish without rules and variants. */
    public Item(
        String id,
        String name,
        long pricePence,
        List<String> diet,
        List<String> allergens,
        boolean inStock,
        Integer portionsLeft,
        List<Option> options,
        String description,
        Boolean allergensStated,
        String backAt) {
      this(
          id,
          name,
          pricePence,
          diet,
          allergens,
          inStock,
          portionsLeft,
          options,
          description,
          allergensStated,
          backAt,
          null,
          List.of(),
          null,
          null,
          null);
    }

    /** The same dish while only so many portions are left. */
    public Item limitedTo(int portions) {
      return with(pricePence, options, inStock && portions > 0, portions, backAt, outsideHours);
    }

    /**
     * The dish at this time: the dish or a choice that had run out can be back. A dish is sold out
     * while too few choices of a required option are left.
     */
    public Item at(long atMillis) {
      List<Option> current = mapped(options, option -> option.at(atMillis));
      boolean isBack = backAt != null && Rfc3339.toMillis(backAt) <= atMillis;
      boolean hasChoices = true;
      for (Option option : current) {
        hasChoices &= !option.lacksChoices();
      }
      if (!isBack && hasChoices && current == options) {
        return this;
      }
      return with(
          pricePence,
          current,
          (inStock || isBack) && hasChoices,
          portionsLeft,
          isBack || !hasChoices ? null : backAt,
          outsideHours);
    }

    private Item at(long atMillis, ZoneId zone, Availability ofHeading) {
      Availability own = DishRules.orNone(rules).availability();
      Item now = at(atMillis);
      boolean isServed =
          (own == null || own.covers(atMillis, zone))
              && (ofHeading == null || ofHeading.covers(atMillis, zone));
      return isServed
          ? now
          : now.with(pricePence, now.options, now.inStock, portionsLeft, now.backAt, true);
    }

    /** The dish with the price, and the surcharges of variants, that this service has. */
    public Item pricedFor(FulfilmentType service) {
      Long pence = DishRules.orNone(rules).collectionPricePence();
      if (pence == null || service != FulfilmentType.COLLECTION) {
        return this;
      }
      List<Option> priced = Variants.withSurcharges(options, pence, service);
      return with(pence, priced, inStock, portionsLeft, backAt, outsideHours);
    }

    /** The meal deal with what it takes from other dishes. */
    Item with(List<Option> offered, List<String> inAll, List<String> inSome, Boolean isStated) {
      return new Item(
          id,
          name,
          pricePence,
          diet,
          inAll,
          inStock,
          portionsLeft,
          offered,
          description,
          isStated,
          backAt,
          rules,
          inSome,
          outsideHours,
          number,
          kitchenName);
    }

    private Item with(
        long pence,
        List<Option> offered,
        boolean isInStock,
        Integer portions,
        String back,
        Boolean isOutsideHours) {
      return new Item(
          id,
          name,
          pence,
          diet,
          allergens,
          isInStock,
          portions,
          offered,
          description,
          allergensStated,
          back,
          rules,
          someVariantsContain,
          isOutsideHours,
          number,
          kitchenName);
    }

    private Item withoutKitchenNames() {
      List<Option> shown = mapped(options, option -> option.map(it -> it.withKitchenName(null)));
      return kitchenName == null && shown == options
          ? this
          : new Item(
              id,
              name,
              pricePence,
              diet,
              allergens,
              inStock,
              portionsLeft,
              shown,
              description,
              allergensStated,
              backAt,
              rules,
              someVariantsContain,
              outsideHours,
              number,
              null);
    }
  }

  /**
   * A group of choices for a dish. The customer must pick from {@code min} to {@code max} choices.
   * A shared option group is an option too; see {@link OptionGroupIds}.
   *
   * @param variants true if the choices are the dish's {@link Variants}; else null, and not written
   * @param repeatable true if any choice can be taken several times; else null, and not written
   * @param half null unless the option is one half of a {@link HalfAndHalf half-and-half dish}
   * @param free how many choices are included in the dish's price; null if none are. Variants and
   *     halves are never free
   */
  public record Option(
      String id,
      String name,
      int min,
      int max,
      List<MenuChoice> choices,
      @JsonInclude(JsonInclude.Include.NON_NULL) Boolean variants,
      @JsonInclude(JsonInclude.Include.NON_NULL) Boolean repeatable,
      @JsonInclude(JsonInclude.Include.NON_NULL) HalfPricing half,
      @JsonInclude(JsonInclude.Include.NON_NULL) Integer free) {
    public Option {
      Bounds.required("id", id, Bounds.ID_CHARS);
      Bounds.required("name", name, Bounds.NAME_CHARS);
      choices = Bounds.list("choices", choices, Bounds.OPTION_CHOICES);
      variants = Boolean.TRUE.equals(variants) ? true : null;
      repeatable = Boolean.TRUE.equals(repeatable) ? true : null;
      free = variants == null && half == null ? MenuChoice.countOrNull("free", free) : null;
      if (variants != null && (min != 1 || max != 1)) {
        throw new IllegalArgumentException("exactly one variant must be chosen");
      }
      if (half != null && (min != 1 || max != 1 || variants != null)) {
        throw new IllegalArgumentException("exactly one dish must be chosen for a half");
      }
    }

    /** An option without free choices. */
    public Option(
        String id,
        String name,
        int min,
        int max,
        List<MenuChoice> choices,
        Boolean variants,
        Boolean repeatable,
        HalfPricing half) {
      this(id, name, min, max, choices, variants, repeatable, half, null);
    }

    /** An option without repeats, halves or free choices. */
    public Option(
        String id, String name, int min, int max, List<MenuChoice> choices, Boolean variants) {
      this(id, name, min, max, choices, variants, null, null);
    }

    /** An option whose choices are not variants. */
    public Option(String id, String name, int min, int max, List<MenuChoice> choices) {
      this(id, name, min, max, choices, null);
    }

    public boolean hasVariants() {
      return variants != null;
    }

    /** Whether a choice stands for the whole of another dish; see {@link MealDeals}. */
    public boolean namesDishes() {
      for (MenuChoice choice : choices) {
        if (choice.dish() != null) {
          return half == null;
        }
      }
      return false;
    }

    /** "Any two pizzas" in a meal deal can always be the same pizza twice. */
    public boolean mayRepeat(MenuChoice choice) {
      return repeatable != null || choice.dish() != null;
    }

    /** How often the choice can be taken. */
    public int mostOf(MenuChoice choice) {
      return mayRepeat(choice) ? Math.min(max, Objects.requireNonNullElse(choice.max(), max)) : 1;
    }

    /** Whether the choices that are in stock, each within its limit, are enough for {@code min}. */
    public boolean canBeFilled() {
      long left = 0;
      for (int i = 0; i < choices.size() && left < min; i++) {
        left += choices.get(i).soldOut() == null ? mostOf(choices.get(i)) : 0;
      }
      return left >= min;
    }

    public Option withFree(Integer count) {
      return new Option(id, name, min, max, choices, variants, repeatable, half, count);
    }

    public Option withChoices(List<MenuChoice> others) {
      return others == choices
          ? this
          : new Option(id, name, min, max, others, variants, repeatable, half, free);
    }

    /**
     * The option with the choices and prices of this variant. If the variant has none of its
     * choices, the option is not required.
     */
    public Option forVariant(String variantName) {
      if (hasVariants()) {
        return this;
      }
      List<MenuChoice> offered = new ArrayList<>();
      for (MenuChoice choice : choices) {
        if (choice.rules() == null || choice.rules().allows(variantName)) {
          offered.add(choice.pricedFor(variantName));
        }
      }
      int least = offered.isEmpty() && !choices.isEmpty() ? 0 : min;
      return new Option(id, name, least, max, offered, null, repeatable, half, free);
    }

    /** The option with each choice changed. */
    public Option map(UnaryOperator<MenuChoice> change) {
      return withChoices(mapped(choices, change));
    }

    /** Without the choices' sold-out switches, which an edit does not carry. */
    public Option asStored() {
      return map(choice -> choice.withSoldOut(null));
    }

    /** The option without the choices that are off the menu. */
    Option onMenu() {
      List<MenuChoice> shown = choices.stream().filter(MenuChoice::isOnMenu).toList();
      return shown.size() == choices.size() ? this : withChoices(shown);
    }

    /** The option at this time: a choice that had run out can be back. */
    Option at(long atMillis) {
      return map(
          choice ->
              choice.soldOut() != null && choice.soldOut().isOverAt(atMillis)
                  ? choice.withSoldOut(null)
                  : choice);
    }

    /** An option that some variants do not have cannot sell out the whole dish. */
    private boolean lacksChoices() {
      return !canBeFilled()
          && (choices.isEmpty() || choices.stream().anyMatch(MenuChoice::isForAllVariants));
    }
  }

  /**
   * What a dish costs as one of its variants.
   *
   * @param collectionPricePence null if collection costs the same
   */
  public record FullPrice(
      long pricePence, @JsonInclude(JsonInclude.Include.NON_NULL) Long collectionPricePence) {
    public FullPrice {
      Bounds.pence("pricePence", pricePence);
      if (collectionPricePence != null) {
        Bounds.pence("collectionPricePence", collectionPricePence);
      }
    }

    public long pence(FulfilmentType service) {
      boolean isCollected = service == FulfilmentType.COLLECTION && collectionPricePence != null;
      return isCollected ? collectionPricePence : pricePence;
    }
  }

  /**
   * Names a dish of the same menu.
   *
   * @param variantId the id of one of that dish's variants; null if it has none
   */
  public record DishReference(
      String itemId, @JsonInclude(JsonInclude.Include.NON_NULL) String variantId) {
    public DishReference {
      Bounds.required("itemId", itemId, Bounds.ID_CHARS);
      Bounds.optional("variantId", variantId, Bounds.ID_CHARS);
    }
  }

  /**
   * Marks a choice that has run out.
   *
   * @param backAt when the choice can be had again; null if that is not known
   */
  public record SoldOut(@JsonInclude(JsonInclude.Include.NON_NULL) String backAt) {
    boolean isOverAt(long atMillis) {
      return backAt != null && Rfc3339.toMillis(backAt) <= atMillis;
    }
  }
}

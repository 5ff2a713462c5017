package grapevine.frontend.api.shops;

import grapevine.common.region.Translator;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.restaurants.Availability;
import grapevine.ordering.restaurants.DietaryInfo;
import grapevine.ordering.restaurants.DishDetails;
import grapevine.ordering.restaurants.DishRules;
import grapevine.ordering.restaurants.HalfAndHalf;
import grapevine.ordering.restaurants.Menu;
import grapevine.ordering.restaurants.MenuChoice;
import grapevine.ordering.restaurants.Variants;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * One dish's row in a {@link MenuView}. The scripts dish-terms.js and dish-facts.js build the same
 * texts in the browser. Missing values are null.
 *
 * @param collectionPrice null unless it differs from the price
 * @param rules the dish's own hours and services, and whether it is for adults only
 */
record DishView(
    String id,
    String number,
    String name,
    String description,
    String price,
    String collectionPrice,
    String rules,
    String stock,
    String facts,
    MenuView.Picture photo,
    boolean isSoldOut,
    String action) {
  private static final List<FulfilmentType> SERVICES =
      List.of(FulfilmentType.DELIVERY, FulfilmentType.COLLECTION);

  static DishView of(
      Menu.Category category, Menu.Item item, ShopContent content, Translator translator) {
    boolean isSoldOut = !item.inStock() || Objects.equals(item.portionsLeft(), 0);
    DishRules rules = DishRules.orNone(item.rules());
    List<String> prices =
        services(new Menu.Entry(category, item, false), content.restaurant().services()).stream()
            .map(service -> price(item.pricedFor(service), translator))
            .distinct()
            .toList();
    return new DishView(
        item.id(),
        MenuView.stated(item.number()),
        item.name(),
        MenuView.stated(item.description()),
        prices.get(0),
        prices.size() > 1
            ? translator.text("Collection {{price}}", Map.of("price", prices.get(1)))
            : null,
        MenuView.stated(
            PageFormats.dotted(
                limitText(rules.availability(), translator),
                rules.adultsOnly() == null
                    ? ""
                    : translator.text(
                        "{{age}}+ only",
                        Map.of("age", translator.region().conventions().adultAge())))),
        isSoldOut
            ? soldOut(item.backAt(), content.nowMillis(), translator)
            : stock(item, translator),
        MenuView.stated(facts(item, translator)),
        MenuView.Picture.of(content.shop().pictures().get(item.id())),
        isSoldOut,
        item.options().isEmpty() ? translator.text("Add") : translator.text("Choose"));
  }

  /** The hours and services of a heading or a dish; empty without limits. */
  static String limitText(Availability limit, Translator translator) {
    if (limit == null) {
      return "";
    }
    String only =
        limit.offers(FulfilmentType.DELIVERY)
            ? translator.text("Delivery only")
            : translator.text("Collection only");
    return PageFormats.dotted(
        PageFormats.localHours(
                Objects.requireNonNullElse(limit.line(), "").replaceFirst("^Mon-Sun ", ""),
                translator)
            .replace('-', '\u2013'),
        limit.services().isEmpty() ? "" : only);
  }

  static boolean statesAllergens(Menu.Item item) {
    return Objects.requireNonNullElse(item.allergensStated(), !item.allergens().isEmpty());
  }

  /** Never empty, so that every dish has a price. */
  private static List<FulfilmentType> services(Menu.Entry dish, List<FulfilmentType> offered) {
    List<FulfilmentType> services =
        SERVICES.stream()
            .filter(service -> offered == null || offered.contains(service))
            .filter(service -> dish.limits().stream().allMatch(limit -> limit.offers(service)))
            .toList();
    return services.isEmpty() ? SERVICES : services;
  }

  /** The lowest price with the required choices, after "from" if other such choices cost more. */
  private static String price(Menu.Item item, Translator translator) {
    long lowest = totals(item, Comparator.naturalOrder()).min().orElseThrow();
    long highest = totals(item, Comparator.reverseOrder()).max().orElseThrow();
    String price = translator.money(lowest);
    return highest > lowest || HalfAndHalf.pricing(item.options()) != null
        ? translator.text("from {{price}}", Map.of("price", price))
        : price;
  }

  /** The price of each variant with those required choices that come first in this order. */
  private static LongStream totals(Menu.Item item, Comparator<Long> order) {
    List<MenuChoice> variants = left(Variants.of(item.options()));
    return variants.isEmpty()
        ? LongStream.of(item.pricePence() + requiredPence(item, null, order))
        : variants.stream()
            .mapToLong(it -> item.pricePence() + it.pricePence() + requiredPence(item, it, order));
  }

  private static long requiredPence(Menu.Item item, MenuChoice variant, Comparator<Long> order) {
    long pence = 0;
    for (Menu.Option option :
        Variants.optionsFor(item.options(), variant == null ? null : variant.name())) {
      if (option.min() > 0 && !option.hasVariants()) {
        List<Long> prices = new ArrayList<>();
        for (MenuChoice choice : left(option.choices())) {
          prices.addAll(
              Collections.nCopies(
                  Math.min(option.min(), option.mostOf(choice)), choice.pricePence()));
        }
        pence +=
            prices.stream()
                .sorted(order)
                .limit(option.min())
                .sorted(Comparator.reverseOrder())
                .skip(Objects.requireNonNullElse(option.free(), 0))
                .mapToLong(it -> it)
                .sum();
      }
    }
    return pence;
  }

  /** The choices that are not sold out, or all if none is left. */
  private static List<MenuChoice> left(List<MenuChoice> choices) {
    List<MenuChoice> left = choices.stream().filter(it -> it.soldOut() == null).toList();
    return left.isEmpty() ? choices : left;
  }

  private static String soldOut(String backAt, long nowMillis, Translator translator) {
    return backAt == null
        ? translator.text("Sold out")
        : translator.text(
            "Sold out, back {{moment}}",
            Map.of("moment", PageFormats.moment(backAt, nowMillis, translator)));
  }

  private static String stock(Menu.Item item, Translator translator) {
    if (item.outsideHours() != null) {
      return translator.text("Order for later");
    }
    Integer portions = item.portionsLeft();
    return portions == null
        ? null
        : translator.text("{{count}} portions left", Map.of("count", portions));
  }

  /** What holds for all variants and required choices, and what holds for only some. */
  private static String facts(Menu.Item item, Translator translator) {
    List<String> all = item.allergens();
    List<MenuChoice> required = required(item).flatMap(List::stream).toList();
    List<String> some =
        Stream.concat(
                item.someVariantsContain().stream(),
                required.stream()
                    .map(MenuChoice::allergens)
                    .filter(Objects::nonNull)
                    .flatMap(List::stream))
            .filter(allergen -> !all.contains(allergen))
            .distinct()
            .sorted()
            .toList();
    List<String> always =
        DishDetails.DIETS.stream()
            .filter(diet -> DietaryInfo.suits(item.diet(), diet))
            .filter(diet -> required.stream().allMatch(choice -> keeps(choice, diet)))
            .toList();
    boolean isAnyKnown = !all.isEmpty() || !some.isEmpty();
    boolean isStated = statesAllergens(item);
    return PageFormats.dotted(
        always.stream()
            .filter(diet -> !diet.equals("vegetarian") || !always.contains("vegan"))
            .map(diet -> PageFormats.capital(DietWords.name(diet, translator)))
            .collect(Collectors.joining(", ")),
        all.isEmpty()
            ? ""
            : translator.text(
                "Contains {{allergens}}", Map.of("allergens", DietWords.list(all, translator))),
        isStated && !isAnyKnown
            ? translator.text(
                "None of the {{number}} allergens",
                Map.of("number", translator.region().conventions().allergensInNone().size()))
            : "",
        some.isEmpty()
            ? ""
            : translator.text(
                "Some options contain {{allergens}}",
                Map.of("allergens", DietWords.list(some, translator))),
        !isStated && isAnyKnown ? translator.text("Other allergens not stated") : "",
        PageFormats.dotted(
            possibleDiets(item)
                .filter(diet -> !always.contains(diet))
                .map(diet -> DietWords.option(diet, translator))
                .toArray(String[]::new)));
  }

  private static Stream<String> possibleDiets(Menu.Item item) {
    List<MenuChoice> variants = Variants.of(item.options());
    return DishDetails.DIETS.stream()
        .filter(
            diet ->
                item.diet().contains(diet)
                    || variants.stream()
                        .anyMatch(it -> it.diet() != null && it.diet().contains(diet)))
        .filter(
            diet ->
                required(item)
                    .allMatch(choices -> choices.stream().anyMatch(it -> keeps(it, diet))));
  }

  /** The choices of each required option. The dish itself states its variants and parts. */
  private static Stream<List<MenuChoice>> required(Menu.Item item) {
    return item.options().stream()
        .filter(option -> option.min() > 0 && !option.hasVariants())
        .map(option -> option.choices().stream().filter(it -> it.dish() == null).toList())
        .filter(choices -> !choices.isEmpty());
  }

  /** A choice that states no diet counts against one only if it adds an allergen. */
  private static boolean keeps(MenuChoice choice, String diet) {
    return choice.diet() == null
        ? choice.allergens() == null || choice.allergens().isEmpty()
        : DietaryInfo.suits(choice.diet(), diet);
  }
}

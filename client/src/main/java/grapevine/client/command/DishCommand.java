package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.ApiResponse;
import grapevine.client.json.Dish;
import grapevine.client.json.JsonCodec;
import grapevine.client.request.Requests;
import grapevine.client.text.RelativeTimeParser;
import grapevine.client.text.RestaurantSettingsText;
import grapevine.client.text.Screen;
import java.math.BigDecimal;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grapevine dish}: lets owners edit the menu of their restaurant. */
final class DishCommand {

  private DishCommand() {}

  @Command(
      name = "dish",
      description = "Add and edit the dishes of your restaurant.",
      footer = {
        "  grapevine dish add RESTAURANT Halwa --category Puddings --price-pence 390",
        "  grapevine dish edit RESTAURANT ITEM --price-pence 410",
        "  grapevine dish off RESTAURANT ITEM",
        "  grapevine dish import RESTAURANT menu.csv --dry-run"
      })
  static void dish(@Mixin CommandContext user) {
    user.askForSubcommand("choose add, edit, on, off, list, import or export");
  }

  /** The options that describe a dish, for add and edit. */
  static final class DishOptions {

    @Option(names = "--description", paramLabel = "TEXT", description = "Description of the dish.")
    private String description;

    @Option(names = "--category", paramLabel = "TEXT", description = "Menu section.")
    private String category;

    @Option(names = "--price-pence", paramLabel = "PENCE", description = "Price in pence.")
    private Long pricePence;

    @Option(
        names = "--diet",
        split = ",",
        paramLabel = "WORD",
        splitSynopsisLabel = ",",
        description = "vegetarian, vegan, halal or kosher; none to clear it.")
    private List<String> diet;

    @Option(
        names = "--allergens",
        split = ",",
        paramLabel = "WORD",
        splitSynopsisLabel = ",",
        description = "The dish's allergens, such as milk,nuts; none to clear the list.")
    private List<String> allergens;

    @Option(
        names = "--no-allergens",
        description =
            "Declare that the dish contains none of the allergens on your country's list.")
    private boolean isWithoutAllergens;

    @Option(
        names = "--option",
        paramLabel = "\"NAME: CHOICE, CHOICE\"",
        description = "Choices of which the customer picks one; repeatable; none to remove all.")
    private List<String> options;

    @Option(
        names = "--extra",
        paramLabel = "CHOICE",
        description = "An optional extra; repeatable. Also replaces all existing options.")
    private List<String> extras;

    @Option(
        names = "--taxes-like",
        paramLabel = "ITEM",
        description = "Give the dish the tax rates of this one.")
    private String taxesLike;

    @Option(
        names = "--tax-percent",
        paramLabel = "RATE",
        description =
            "The dish's tax rate. Default: the one that its category or the whole menu shares.")
    private BigDecimal taxPercent;

    /** The request body for adding or editing a dish. A null field is left unchanged. */
    private record DishRequest(
        String name,
        String category,
        Long pricePence,
        List<String> diet,
        List<String> allergens,
        Boolean allergensStated,
        String description,
        List<DishOptionArgument.Option> options,
        Boolean onMenu,
        String taxesLike,
        BigDecimal taxPercent) {}

    String json(String name, Boolean onMenu, ApiCallMixin call) {
      if (isWithoutAllergens && allergens != null) {
        throw new UsageException("give --allergens or --no-allergens, not both");
      }
      return JsonCodec.write(
          new DishRequest(
              name,
              category,
              pricePence,
              words(diet),
              isWithoutAllergens ? List.of() : words(allergens),
              isWithoutAllergens ? true : null,
              description,
              options == null && extras == null
                  ? null
                  : DishOptionArgument.parse(options, extras, call.formats()),
              onMenu,
              taxesLike,
              taxPercent));
    }

    private static List<String> words(List<String> given) {
      return given == null ? null : given.stream().filter(word -> !word.equals("none")).toList();
    }
  }

  @Command(
      name = "add",
      description = "Add a dish to the menu.",
      footer = {
        "  grapevine dish add RESTAURANT Halwa --category Puddings --price-pence 390 \\",
        "    --diet vegetarian --allergens milk,nuts",
        "  grapevine dish add RESTAURANT Pizza --category Mains --price-pence 900 \\",
        "    --option \"Size: Small, Large +1.50\" --option \"Base: Thin, Thick\" \\",
        "    --extra \"Cheese +0.80 (vegetarian, milk)\" --extra \"Chilli (vegan, none)\"",
        "",
        "A price in an option is a surcharge. Brackets list a choice's diets",
        "and allergens, or none. Without brackets, customers are told to ask you.",
        "A plain size, such as Large or 12 inch, inherits them from its dish."
      })
  static void add(
      @Mixin RestaurantArgument restaurant,
      @Parameters(index = "1", paramLabel = "NAME", description = "The dish's name.") String name,
      @Mixin DishOptions details,
      @Mixin ApiWriteMixin call) {
    call.write(
        Request.post("/v1/restaurants/{id}/menu/items", restaurant.id())
            .withJson(details.json(name, null, call)),
        DishCommand::show);
  }

  @Command(
      name = "edit",
      description = "Change a dish; options that you leave out keep their value.",
      footer = {
        "  grapevine dish edit RESTAURANT ITEM --price-pence 410",
        "  grapevine dish edit RESTAURANT ITEM --off-menu",
        "  grapevine dish edit RESTAURANT ITEM --option \"Size: Small, Large +1.50\""
      })
  static void edit(
      @Mixin DishArguments dish,
      @Option(names = "--name", paramLabel = "TEXT", description = "New name.") String name,
      @Mixin DishOptions details,
      @Option(names = "--on-menu", description = "Put the dish back on the menu.") boolean onMenu,
      @Option(names = "--off-menu", description = "Take the dish off the menu.") boolean offMenu,
      @Mixin ApiWriteMixin call) {
    if (onMenu && offMenu) {
      throw new UsageException("give --on-menu or --off-menu, not both");
    }
    String json = details.json(name, (onMenu || offMenu) ? onMenu : null, call);
    if (json.equals("{}")) {
      throw new UsageException("nothing to change: give an option such as --price-pence 410");
    }
    Request request =
        Request.put("/v1/restaurants/{id}/menu/items/{dish}", dish.restaurant(), dish.id());
    call.write(request.withJson(json), DishCommand::show);
  }

  @Command(
      name = "on",
      description = "Mark a dish as in stock.",
      footer = "  grapevine dish on RESTAURANT ITEM")
  static void on(@Mixin DishArguments dish, @Mixin ApiWriteMixin call) {
    call.write(Requests.availability(dish.restaurant(), dish.id(), true, null), DishCommand::show);
  }

  @Command(
      name = "off",
      description = "Mark a dish as out of stock.",
      footer = {
        "  grapevine dish off RESTAURANT ITEM",
        "  grapevine dish off RESTAURANT ITEM --until tomorrow"
      })
  static void off(
      @Mixin DishArguments dish,
      @Option(
              names = "--until",
              paramLabel = "INSTANT",
              description =
                  "The time when the dish is back in stock, or the word tomorrow. Default: until you mark it as in stock.")
          String until,
      @Mixin ApiWriteMixin call) {
    String back = until == null ? null : RelativeTimeParser.untilWord(until);
    call.write(Requests.availability(dish.restaurant(), dish.id(), false, back), DishCommand::show);
  }

  @Command(
      name = "list",
      description = "List all dishes, including those that are off the menu.",
      footer = {"  grapevine dish list RESTAURANT", "  grapevine dish list RESTAURANT --json"})
  static void list(@Mixin RestaurantArgument restaurant, @Mixin ApiCallMixin call) {
    call.read(Requests.dishes(restaurant.id()), RestaurantSettingsText::dishes);
  }

  private static List<String> show(Screen screen, ApiResponse answer) {
    return RestaurantSettingsText.dish(screen, answer.as(Dish.class));
  }
}

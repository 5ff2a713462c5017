package grapevine.client.command;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.api.internal.Answer;
import grapevine.client.api.GrapevineApi;
import grapevine.client.text.KitchenText;
import grapevine.client.text.Screen;
import grapevine.client.text.TimeAhead;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code grapevine dish}: lets owners edit the menu of their restaurant. */
@Command(
    name = "dish",
    mixinStandardHelpOptions = true,
    description = "Add and edit the dishes of your restaurant.",
    subcommands = {
      DishCommand.Add.class,
      DishCommand.Edit.class,
      DishCommand.On.class,
      DishCommand.Off.class,
      DishCommand.ListAll.class,
      DishImportCommand.class,
      DishExportCommand.class
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  grapevine dish add RESTAURANT Halwa --category Puddings --price-pence 390",
      "  grapevine dish edit RESTAURANT ITEM --price-pence 410",
      "  grapevine dish off RESTAURANT ITEM",
      "  grapevine dish import RESTAURANT menu.csv --dry-run"
    })
public final class DishCommand implements Runnable {
  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "choose add, edit, on, off, list, import or export");
  }

  /** The options that describe a dish, for add and edit. */
  static final class Details {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(names = "--description", paramLabel = "TEXT", description = "What is in it.")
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
        description = "For example milk,nuts; none to clear it.")
    private List<String> allergens;

    @Option(
        names = "--no-allergens",
        description = "State that it has none of the 14 allergens that have to be named.")
    private boolean isWithoutAllergens;

    @Option(
        names = "--option",
        paramLabel = "\"NAME: CHOICE, CHOICE\"",
        description = "The customer chooses one; repeatable; none to remove all.")
    private List<String> options;

    @Option(
        names = "--extra",
        paramLabel = "CHOICE",
        description = "The customer can add it; repeatable. Replaces all options, too.")
    private List<String> extras;

    ObjectNode body(String name) {
      if (isWithoutAllergens && allergens != null) {
        throw new ParameterException(
            spec.commandLine(), "give --allergens or --no-allergens, not both");
      }
      ObjectNode body = JsonNodeFactory.instance.objectNode();
      if (name != null) {
        body.put("name", name);
      }
      if (category != null) {
        body.put("category", category);
      }
      if (pricePence != null) {
        body.put("pricePence", pricePence);
      }
      put(body, "diet", diet);
      put(body, "allergens", isWithoutAllergens ? List.of() : allergens);
      if (isWithoutAllergens) {
        body.put("allergensStated", true);
      }
      if (description != null) {
        body.put("description", description);
      }
      if (options != null || extras != null) {
        body.set("options", new DishOptionArgument(spec).parse(options, extras));
      }
      return body;
    }

    private static void put(ObjectNode body, String field, List<String> words) {
      if (words != null) {
        ArrayNode array = body.putArray(field);
        words.stream().filter(word -> !word.equals("none")).forEach(array::add);
      }
    }
  }

  abstract static class OfDish extends WriteCommand {
    @Mixin private RestaurantArgument restaurant;

    @Parameters(index = "1", paramLabel = "ITEM", description = "The dish's id.")
    private String item;

    String restaurant() {
      return restaurant.id();
    }

    String item() {
      return item;
    }

    @Override
    final List<String> show(Screen screen, Answer answer) {
      return KitchenText.dish(screen, answer.json());
    }
  }

  /** {@code grapevine dish add}. */
  @Command(
      name = "add",
      description = "Add a dish to the menu.",
      footerHeading = "%nExamples:%n",
      footer = {
        "  grapevine dish add RESTAURANT Halwa --category Puddings --price-pence 390 \\",
        "    --diet vegetarian --allergens milk,nuts",
        "  grapevine dish add RESTAURANT Pizza --category Mains --price-pence 900 \\",
        "    --option \"Size: Small, Large +1.50\" --option \"Base: Thin, Thick\" \\",
        "    --extra \"Cheese +0.80 (vegetarian, milk)\" --extra \"Chilli (vegan, none)\"",
        "",
        "Prices in options are pounds on top. Brackets have the choice's diets and",
        "allergens, or none. Without them, customers are told to ask you.",
        "A plain size, such as Large or 12 inch, has those of its dish."
      })
  static final class Add extends WriteCommand {
    @Mixin private RestaurantArgument restaurant;

    @Parameters(index = "1", paramLabel = "NAME", description = "The dish's name.")
    private String name;

    @Mixin private Details details;

    @Override
    Answer write(GrapevineApi api, String key) {
      return api.kitchen().addDish(restaurant.id(), details.body(name), key);
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return KitchenText.dish(screen, answer.json());
    }
  }

  /** {@code grapevine dish edit}. */
  @Command(
      name = "edit",
      description = "Change a dish; options that you leave out keep their value.",
      footerHeading = "%nExamples:%n",
      footer = {
        "  grapevine dish edit RESTAURANT ITEM --price-pence 410",
        "  grapevine dish edit RESTAURANT ITEM --off-menu",
        "  grapevine dish edit RESTAURANT ITEM --option \"Size: Small, Large +1.50\""
      })
  static final class Edit extends OfDish {
    @Option(names = "--name", paramLabel = "TEXT", description = "New name.")
    private String name;

    @Mixin private Details details;

    @Option(names = "--on-menu", description = "Put it back on the menu.")
    private boolean onMenu;

    @Option(names = "--off-menu", description = "Take it off the menu.")
    private boolean offMenu;

    @Override
    void check() {
      if (onMenu && offMenu) {
        throw usage("give --on-menu or --off-menu, not both");
      }
      if (body().isEmpty()) {
        throw usage("nothing to change: give an option such as --price-pence 410");
      }
    }

    @Override
    Answer write(GrapevineApi api, String key) {
      return api.kitchen().editDish(restaurant(), item(), body(), key);
    }

    private ObjectNode body() {
      ObjectNode body = details.body(name);
      return onMenu || offMenu ? body.put("onMenu", onMenu) : body;
    }
  }

  /** {@code grapevine dish on}. */
  @Command(
      name = "on",
      description = "Mark a dish as in stock.",
      footerHeading = "%nExamples:%n",
      footer = "  grapevine dish on RESTAURANT ITEM")
  static final class On extends OfDish {
    @Override
    Answer write(GrapevineApi api, String key) {
      return api.kitchen().switchDish(restaurant(), item(), true, key);
    }
  }

  /** {@code grapevine dish off}. */
  @Command(
      name = "off",
      description = "Mark a dish as out of stock.",
      footerHeading = "%nExamples:%n",
      footer = {
        "  grapevine dish off RESTAURANT ITEM",
        "  grapevine dish off RESTAURANT ITEM --until tomorrow"
      })
  static final class Off extends OfDish {
    @Option(
        names = "--until",
        paramLabel = "INSTANT",
        description = "When it can be had again, or tomorrow. Default: when you say so.")
    private String until;

    @Override
    Answer write(GrapevineApi api, String key) {
      return until == null
          ? api.kitchen().switchDish(restaurant(), item(), false, key)
          : api.kitchen().switchDishOff(restaurant(), item(), TimeAhead.untilWord(until), key);
    }
  }

  /** {@code grapevine dish list}. */
  @Command(
      name = "list",
      description = "List all dishes, including those that are off the menu.",
      footerHeading = "%nExamples:%n",
      footer = {"  grapevine dish list RESTAURANT", "  grapevine dish list RESTAURANT --json"})
  static final class ListAll extends ApiCommand {
    @Mixin private RestaurantArgument restaurant;

    @Override
    Answer ask(GrapevineApi api) {
      return api.kitchen().dishes(restaurant.id());
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return KitchenText.dishes(screen, answer.json());
    }
  }
}

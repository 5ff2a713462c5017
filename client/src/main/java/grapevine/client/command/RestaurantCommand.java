package grapevine.client.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.api.internal.Answer;
import grapevine.api.internal.RequestFailed;
import grapevine.client.api.ExitCode;
import grapevine.client.api.GrapevineApi;
import grapevine.client.text.AffectedText;
import grapevine.client.text.Printable;
import grapevine.client.text.ProfileText;
import grapevine.client.text.RestaurantsText;
import grapevine.client.text.Screen;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code grapevine restaurant}: lets owners open restaurants and describe them. */
@Command(
    name = "restaurant",
    mixinStandardHelpOptions = true,
    description = "Open a restaurant, describe it, or take it off the lists.",
    subcommands = {
      RestaurantCommand.Add.class,
      RestaurantCommand.Edit.class,
      RestaurantCommand.ListOwn.class,
      RestaurantCommand.Show.class,
      RestaurantCommand.Hide.class,
      RestaurantCommand.Unhide.class
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  grapevine restaurant add \"Ann's Pies\" --postcode \"DH1 3LE\" --cuisine pies",
      "  grapevine restaurant list",
      "  grapevine restaurant hide RESTAURANT"
    })
public final class RestaurantCommand implements Runnable {
  private static final String HIDDEN = "Off the lists: customers do not find it, and cannot order.";

  @Spec private CommandSpec spec;

  /** Only its owner may ask. A hidden restaurant is never open, so open ones are not asked for. */
  private static boolean isHidden(GrapevineApi api, String id, JsonNode restaurant) {
    return !restaurant.path("openNow").asBoolean()
        && !api.kitchen().get(id, "listed").json().path("listed").asBoolean(true);
  }

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "choose add, edit, list, show, hide or unhide");
  }

  /** {@code grapevine restaurant add}. */
  @Command(
      name = "add",
      description = "Open a restaurant. It is yours, and closed until you set its hours.",
      footerHeading = "%nExamples:%n",
      footer = {
        "  grapevine restaurant add \"Ann's Pies\" --postcode \"DH1 3LE\" --cuisine pies",
        "  grapevine restaurant add \"Ann's Pies\" --postcode \"DH1 3LE\" --radius 3km \\",
        "    --phone \"0191 334 2000\" --no-collection --preparation 25"
      })
  static final class Add extends WriteCommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "The restaurant's name.")
    private String name;

    @Mixin private ProfileOptions profile;

    @Override
    void check() {
      if (!profile.hasPlace()) {
        throw usage("say where it is, as in --postcode \"DH1 3LE\"");
      }
    }

    @Override
    Answer write(GrapevineApi api, String key) {
      return api.kitchen().open(profile.body(name), key);
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      String id = Printable.of(answer.json(), "restaurantId");
      List<String> lines = new ArrayList<>();
      lines.add(screen.good("Added. Customers can order when it has hours and dishes."));
      lines.addAll(ProfileText.lines(screen, answer.json()));
      lines.add("");
      lines.add("Next, set its hours:");
      lines.add("  grapevine hours " + id + " mon-sun=12:00-22:00");
      lines.add("Then import its menu, or add its dishes one by one:");
      lines.add("  grapevine dish import " + id + " FILE --dry-run");
      lines.add("  grapevine dish add --help");
      return lines;
    }
  }

  /** {@code grapevine restaurant edit}. */
  @Command(
      name = "edit",
      description = "Change what is given. An empty text, as in --phone \"\", removes it.",
      footerHeading = "%nExamples:%n",
      footer = {
        "  grapevine restaurant edit RESTAURANT --phone \"0191 334 2000\" --no-delivery",
        "  grapevine restaurant edit RESTAURANT --district DH1 --district DH7"
      })
  static final class Edit extends WriteCommand {
    @Mixin private RestaurantArgument restaurant;

    @Option(names = "--name", paramLabel = "TEXT", description = "New name.")
    private String name;

    @Mixin private ProfileOptions profile;

    @Override
    void check() {
      if (profile.body(name).isEmpty()) {
        throw usage("nothing to change: give an option such as --phone \"0191 334 2000\"");
      }
    }

    @Override
    Answer write(GrapevineApi api, String key) {
      return api.kitchen().set(restaurant.id(), "profile", profile.body(name), key);
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return AffectedText.below(ProfileText.lines(screen, answer.json()), screen, answer.json());
    }
  }

  /** {@code grapevine restaurant list}. With --json it prints the same as whoami. */
  @Command(
      name = "list",
      description = "List your restaurants.",
      footerHeading = "%nExamples:%n",
      footer = {"  grapevine restaurant list", "  grapevine restaurant list --json"})
  static final class ListOwn extends ApiCommand {
    private GrapevineApi frontEnds;

    @Override
    Answer ask(GrapevineApi api) {
      frontEnds = api;
      return api.accounts().whoAmI();
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      List<JsonNode> own = new ArrayList<>();
      answer.json().path("restaurants").forEach(id -> own.add(restaurant(id.asText())));
      return own.isEmpty()
          ? screen.wrap("You have no restaurant. Open one with: grapevine restaurant add")
          : RestaurantsText.lines(screen, own, true);
    }

    private JsonNode restaurant(String id) {
      try {
        ObjectNode restaurant = frontEnds.restaurant(id).json().deepCopy();
        return restaurant.put("hidden", isHidden(frontEnds, id, restaurant));
      } catch (RequestFailed e) {
        if (ExitCode.of(e.problem()) != ExitCode.NOT_FOUND) {
          throw e;
        }
        // A restaurant from the map may be gone from there; its owner still sees its id.
        return JsonNodeFactory.instance.objectNode().put("id", id);
      }
    }
  }

  /** {@code grapevine restaurant show}. */
  @Command(
      name = "show",
      description = "Show what a restaurant says of itself, and where it delivers.",
      footerHeading = "%nExamples:%n",
      footer = "  grapevine restaurant show RESTAURANT")
  static final class Show extends ApiCommand {
    @Mixin private RestaurantArgument restaurant;

    private GrapevineApi frontEnds;

    @Override
    Answer ask(GrapevineApi api) {
      frontEnds = api;
      return api.kitchen().get(restaurant.id(), "profile");
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      JsonNode now = frontEnds.restaurant(restaurant.id()).json();
      List<String> lines = new ArrayList<>(ProfileText.lines(screen, answer.json()));
      if (isHidden(frontEnds, restaurant.id(), now)) {
        lines.add(screen.bad(HIDDEN));
      } else {
        lines.add(
            now.path("openNow").asBoolean()
                ? "Open now"
                : RestaurantsText.opening(now, Instant.now()).orElse("Closed"));
      }
      return lines;
    }
  }

  abstract static class Listing extends WriteCommand {
    @Mixin private RestaurantArgument restaurant;

    private final boolean isListed;

    Listing(boolean isListed) {
      this.isListed = isListed;
    }

    @Override
    final Answer write(GrapevineApi api, String key) {
      JsonNode body = JsonNodeFactory.instance.objectNode().put("listed", isListed);
      return api.kitchen().set(restaurant.id(), "listed", body, key);
    }

    @Override
    final List<String> show(Screen screen, Answer answer) {
      return answer.json().path("listed").asBoolean()
          ? List.of(screen.good("On the lists: customers find it."))
          : AffectedText.below(List.of(screen.bad(HIDDEN)), screen, answer.json());
    }
  }

  /** {@code grapevine restaurant hide}. */
  @Command(
      name = "hide",
      description = "Take a restaurant off the lists. It takes no orders then.",
      footerHeading = "%nExamples:%n",
      footer = "  grapevine restaurant hide RESTAURANT")
  static final class Hide extends Listing {
    Hide() {
      super(false);
    }
  }

  /** {@code grapevine restaurant unhide}. */
  @Command(
      name = "unhide",
      description = "Put a restaurant back on the lists.",
      footerHeading = "%nExamples:%n",
      footer = "  grapevine restaurant unhide RESTAURANT")
  static final class Unhide extends Listing {
    Unhide() {
      super(true);
    }
  }
}

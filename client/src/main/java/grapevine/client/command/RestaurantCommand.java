package grapevine.client.command;

import grapevine.api.GrapevineException;
import grapevine.api.Request;
import grapevine.client.json.JsonCodec;
import grapevine.client.json.Restaurant;
import grapevine.client.json.SessionUser;
import grapevine.client.request.Connection;
import grapevine.client.request.ExitCode;
import grapevine.client.request.Requests;
import grapevine.client.text.AffectedOrdersText;
import grapevine.client.text.ProfileText;
import grapevine.client.text.ProfileText.Profile;
import grapevine.client.text.RestaurantsText;
import grapevine.client.text.Screen;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grapevine restaurant}: lets owners create restaurants and edit their profiles. */
final class RestaurantCommand {
  private static final String HIDDEN =
      "Hidden: customers cannot find this restaurant or order from it.";

  private record ListingStatus(boolean listed) {}

  private RestaurantCommand() {}

  @Command(
      name = "restaurant",
      description = "Create, edit or hide a restaurant.",
      footer = {
        "  grapevine restaurant add \"Ann's Pies\" --postcode \"DH1 3LE\" --cuisine pies",
        "  grapevine restaurant list",
        "  grapevine restaurant hide RESTAURANT"
      })
  static void restaurant(@Mixin CommandContext user) {
    user.askForSubcommand("choose add, edit, list, show, hide or unhide");
  }

  private static Restaurant read(Connection api, String id) {
    return api.send(Request.get("/v1/restaurants/{id}", id)).as(Restaurant.class);
  }

  /** Only its owner may ask. A hidden restaurant is never open, so open ones are not asked for. */
  private static boolean isHidden(Connection api, String id, Restaurant restaurant) {
    return !restaurant.openNow()
        && !api.send(Requests.setting(id, "listed")).as(ListingStatus.class).listed();
  }

  @Command(
      name = "add",
      description = "Create a restaurant that you own. It is closed until you set its hours.",
      footer = {
        "  grapevine restaurant add \"Ann's Pies\" --postcode \"DH1 3LE\" --cuisine pies",
        "  grapevine restaurant add \"Ann's Pies\" --postcode \"DH1 3LE\" --radius 3km \\",
        "    --phone \"0191 334 2000\" --no-collection --preparation 25"
      })
  static void add(
      @Parameters(index = "0", paramLabel = "NAME", description = "The restaurant's name.")
          String name,
      @Mixin ProfileOptions profile,
      @Mixin ApiWriteMixin call) {
    if (!profile.hasPlace()) {
      throw new UsageException("give the restaurant's postcode, as in --postcode \"DH1 3LE\"");
    }
    call.write(
        Request.post("/v1/restaurants").withJson(profile.json(name)),
        (screen, answer) -> {
          Profile added = answer.as(Profile.class);
          String id = added.restaurantId();
          List<String> lines = new ArrayList<>();
          lines.add(
              screen.good("Added. Customers can order once the restaurant has hours and dishes."));
          lines.addAll(ProfileText.lines(screen, added));
          lines.add("");
          lines.add("Next, set its hours:");
          lines.add("  grapevine hours " + id + " mon-sun=12:00-22:00");
          lines.add("Then import its menu, or add its dishes one by one:");
          lines.add("  grapevine dish import " + id + " FILE --dry-run");
          lines.add("  grapevine dish add --help");
          return lines;
        });
  }

  @Command(
      name = "edit",
      description =
          "Edit a restaurant's profile. An empty value, as in --phone \"\", clears a field.",
      footer = {
        "  grapevine restaurant edit RESTAURANT --phone \"0191 334 2000\" --no-delivery",
        "  grapevine restaurant edit RESTAURANT --district DH1 --district DH7"
      })
  static void edit(
      @Mixin RestaurantArgument restaurant,
      @Option(names = "--name", paramLabel = "TEXT", description = "New name.") String name,
      @Mixin ProfileOptions profile,
      @Mixin ApiWriteMixin call) {
    if (profile.json(name).equals("{}")) {
      throw new UsageException(
          "nothing to change: give an option such as --phone \"0191 334 2000\"");
    }
    Request request = Requests.changeSetting(restaurant.id(), "profile", profile.json(name));
    call.write(
        request,
        (screen, answer) ->
            AffectedOrdersText.below(
                ProfileText.lines(screen, answer.as(Profile.class)), screen, answer));
  }

  /** With --json it prints the same as whoami. */
  @Command(
      name = "list",
      description = "List your restaurants.",
      footer = {"  grapevine restaurant list", "  grapevine restaurant list --json"})
  static void list(@Mixin ApiCallMixin call) {
    call.runAndAskMore(
        api -> api.send(Request.get("/v1/sessions")),
        api -> (screen, answer) -> own(api, screen, answer.as(SessionUser.class)));
  }

  @Command(
      name = "show",
      description = "Show a restaurant's profile and delivery area.",
      footer = "  grapevine restaurant show RESTAURANT")
  static void show(@Mixin RestaurantArgument restaurant, @Mixin ApiCallMixin call) {
    call.runAndAskMore(
        api -> api.send(Requests.setting(restaurant.id(), "profile")),
        api ->
            (screen, answer) -> described(api, screen, restaurant.id(), answer.as(Profile.class)));
  }

  @Command(
      name = "hide",
      description = "Hide a restaurant from customers and stop its orders.",
      footer = "  grapevine restaurant hide RESTAURANT")
  static void hide(@Mixin RestaurantArgument restaurant, @Mixin ApiWriteMixin call) {
    setListed(call, restaurant.id(), false);
  }

  @Command(
      name = "unhide",
      description = "Make a hidden restaurant visible again.",
      footer = "  grapevine restaurant unhide RESTAURANT")
  static void unhide(@Mixin RestaurantArgument restaurant, @Mixin ApiWriteMixin call) {
    setListed(call, restaurant.id(), true);
  }

  private static void setListed(ApiWriteMixin call, String id, boolean isListed) {
    call.write(
        Requests.changeSetting(id, "listed", JsonCodec.write("listed", isListed)),
        (screen, answer) ->
            answer.as(ListingStatus.class).listed()
                ? List.of(screen.good("Listed: customers can find this restaurant."))
                : AffectedOrdersText.below(List.of(screen.bad(HIDDEN)), screen, answer));
  }

  private static List<String> own(Connection api, Screen screen, SessionUser owner) {
    List<Restaurant> own = new ArrayList<>();
    Set<String> hidden = new HashSet<>();
    for (String id : owner.restaurants()) {
      try {
        Restaurant restaurant = read(api, id);
        if (isHidden(api, id, restaurant)) {
          hidden.add(id);
        }
        own.add(restaurant);
      } catch (GrapevineException e) {
        if (ExitCode.of(e) != ExitCode.NOT_FOUND) {
          throw e;
        }
        // A restaurant from the map may be gone from there; its owner still sees its id.
        own.add(Restaurant.unknown(id));
      }
    }
    return own.isEmpty()
        ? screen.wrap("You have no restaurant. Create one with: grapevine restaurant add")
        : RestaurantsText.lines(screen, own, true, hidden);
  }

  private static List<String> described(Connection api, Screen screen, String id, Profile profile) {
    Restaurant now = read(api, id);
    List<String> lines = ProfileText.lines(screen, profile);
    if (isHidden(api, id, now)) {
      lines.add(screen.bad(HIDDEN));
    } else {
      lines.add(
          now.openNow()
              ? "Open now"
              : RestaurantsText.opening(screen.formats(), now).orElse("Closed"));
    }
    return lines;
  }
}

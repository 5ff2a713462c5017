package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.console.CourierConsole;
import grapevine.client.dialogue.Prompt;
import grapevine.client.json.Answer;
import grapevine.client.json.Order;
import grapevine.client.request.Area;
import grapevine.client.request.Connection;
import grapevine.client.request.ExitCode;
import grapevine.client.request.Requests;
import grapevine.client.text.AreaText;
import grapevine.client.text.Screen;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A courier's commands. Those that only change a status are in {@link MoveCommands}. */
final class DeliveryCommands {
  private DeliveryCommands() {}

  @Command(
      name = "courier",
      description = "See deliveries as they are offered, claim and deliver them.",
      footer = {
        "  grapevine courier",
        "  grapevine courier --postcode \"DH1 3LE\" --within 3km",
        "  grapevine courier --session courier.json",
        "",
        "Type ? for the list of commands, q to quit."
      })
  static final class CourierCommand extends DialogueCommand {
    @Mixin private AreaOptions near;

    @Override
    ExitCode talk(Connection api, Prompt prompt, Screen screen) {
      return new CourierConsole(api, prompt, screen, near.area()).run();
    }

    @Override
    String inScripts() {
      return "grapevine deliveries and grapevine claim ORDER";
    }
  }

  @Command(
      name = "deliveries",
      description = "List deliveries that you can claim, or have claimed.",
      footer = {
        "  grapevine deliveries",
        "  grapevine deliveries --postcode \"DH1 3LE\" --within 2 miles",
        "  grapevine deliveries --mine",
        "  grapevine deliveries --restaurant RESTAURANT"
      })
  static final class DeliveriesCommand extends ListCommand {
    @Option(names = "--mine", description = "Only those that you have claimed and not finished.")
    private boolean mine;

    @Option(
        names = "--restaurant",
        paramLabel = "ID",
        description = "Only those of this restaurant.")
    private String restaurant;

    @Mixin private AreaOptions near;

    @Override
    Answer list(Connection api, PageOptions page) {
      if (mine && restaurant != null) {
        throw new UsageException("--mine covers all restaurants: leave out --restaurant");
      }
      Optional<Area> area = near.area();
      if (area.isEmpty()) {
        return api.send(
            page.of(Requests.deliveries(mine).withOptionalParameter("restaurantId", restaurant)));
      }
      if (mine || restaurant != null) {
        throw new UsageException(
            "--postcode does not go with --mine or --restaurant: leave one out");
      }
      return area.get().offers(api, page.limit(), page.cursor());
    }

    @Override
    String emptyText() {
      String where = near.area().map(area -> " " + AreaText.of(area)).orElse("");
      return mine ? "You have no deliveries." : "No deliveries wait for a courier" + where + ".";
    }
  }

  @Command(
      name = "claim",
      description = "Claim a delivery that no other courier has claimed.",
      footer = {"  grapevine claim ORDER", "  grapevine claim ORDER --key KEY"})
  static final class ClaimCommand extends WriteCommand {
    @Mixin private OrderArgument order;

    @Override
    Request request() {
      return Requests.move(order.id(), "claim", Requests.Move.PLAIN);
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return List.of(screen.good("Claimed: " + answer.as(Order.class).id()));
    }
  }

  @Command(
      name = "release",
      description = "Give a claimed delivery back.",
      footer = {"  grapevine release ORDER", "  grapevine release ORDER --key KEY"})
  static final class ReleaseCommand extends WriteCommand {
    @Mixin private OrderArgument order;

    @Override
    Request request() {
      return Requests.move(order.id(), "release", Requests.Move.PLAIN);
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return List.of(screen.good("Released: " + answer.as(Order.class).id()));
    }
  }
}

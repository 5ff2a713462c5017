package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.console.CourierConsole;
import grapevine.client.json.Order;
import grapevine.client.request.CourierArea;
import grapevine.client.request.Requests;
import grapevine.client.text.CourierAreaText;
import grapevine.client.text.OrderText;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The commands for couriers. Commands that only change an order's status are in {@link
 * OrderStatusCommands}.
 */
final class DeliveryCommands {

  private DeliveryCommands() {}

  @Command(
      name = "courier",
      description = "See deliveries as they are offered, claim and deliver them.",
      footer = {
        "  grapevine courier",
        "  grapevine courier --postcode \"DH1 3LE\" --within 3km",
        "  grapevine courier --districts LS6 LS7",
        "  grapevine courier --session courier.json",
        "",
        "Type ? for the list of commands, q to quit."
      })
  static int courier(@Mixin CourierAreaOptions near, @Mixin InteractiveCommandMixin dialogue) {
    return dialogue.talk(
        "grapevine deliveries and grapevine claim ORDER",
        (api, prompt, screen) -> new CourierConsole(api, prompt, screen, near.area()).run());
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
  static void deliveries(
      @Option(names = "--mine", description = "Only your own unfinished deliveries.") boolean mine,
      @Option(
              names = "--restaurant",
              paramLabel = "ID",
              description = "Only deliveries from this restaurant.")
          String restaurant,
      @Mixin CourierAreaOptions near,
      @Mixin PageOptions page,
      @Mixin ApiCallMixin call) {
    if (mine && restaurant != null) {
      throw new UsageException("--mine covers all restaurants: leave out --restaurant");
    }
    Optional<CourierArea> area = near.area();
    if (area.isPresent() && (mine || restaurant != null)) {
      throw new UsageException(
          area.get().option() + " cannot be combined with --mine or --restaurant");
    }
    Request everywhere =
        Requests.deliveries(mine).withOptionalParameter("restaurantId", restaurant);
    call.run(
        api ->
            area.isEmpty()
                ? api.send(page.of(everywhere))
                : area.get().offers(api, page.limit(), page.cursor()),
        (screen, answer) -> {
          String where = area.map(chosen -> " " + CourierAreaText.of(chosen, answer)).orElse("");
          String ifEmpty =
              mine
                  ? "You have no deliveries."
                  : "No deliveries are waiting for a courier" + where + ".";
          return OrderText.page(screen, answer, ifEmpty, true);
        });
  }

  @Command(
      name = "claim",
      description = "Claim a delivery that no other courier has claimed.",
      footer = {"  grapevine claim ORDER", "  grapevine claim ORDER --key KEY"})
  static void claim(@Mixin OrderArgument order, @Mixin ApiWriteMixin call) {
    call.confirm(
        Requests.move(order.id(), "claim", Requests.StatusChange.PLAIN),
        answer -> "Claimed: " + answer.as(Order.class).id());
  }

  @Command(
      name = "release",
      description = "Release a delivery that you claimed.",
      footer = {"  grapevine release ORDER", "  grapevine release ORDER --key KEY"})
  static void release(@Mixin OrderArgument order, @Mixin ApiWriteMixin call) {
    call.confirm(
        Requests.move(order.id(), "release", Requests.StatusChange.PLAIN),
        answer -> "Released: " + answer.as(Order.class).id());
  }
}

package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.Answer;
import grapevine.client.json.Order;
import grapevine.client.request.Requests;
import grapevine.client.text.Screen;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code grapevine claim}: assigns a delivery to this courier, and to no other. */
@Command(
    name = "claim",
    description = "Claim a delivery that no other courier has claimed.",
    footer = {"  grapevine claim ORDER", "  grapevine claim ORDER --key KEY"})
final class ClaimCommand extends WriteCommand {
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

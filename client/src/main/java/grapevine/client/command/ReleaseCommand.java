package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.Answer;
import grapevine.client.json.Order;
import grapevine.client.request.Requests;
import grapevine.client.text.Screen;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code grapevine release}: gives a claimed delivery back, so that others can claim it. */
@Command(
    name = "release",
    description = "Give a claimed delivery back.",
    footer = {"  grapevine release ORDER", "  grapevine release ORDER --key KEY"})
final class ReleaseCommand extends WriteCommand {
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

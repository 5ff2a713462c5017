package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.Answer;
import grapevine.client.json.Order;
import grapevine.client.request.Requests;
import grapevine.client.text.OrderText;
import grapevine.client.text.Screen;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grapevine cancel}: cancels an order that the kitchen has not started. */
@Command(
    name = "cancel",
    description = "Cancel an order that the kitchen has not started.",
    footer = {"  grapevine cancel ORDER", "  grapevine cancel ORDER --reason \"wrong address\""})
final class CancelCommand extends WriteCommand {
  @Mixin private OrderArgument order;

  @Option(names = "--reason", paramLabel = "TEXT", description = "Why you cancel it.")
  private String reason;

  @Override
  Request request() {
    return Requests.move(order.id(), "cancel", new Requests.Move(null, reason));
  }

  @Override
  List<String> show(Screen screen, Answer answer) {
    return OrderText.lines(screen, answer.as(Order.class));
  }
}

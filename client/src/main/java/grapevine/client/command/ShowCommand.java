package grapevine.client.command;

import grapevine.client.json.Answer;
import grapevine.client.json.Order;
import grapevine.client.request.Connection;
import grapevine.client.request.Requests;
import grapevine.client.text.OrderText;
import grapevine.client.text.Screen;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code grapevine show}: shows one order. */
@Command(
    name = "show",
    description = "Show an order with its status, bill and history.",
    footer = {"  grapevine show ORDER", "  grapevine show ORDER --json"})
final class ShowCommand extends RequestCommand {
  @Mixin private OrderArgument order;

  @Override
  Answer ask(Connection api) {
    return api.send(Requests.order(order.id()));
  }

  @Override
  List<String> show(Screen screen, Answer answer) {
    return OrderText.lines(screen, answer.as(Order.class));
  }
}

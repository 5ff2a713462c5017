package grapevine.client.command;

import grapevine.client.json.Answer;
import grapevine.client.request.Connection;
import grapevine.client.request.Requests;
import grapevine.client.text.OrderText;
import grapevine.client.text.Screen;
import grapevine.ordering.orders.OrderRequest;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code grapevine place}: places an order with a single command. */
@Command(
    name = "place",
    description = "Place an order with a single command.",
    footer = {
      "  grapevine place RESTAURANT --postcode \"DH1 3LE\" --item ITEM:2 \\",
      "    --name \"Ada King\" --line1 \"1 North Road\" --phone \"0191 496 0000\"",
      "  grapevine place RESTAURANT --collection --item ITEM --key KEY",
      "",
      "Repeat the command with the same --key, and the food is ordered only once."
    })
final class PlaceCommand extends RequestCommand {
  @Mixin private BasketOptions basket;

  @Mixin private DeliverToOptions to;

  @Mixin private KeyOption key;

  @Override
  Answer ask(Connection api) {
    if (!basket.isCollection() && !to.isComplete()) {
      throw new UsageException(
          "give --name and --line1, or --collection to collect the order yourself");
    }
    OrderRequest request =
        Requests.checked(() -> basket.request(to.deliverTo(), to.note(), to.expectedTotalPence()));
    return api.send(Requests.place(request, key.announce(this)));
  }

  @Override
  List<String> show(Screen screen, Answer answer) {
    return OrderText.placed(screen, answer);
  }
}

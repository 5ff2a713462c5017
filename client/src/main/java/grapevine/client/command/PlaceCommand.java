package grapevine.client.command;

import grapevine.api.internal.Answer;
import grapevine.client.api.GrapevineApi;
import grapevine.client.api.OrderBody;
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
    footerHeading = "%nExamples:%n",
    footer = {
      "  grapevine place RESTAURANT --postcode \"DH1 3LE\" --item ITEM:2 \\",
      "    --name \"Ada King\" --line1 \"1 North Road\" --phone \"0191 496 0000\"",
      "  grapevine place RESTAURANT --collection --item ITEM --key KEY",
      "",
      "Repeat the command with the same --key, and the food is ordered only once."
    })
public final class PlaceCommand extends ApiCommand {
  @Mixin private BasketOptions basket;

  @Mixin private DeliverToOptions to;

  @Mixin private KeyOption key;

  @Override
  Answer ask(GrapevineApi api) {
    if (!basket.isCollection() && !to.isComplete()) {
      throw usage("give --name and --line1, or --collection to collect the order yourself");
    }
    OrderRequest request =
        OrderBody.checked(() -> basket.request(to.deliverTo(), to.note(), to.expectedTotalPence()));
    String usedKey = key.announce(this);
    return api.place(request, usedKey);
  }

  @Override
  List<String> show(Screen screen, Answer answer) {
    return OrderText.placed(screen, answer);
  }
}

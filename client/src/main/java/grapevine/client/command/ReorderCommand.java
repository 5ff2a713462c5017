package grapevine.client.command;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.api.internal.Answer;
import grapevine.client.api.GrapevineApi;
import grapevine.client.api.OrderBody;
import grapevine.client.text.OrderText;
import grapevine.client.text.Printable;
import grapevine.client.text.QuoteText;
import grapevine.client.text.Screen;
import grapevine.ordering.Service;
import grapevine.ordering.orders.OrderRequest;
import grapevine.ordering.orders.QuoteRequest;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grapevine reorder}: prices an earlier order again, or places it again. */
@Command(
    name = "reorder",
    description = "Show today's price of an earlier order, or order it again.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  grapevine reorder ORDER",
      "  grapevine reorder ORDER --place",
      "  grapevine reorder ORDER --place --line1 \"1 North Road\" --note \"\"",
      "",
      "Name, address, phone and notes are those of the earlier order, unless you give",
      "others. --note \"\" leaves the note out.",
      "If a dish is no longer on the menu, --without-missing orders the rest."
    })
public final class ReorderCommand extends ApiCommand {
  @Mixin private OrderArgument order;

  @Option(names = "--place", description = "Place the order, not only show its price.")
  private boolean place;

  @Option(names = "--without-missing", description = "Order the rest if dishes are gone.")
  private boolean withoutMissing;

  @Mixin private DeliverToOptions to;

  @Option(names = "--tip-pence", paramLabel = "PENCE", description = "Tip, in pence.")
  private long tipPence;

  @Mixin private KeyOption key;

  @Override
  Answer ask(GrapevineApi api) {
    JsonNode basket = api.favourites().basket(order.id()).json();
    JsonNode request = basket.path("request");
    printMissing(basket.path("missing"));
    to.fillFrom(api.order(order.id()).json());
    printDetails();
    if (!place) {
      return api.favourites().quote(request);
    }
    if (!basket.path("missing").isEmpty() && !withoutMissing) {
      throw usage("not everything is on the menu now; to order the rest, add --without-missing");
    }
    QuoteRequest earlier = OrderBody.read(request);
    if (earlier.service() == Service.DELIVERY && !to.isComplete()) {
      throw usage("give --name and --line1 for the delivery");
    }
    OrderRequest again = OrderBody.checked(() -> again(earlier));
    String usedKey = key.announce(this);
    return api.place(again, usedKey);
  }

  private OrderRequest again(QuoteRequest earlier) {
    return new OrderRequest(
        earlier.restaurantId(),
        earlier.service(),
        earlier.postcode(),
        earlier.lines(),
        null,
        tipPence,
        to.deliverTo(),
        to.note(),
        to.expectedTotalPence());
  }

  private void printDetails() {
    if (!to.inWords().isEmpty()) {
      screen().notice("For: " + to.inWords());
    }
    if (to.note() != null) {
      screen().notice("Note: " + to.note());
    }
  }

  private void printMissing(JsonNode missing) {
    for (JsonNode each : missing) {
      String choice = Printable.of(each, "choice");
      screen()
          .notice(
              "No longer on the menu: "
                  + Printable.of(each, "name")
                  + (choice.isEmpty() ? "" : " with " + choice));
    }
  }

  @Override
  List<String> show(Screen screen, Answer answer) {
    if (place) {
      return OrderText.placed(screen, answer);
    }
    JsonNode quote = answer.json();
    List<String> lines = new ArrayList<>(QuoteText.whole(screen, quote));
    if (quote.path("orderable").asBoolean()) {
      lines.add("To order it again: grapevine reorder " + Printable.clean(order.id()) + " --place");
    }
    return lines;
  }
}

package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.Answer;
import grapevine.client.request.Requests;
import grapevine.client.text.KitchenText;
import grapevine.client.text.Screen;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code grapevine stock}: sets how many portions of a dish are left. */
@Command(
    name = "stock",
    description = "Set how many portions of a dish are left (owners and operators only).",
    footer = {
      "  grapevine stock RESTAURANT ITEM 10",
      "  grapevine stock RESTAURANT ITEM unlimited --cluster-key data/cluster.key"
    })
final class StockCommand extends WriteCommand {

  @Mixin private RestaurantArgument restaurant;

  @Parameters(index = "1", paramLabel = "ITEM", description = "The dish's id.")
  private String item;

  @Parameters(
      index = "2",
      paramLabel = "PORTIONS",
      description = "The number of portions left, or unlimited.")
  private String portions;

  @Mixin private OperatorOptions operator;

  @Override
  void check() {
    if (!Requests.isPortions(portions)) {
      throw new UsageException("PORTIONS must be a whole number or unlimited");
    }
  }

  @Override
  Request request() {
    return operator.authorise(Requests.stock(restaurant.id(), item, portions));
  }

  @Override
  List<String> show(Screen screen, Answer answer) {
    return List.of(KitchenText.stock(screen, answer));
  }
}

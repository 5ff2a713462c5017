package grapevine.client.command;

import grapevine.client.json.Answer;
import grapevine.client.request.Area;
import grapevine.client.request.Connection;
import grapevine.client.request.Requests;
import grapevine.client.text.AreaText;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grapevine deliveries}: lists deliveries that a courier can claim, or has claimed. */
@Command(
    name = "deliveries",
    description = "List deliveries that you can claim, or have claimed.",
    footer = {
      "  grapevine deliveries",
      "  grapevine deliveries --postcode \"DH1 3LE\" --within 2 miles",
      "  grapevine deliveries --mine",
      "  grapevine deliveries --restaurant RESTAURANT"
    })
final class DeliveriesCommand extends ListCommand {
  @Option(names = "--mine", description = "Only those that you have claimed and not finished.")
  private boolean mine;

  @Option(names = "--restaurant", paramLabel = "ID", description = "Only those of this restaurant.")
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
      throw new UsageException("--postcode does not go with --mine or --restaurant: leave one out");
    }
    return area.get().offers(api, page.limit(), page.cursor());
  }

  @Override
  String emptyText() {
    String where = near.area().map(area -> " " + AreaText.of(area)).orElse("");
    return mine ? "You have no deliveries." : "No deliveries wait for a courier" + where + ".";
  }
}

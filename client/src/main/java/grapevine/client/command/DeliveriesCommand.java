package grapevine.client.command;

import grapevine.api.internal.Answer;
import grapevine.client.api.Area;
import grapevine.client.api.GrapevineApi;
import grapevine.client.text.AreaText;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grapevine deliveries}: lists deliveries that a courier can claim, or has claimed. */
@Command(
    name = "deliveries",
    description = "List deliveries that you can claim, or have claimed.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  grapevine deliveries",
      "  grapevine deliveries --postcode \"DH1 3LE\" --within 2 miles",
      "  grapevine deliveries --mine",
      "  grapevine deliveries --restaurant RESTAURANT"
    })
public final class DeliveriesCommand extends ListCommand {
  @Option(names = "--mine", description = "Only those that you have claimed and not finished.")
  private boolean mine;

  @Option(names = "--restaurant", paramLabel = "ID", description = "Only those of this restaurant.")
  private String restaurant;

  @Mixin private AreaOptions near;

  @Override
  Answer list(GrapevineApi api, String limitText, String after) {
    if (mine && restaurant != null) {
      throw usage("--mine covers all restaurants: leave out --restaurant");
    }
    Optional<Area> area = near.area();
    if (area.isEmpty()) {
      return api.deliveries(mine, restaurant, limitText, after);
    }
    if (mine || restaurant != null) {
      throw usage("--postcode does not go with --mine or --restaurant: leave one out");
    }
    return api.deliveries(area.get(), limitText, after);
  }

  @Override
  String emptyText() {
    String where = near.area().map(area -> " " + AreaText.of(area)).orElse("");
    return mine ? "You have no deliveries." : "No deliveries wait for a courier" + where + ".";
  }
}

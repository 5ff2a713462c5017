package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.Answer;
import grapevine.client.json.Codec;
import grapevine.client.request.Connection;
import grapevine.client.request.Requests;
import grapevine.client.text.Screen;
import grapevine.client.text.SlotText;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grapevine slots}: shows for which times a restaurant takes orders, or limits them. */
@Command(
    name = "slots",
    description = "Show for which times a restaurant takes orders, or limit its orders.",
    footer = {
      "  grapevine slots RESTAURANT --postcode \"DH1 3LE\" --date 2026-12-24",
      "  grapevine slots RESTAURANT --per-quarter 4",
      "  grapevine slots RESTAURANT --per-quarter unlimited",
      "",
      "Only owners and operators can limit the orders."
    })
final class SlotsCommand extends RequestCommand {
  private static final String UNLIMITED = "unlimited";

  @Mixin private RestaurantArgument restaurant;

  @Option(names = "--date", paramLabel = "DATE", description = "Default: today.")
  private String date;

  @Option(names = "--postcode", paramLabel = "P", description = "Where to deliver.")
  private String postcode;

  @Option(
      names = "--per-quarter",
      paramLabel = "N",
      description = "Take at most N orders for each quarter of an hour, or unlimited.")
  private String perQuarter;

  @Mixin private KeyOption key;

  @Override
  Answer ask(Connection api) {
    if (perQuarter == null) {
      return api.send(
          Requests.setting(restaurant.id(), "slots")
              .withOptionalParameter("date", date)
              .withOptionalParameter("postcode", postcode));
    }
    if (!perQuarter.equals(UNLIMITED) && !perQuarter.matches("[0-9]{1,4}")) {
      throw new UsageException("--per-quarter must be a whole number or " + UNLIMITED);
    }
    Integer limit = perQuarter.equals(UNLIMITED) ? null : Integer.valueOf(perQuarter);
    Request change =
        Requests.changeSetting(restaurant.id(), "slots", Codec.write("perQuarter", limit));
    return api.send(change.withKey(key.announce(this)));
  }

  @Override
  List<String> show(Screen screen, Answer answer) {
    return perQuarter == null ? SlotText.lines(screen, answer) : SlotText.limit(screen, answer);
  }
}

package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.JsonCodec;
import grapevine.client.request.Requests;
import grapevine.client.text.AffectedOrdersText;
import grapevine.client.text.RelativeTimeParser;
import grapevine.client.text.RestaurantSettingsText;
import grapevine.client.text.SlotText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The commands that limit ordering: pausing a restaurant, orders per time slot, portions in stock
 * and voucher uses.
 */
final class OrderLimitCommands {
  private static final Duration PAUSE_MAX = Duration.ofDays(31);
  private static final String UNLIMITED = "unlimited";

  private record Voucher(String code, long discountPence, int limit, Integer limitPerCustomer) {}

  private OrderLimitCommands() {}

  @Command(
      name = "pause",
      description = "Pause new orders, or show whether your restaurant is paused.",
      footer = {
        "  grapevine pause RESTAURANT",
        "  grapevine pause RESTAURANT --for 45m",
        "  grapevine pause RESTAURANT tomorrow",
        "  grapevine pause RESTAURANT --until 2026-12-27T12:00:00Z",
        "",
        "tomorrow is when the restaurant first opens on the next day."
      })
  static void pause(
      @Parameters(
              index = "1",
              arity = "0..1",
              paramLabel = "WHEN",
              description = "tomorrow, or how long, such as 45m.")
          String when,
      @Option(
              names = "--for",
              paramLabel = "TIME",
              description = "How long to pause orders: 45m, 1h30m.")
          String time,
      @Option(
              names = "--until",
              paramLabel = "INSTANT",
              description = "The time when the pause ends, or the word tomorrow.")
          String until,
      @Mixin RestaurantSettingMixin setting) {
    List<String> given = Stream.of(when, time, until).filter(Objects::nonNull).toList();
    if (given.size() > 1) {
      throw new UsageException("give --for or --until, not both");
    }
    Optional<String> end =
        given.stream()
            .findFirst()
            .map(
                text ->
                    until != null || RelativeTimeParser.isTomorrow(text)
                        ? RelativeTimeParser.untilWord(text)
                        : endAfter(text, setting.now()));
    setting.showOrChange(
        "pause",
        now -> end.map(instant -> JsonCodec.write("until", instant)),
        (screen, answer) ->
            AffectedOrdersText.below(RestaurantSettingsText.pause(screen, answer), screen, answer));
  }

  @Command(
      name = "resume",
      description = "End the pause: take orders again during opening hours.",
      footer = "  grapevine resume RESTAURANT")
  static void resume(@Mixin RestaurantSettingMixin setting) {
    setting.showOrChange(
        "pause", now -> Optional.of(JsonCodec.write("until", null)), RestaurantSettingsText::pause);
  }

  @Command(
      name = "slots",
      description = "Show a restaurant's time slots, or limit the orders per slot.",
      footer = {
        "  grapevine slots RESTAURANT --postcode \"DH1 3LE\" --date 2026-12-24",
        "  grapevine slots RESTAURANT --per-quarter 4",
        "  grapevine slots RESTAURANT --per-quarter unlimited",
        "",
        "Only owners and operators can limit the orders."
      })
  static void slots(
      @Mixin RestaurantArgument restaurant,
      @Option(names = "--date", paramLabel = "DATE", description = "Default: today.") String date,
      @Option(
              names = "--postcode",
              paramLabel = "P",
              description =
                  "Where to deliver: a postcode, or an area where postcodes are optional.")
          String postcode,
      @Option(
              names = "--per-quarter",
              paramLabel = "N",
              description = "Maximum number of orders per 15-minute slot, or unlimited.")
          String perQuarter,
      @Mixin ApiWriteMixin call) {
    if (perQuarter == null) {
      Request free =
          Requests.setting(restaurant.id(), "slots")
              .withOptionalParameter("date", date)
              .withOptionalParameter("postcode", postcode);
      call.read(free, SlotText::lines);
      return;
    }
    if (!perQuarter.equals(UNLIMITED) && !perQuarter.matches("[0-9]{1,4}")) {
      throw new UsageException("--per-quarter must be a whole number or " + UNLIMITED);
    }
    Integer limit = perQuarter.equals(UNLIMITED) ? null : Integer.valueOf(perQuarter);
    call.write(
        Requests.changeSetting(restaurant.id(), "slots", JsonCodec.write("perQuarter", limit)),
        SlotText::limit);
  }

  @Command(
      name = "stock",
      description = "Set how many portions of a dish are left (owners and operators only).",
      footer = {
        "  grapevine stock RESTAURANT ITEM 10",
        "  grapevine stock RESTAURANT ITEM unlimited --cluster-key data/cluster.key"
      })
  static void stock(
      @Mixin DishArguments dish,
      @Parameters(
              index = "2",
              paramLabel = "PORTIONS",
              description = "The number of portions left, or unlimited.")
          String portions,
      @Mixin OptionalClusterKeyOption operator,
      @Mixin ApiWriteMixin call) {
    if (!Requests.isPortions(portions)) {
      throw new UsageException("PORTIONS must be a whole number or unlimited");
    }
    Request request = operator.authorise(Requests.stock(dish.restaurant(), dish.id(), portions));
    call.write(request, (screen, answer) -> List.of(RestaurantSettingsText.stock(screen, answer)));
  }

  private static String endAfter(String time, Instant now) {
    return RelativeTimeParser.instant(time, PAUSE_MAX, now)
        .orElseThrow(() -> new UsageException("give a time like 45m or 1h30m, or tomorrow"))
        .toString();
  }

  @Command(
      name = "voucher",
      description = "Issue a voucher with a limited number of uses (operators only).",
      footer = {
        "  grapevine voucher LUCKY-7 --discount-pence 300 --limit 100",
        "  grapevine voucher LUCKY-7 --discount-pence 300 --limit 100 --cluster-key data/cluster.key"
      })
  static void voucher(
      @Option(
              names = "--discount-pence",
              required = true,
              paramLabel = "PENCE",
              description = "The voucher's discount on the food.")
          long discountPence,
      @Option(
              names = "--limit",
              required = true,
              paramLabel = "N",
              description = "Number of orders that can use the voucher.")
          int limit,
      @Option(
              names = "--limit-per-customer",
              paramLabel = "N",
              description =
                  "Number of times that one customer can use the voucher (default: no limit).")
          Integer limitPerCustomer,
      @Parameters(paramLabel = "CODE", description = "3 to 32 letters A-Z, digits and dashes.")
          String code,
      @Mixin OptionalClusterKeyOption operator,
      @Mixin ApiWriteMixin call) {
    Voucher voucher = new Voucher(code, discountPence, limit, limitPerCustomer);
    call.confirm(
        operator.authorise(Request.post("/v1/vouchers").withJson(JsonCodec.write(voucher))),
        answer -> "Issued: " + answer.as(Voucher.class).code());
  }
}

package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.Answer;
import grapevine.client.json.Codec;
import grapevine.client.request.Connection;
import grapevine.client.request.Requests;
import grapevine.client.text.AffectedOrdersText;
import grapevine.client.text.KitchenText;
import grapevine.client.text.RelativeTime;
import grapevine.client.text.Screen;
import grapevine.client.text.SlotText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands with which a restaurant takes fewer orders: pauses, slots and portions. */
final class LimitCommands {
  private LimitCommands() {}

  @Command(
      name = "pause",
      description = "Take no new orders for a while, or show if your restaurant is paused.",
      footer = {
        "  grapevine pause RESTAURANT",
        "  grapevine pause RESTAURANT --for 45m",
        "  grapevine pause RESTAURANT tomorrow",
        "  grapevine pause RESTAURANT --until 2026-12-27T12:00:00Z",
        "",
        "tomorrow is when the restaurant first opens on the next day."
      })
  static final class PauseCommand extends SettingCommand {
    private static final Duration LONGEST = Duration.ofDays(31);

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "WHEN",
        description = "tomorrow, or how long, such as 45m.")
    private String when;

    @Option(names = "--for", paramLabel = "TIME", description = "How long: 45m, 1h30m.")
    private String time;

    @Option(names = "--until", paramLabel = "INSTANT", description = "When it ends, or tomorrow.")
    private String until;

    @Override
    String part() {
      return "pause";
    }

    @Override
    Optional<String> body(Supplier<Answer> now) {
      List<String> given = Stream.of(when, time, until).filter(Objects::nonNull).toList();
      if (given.size() > 1) {
        throw new UsageException("give --for or --until, not both");
      }
      return given.stream().findFirst().map(text -> Codec.write("until", until(text)));
    }

    private String until(String text) {
      if (until != null || RelativeTime.isTomorrow(text)) {
        return RelativeTime.untilWord(text);
      }
      return RelativeTime.instant(text, LONGEST, Instant.now())
          .orElseThrow(() -> new UsageException("give a time like 45m or 1h30m, or tomorrow"))
          .toString();
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return AffectedOrdersText.below(KitchenText.pause(screen, answer), screen, answer);
    }
  }

  @Command(
      name = "resume",
      description = "End the pause: take orders again during opening hours.",
      footer = "  grapevine resume RESTAURANT")
  static final class ResumeCommand extends SettingCommand {
    @Override
    String part() {
      return "pause";
    }

    @Override
    Optional<String> body(Supplier<Answer> now) {
      return Optional.of(Codec.write("until", null));
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return KitchenText.pause(screen, answer);
    }
  }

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
  static final class SlotsCommand extends RequestCommand {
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

  @Command(
      name = "stock",
      description = "Set how many portions of a dish are left (owners and operators only).",
      footer = {
        "  grapevine stock RESTAURANT ITEM 10",
        "  grapevine stock RESTAURANT ITEM unlimited --cluster-key data/cluster.key"
      })
  static final class StockCommand extends WriteCommand {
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
}

package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.Answer;
import grapevine.client.json.Order;
import grapevine.client.request.Requests;
import grapevine.client.text.OrderText;
import grapevine.client.text.RelativeTime;
import grapevine.client.text.Screen;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The commands with which kitchens and couriers change an order's status, one for each change. */
final class MoveCommands {
  private MoveCommands() {}

  /** Changes one order and prints it with its new status. */
  abstract static class Move extends WriteCommand {
    @Mixin private OrderArgument order;

    Requests.Move body() {
      return Requests.Move.PLAIN;
    }

    @Override
    final Request request() {
      return Requests.move(order.id(), spec.name(), body());
    }

    @Override
    final List<String> show(Screen screen, Answer answer) {
      return OrderText.lines(screen, answer.as(Order.class));
    }
  }

  abstract static class MoveWithReason extends Move {
    @Option(
        names = "--reason",
        paramLabel = "TEXT",
        required = true,
        description = "The reason; the customer sees it.")
    private String reason;

    @Override
    final Requests.Move body() {
      return new Requests.Move(null, reason);
    }
  }

  abstract static class MoveWithTime extends Move {
    private static final Duration LONGEST = Duration.ofDays(1);

    abstract String readyIn();

    @Override
    final Requests.Move body() {
      return new Requests.Move(readyIn() == null ? null : readyAt().toString(), null);
    }

    @Override
    final void check() {
      if (readyIn() != null) {
        readyAt();
      }
    }

    private Instant readyAt() {
      return RelativeTime.instant(readyIn(), LONGEST, Instant.now())
          .orElseThrow(() -> new UsageException("--ready-in must be a time like 25m or 1h10m"));
    }
  }

  @Command(
      name = "accept",
      description = "Accept an order of your restaurant.",
      footer = {"  grapevine accept ORDER", "  grapevine accept ORDER --ready-in 25m"})
  static final class Accept extends MoveWithTime {
    @Option(names = "--ready-in", paramLabel = "TIME", description = "Time until it is ready: 25m.")
    private String readyIn;

    @Override
    String readyIn() {
      return readyIn;
    }
  }

  @Command(
      name = "delay",
      description = "Change the time when an order will be ready.",
      footer = {"  grapevine delay ORDER --ready-in 15m", "  grapevine delay ORDER --ready-in 1h"})
  static final class Delay extends MoveWithTime {
    @Option(
        names = "--ready-in",
        paramLabel = "TIME",
        required = true,
        description = "Time from now until it is ready: 15m.")
    private String readyIn;

    @Override
    String readyIn() {
      return readyIn;
    }
  }

  @Command(
      name = "reject",
      description = "Reject an order of your restaurant.",
      footer = "  grapevine reject ORDER --reason \"the oven broke\"")
  static final class Reject extends MoveWithReason {}

  @Command(
      name = "fail",
      description = "Mark a delivery as failed.",
      footer = "  grapevine fail ORDER --reason \"nobody at the door\"")
  static final class Fail extends MoveWithReason {}

  @Command(
      name = "prepare",
      description = "Mark an order as being prepared.",
      footer = "  grapevine prepare ORDER")
  static final class Prepare extends Move {}

  @Command(
      name = "ready",
      description = "Mark an order as ready to be picked up.",
      footer = "  grapevine ready ORDER")
  static final class Ready extends Move {}

  @Command(
      name = "collect",
      description = "Mark an order as collected by the customer.",
      footer = "  grapevine collect ORDER")
  static final class Collect extends Move {}

  @Command(
      name = "pick-up",
      description = "Mark a delivery that you claimed as on its way.",
      footer = "  grapevine pick-up ORDER")
  static final class PickUp extends Move {}

  @Command(
      name = "deliver",
      description = "Mark an order as delivered.",
      footer = "  grapevine deliver ORDER")
  static final class Deliver extends Move {}
}

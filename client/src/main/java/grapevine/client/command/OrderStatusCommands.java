package grapevine.client.command;

import grapevine.client.request.Requests;
import grapevine.client.request.Requests.StatusChange;
import grapevine.client.text.OrderText;
import grapevine.client.text.RelativeTimeParser;
import java.time.Duration;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The commands that kitchens and couriers use to change an order's status, such as {@code accept}
 * and {@code deliver}.
 */
final class OrderStatusCommands {
  private static final String REASON = "The reason; the customer sees it.";

  private OrderStatusCommands() {}

  @Command(
      name = "accept",
      description = "Accept an order of your restaurant.",
      footer = {"  grapevine accept ORDER", "  grapevine accept KD 471 --ready-in 25m"})
  static void accept(
      @Mixin OpenOrderArgument order,
      @Option(
              names = "--ready-in",
              paramLabel = "TIME",
              description = "Time until the order is ready, such as 25m.")
          String readyIn,
      @Mixin ApiWriteMixin call) {
    move(call, order, readyIn == null ? StatusChange.PLAIN : readyIn(readyIn, call.now()));
  }

  @Command(
      name = "delay",
      description = "Change the time when an order will be ready.",
      footer = {"  grapevine delay ORDER --ready-in 15m", "  grapevine delay ORDER --ready-in 1h"})
  static void delay(
      @Mixin OpenOrderArgument order,
      @Option(
              names = "--ready-in",
              paramLabel = "TIME",
              required = true,
              description = "Time from now until the order is ready, such as 15m.")
          String readyIn,
      @Mixin ApiWriteMixin call) {
    move(call, order, readyIn(readyIn, call.now()));
  }

  @Command(
      name = "reject",
      description = "Reject an order of your restaurant.",
      footer = "  grapevine reject ORDER --reason \"the oven broke\"")
  static void reject(
      @Mixin OpenOrderArgument order,
      @Option(names = "--reason", paramLabel = "TEXT", required = true, description = REASON)
          String reason,
      @Mixin ApiWriteMixin call) {
    move(call, order, new StatusChange(null, reason));
  }

  @Command(
      name = "fail",
      description = "Mark a delivery as failed.",
      footer = "  grapevine fail ORDER --reason \"nobody at the door\"")
  static void fail(
      @Mixin OpenOrderArgument order,
      @Option(names = "--reason", paramLabel = "TEXT", required = true, description = REASON)
          String reason,
      @Mixin ApiWriteMixin call) {
    move(call, order, new StatusChange(null, reason));
  }

  @Command(
      name = "prepare",
      description = "Mark an order as being prepared.",
      footer = "  grapevine prepare ORDER")
  static void prepare(@Mixin OpenOrderArgument order, @Mixin ApiWriteMixin call) {
    move(call, order, StatusChange.PLAIN);
  }

  @Command(
      name = "ready",
      description = "Mark an order as ready to be picked up.",
      footer = "  grapevine ready ORDER")
  static void ready(@Mixin OpenOrderArgument order, @Mixin ApiWriteMixin call) {
    move(call, order, StatusChange.PLAIN);
  }

  @Command(
      name = "collect",
      description = "Mark an order as collected by the customer.",
      footer = "  grapevine collect ORDER")
  static void collect(@Mixin OpenOrderArgument order, @Mixin ApiWriteMixin call) {
    move(call, order, StatusChange.PLAIN);
  }

  @Command(
      name = "pick-up",
      description = "Mark a delivery that you claimed as on its way.",
      footer = "  grapevine pick-up ORDER")
  static void pickUp(@Mixin OpenOrderArgument order, @Mixin ApiWriteMixin call) {
    move(call, order, StatusChange.PLAIN);
  }

  @Command(
      name = "deliver",
      description = "Mark an order as delivered.",
      footer = "  grapevine deliver ORDER")
  static void deliver(@Mixin OpenOrderArgument order, @Mixin ApiWriteMixin call) {
    move(call, order, StatusChange.PLAIN);
  }

  private static StatusChange readyIn(String time, Instant now) {
    Instant at =
        RelativeTimeParser.instant(time, Duration.ofDays(1), now)
            .orElseThrow(() -> new UsageException("--ready-in must be a time like 25m or 1h10m"));
    return new StatusChange(at.toString(), null);
  }

  /** The name of the command is the API's word for the change. */
  private static void move(ApiWriteMixin call, OpenOrderArgument order, StatusChange body) {
    call.run(
        api ->
            api.send(
                Requests.move(order.id(api), call.commandName(), body).withKey(call.announceKey())),
        OrderText::answered);
  }
}

package grapevine.client.command;

import grapevine.client.dialogue.PaymentMethodParser;
import grapevine.client.json.JsonCodec;
import grapevine.client.request.Requests;
import grapevine.client.text.OrderText;
import grapevine.client.text.PaymentText;
import grapevine.ordering.payments.PaymentMethod;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for paying, refunding and setting a restaurant's payment methods. */
final class PaymentCommands {
  private record Refund(Long pence, Long tipPence, String reason) {}

  private PaymentCommands() {}

  @Command(
      name = "pay",
      description = "Pay for an unpaid order online, or switch to paying at the door.",
      footer = {"  grapevine pay ORDER", "  grapevine pay ORDER cash"})
  static void pay(
      @Mixin OrderArgument order,
      @Parameters(
              index = "1",
              arity = "0..1",
              paramLabel = "METHOD",
              defaultValue = "online",
              description = PaymentMethodParser.ALL + ". Default: online.")
          String typed,
      @Mixin ApiWriteMixin call) {
    PaymentMethod method = PayOption.method("METHOD", typed);
    if (method == PaymentMethod.ONLINE) {
      call.run(
          api -> PayOption.whenPaid(api, call.screen(), api.send(Requests.order(order.id()))),
          OrderText::answered);
    } else {
      call.write(Requests.payAtDoor(order.id(), method), OrderText::answered);
    }
  }

  @Command(
      name = "refund",
      description = "Refund an order in full or in part.",
      footer = {
        "  grapevine refund ORDER --amount 4.50 --reason \"the rice was missing\"",
        "  grapevine refund ORDER --tip 18.00 --reason \"the tip was mistyped\"",
        "  grapevine refund ORDER --all --reason \"it arrived cold\"",
        "",
        "What was paid online goes back through Stripe. What was paid in person,",
        "you return yourself; this command only records that part."
      })
  static void refund(
      @Mixin OrderArgument order,
      @Option(names = "--amount", paramLabel = "AMOUNT", description = "How much: 4.50.")
          String amount,
      @Option(
              names = "--tip",
              paramLabel = "AMOUNT",
              description = "Refund only this much of the tip.")
          String tip,
      @Option(names = "--all", description = "Refund the whole remaining amount.") boolean isAll,
      @Option(
              names = "--reason",
              paramLabel = "TEXT",
              required = true,
              description = "The reason; the customer sees it.")
          String reason,
      @Mixin ApiWriteMixin call) {
    if (Stream.of(amount != null, tip != null, isAll).filter(isGiven -> isGiven).count() != 1) {
      throw new UsageException("give one of --amount, --tip and --all");
    }
    Refund refund = new Refund(call.pence("--amount", amount), call.pence("--tip", tip), reason);
    call.write(Requests.move(order.id(), "refunds", refund), OrderText::answered);
  }

  @Command(
      name = "payments",
      description = "Show or set the payment methods that your restaurant accepts.",
      footer = {
        "  grapevine payments RESTAURANT",
        "  grapevine payments RESTAURANT --take cash,card,online",
        "",
        "List every method that you accept."
      })
  static void payments(
      @Option(
              names = "--take",
              paramLabel = "METHOD",
              split = ",",
              description = PaymentMethodParser.ALL + ".")
          List<String> methods,
      @Mixin RestaurantSettingMixin setting) {
    setting.showOrChange(
        "payments",
        now ->
            Optional.ofNullable(methods)
                .map(
                    all ->
                        all.stream()
                            .map(typed -> PayOption.method("--take", typed))
                            .distinct()
                            .toList())
                .map(names -> JsonCodec.write("methods", names)),
        PaymentText::ofRestaurant);
  }
}

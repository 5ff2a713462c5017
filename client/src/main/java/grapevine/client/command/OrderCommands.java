package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.dialogue.OrderDialogue;
import grapevine.client.dialogue.Prompt;
import grapevine.client.json.Answer;
import grapevine.client.json.Order;
import grapevine.client.json.Quote;
import grapevine.client.request.Connection;
import grapevine.client.request.ExitCode;
import grapevine.client.request.Requests;
import grapevine.client.text.OrderText;
import grapevine.client.text.QuoteText;
import grapevine.client.text.Screen;
import grapevine.ordering.orders.OrderRequest;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A customer's commands for orders. */
final class OrderCommands {
  private OrderCommands() {}

  @Command(
      name = "order",
      description = "Find a restaurant, fill a basket, place the order and follow it.",
      footer = {
        "  grapevine order",
        "  grapevine order --front-end http://127.0.0.1:8080,http://127.0.0.1:8081",
        "",
        "At any prompt, type b to go back, q to quit or ? for help. Tab completes."
      })
  static final class OrderCommand extends DialogueCommand {
    @Override
    ExitCode talk(Connection api, Prompt prompt, Screen screen) {
      return new OrderDialogue(api, prompt, screen).run();
    }

    @Override
    String inScripts() {
      return "grapevine place";
    }
  }

  @Command(
      name = "quote",
      description = "Show the price of a basket without ordering it.",
      footer = {
        "  grapevine quote RESTAURANT --postcode \"DH1 3LE\" --item ITEM:2",
        "  grapevine quote RESTAURANT --postcode \"DH1 3LE\" --item ITEM:1:MILD,RICE",
        "  grapevine quote RESTAURANT --collection --item ITEM --at \"tomorrow 18:30\""
      })
  static final class QuoteCommand extends RequestCommand {
    @Mixin private BasketOptions basket;

    @Override
    Answer ask(Connection api) {
      return api.send(
          Requests.quote(
              Requests.checked(() -> basket.request(null, null, null).toQuoteRequest())));
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return QuoteText.whole(screen, answer.as(Quote.class));
    }
  }

  @Command(
      name = "place",
      description = "Place an order with a single command.",
      footer = {
        "  grapevine place RESTAURANT --postcode \"DH1 3LE\" --item ITEM:2 \\",
        "    --name \"Ada King\" --line1 \"1 North Road\" --phone \"0191 496 0000\"",
        "  grapevine place RESTAURANT --collection --item ITEM --key KEY",
        "",
        "Repeat the command with the same --key, and the food is ordered only once."
      })
  static final class PlaceCommand extends RequestCommand {
    @Mixin private BasketOptions basket;
    @Mixin private DeliverToOptions to;
    @Mixin private KeyOption key;

    @Override
    Answer ask(Connection api) {
      if (!basket.isCollection() && !to.isComplete()) {
        throw new UsageException(
            "give --name and --line1, or --collection to collect the order yourself");
      }
      OrderRequest request =
          Requests.checked(
              () -> basket.request(to.deliverTo(), to.note(), to.expectedTotalPence()));
      return api.send(Requests.place(request, key.announce(this)));
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return OrderText.placed(screen, answer);
    }
  }

  @Command(
      name = "orders",
      description = "List your orders, newest first.",
      footer = {"  grapevine orders", "  grapevine orders --session other.json --json"})
  static final class OrdersCommand extends ListCommand {
    @Override
    Answer list(Connection api, PageOptions page) {
      return api.send(page.of(Request.get("/v1/orders")));
    }

    @Override
    String emptyText() {
      return "No orders.";
    }
  }

  @Command(
      name = "show",
      description = "Show an order with its status, bill and history.",
      footer = {"  grapevine show ORDER", "  grapevine show ORDER --json"})
  static final class ShowCommand extends RequestCommand {
    @Mixin private OrderArgument order;

    @Override
    Answer ask(Connection api) {
      return api.send(Requests.order(order.id()));
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return OrderText.lines(screen, answer.as(Order.class));
    }
  }

  @Command(
      name = "cancel",
      description = "Cancel an order that the kitchen has not started.",
      footer = {"  grapevine cancel ORDER", "  grapevine cancel ORDER --reason \"wrong address\""})
  static final class CancelCommand extends WriteCommand {
    @Mixin private OrderArgument order;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Why you cancel it.")
    private String reason;

    @Override
    Request request() {
      return Requests.move(order.id(), "cancel", new Requests.Move(null, reason));
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return OrderText.lines(screen, answer.as(Order.class));
    }
  }
}

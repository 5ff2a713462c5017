package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.demo.DemoCrew;
import grapevine.client.dialogue.OrderDialogue;
import grapevine.client.json.Quote;
import grapevine.client.request.Requests;
import grapevine.client.text.MessageText;
import grapevine.client.text.OrderText;
import grapevine.client.text.QuoteText;
import grapevine.ordering.orders.OrderRequest;
import grapevine.ordering.orders.QuoteRequest;
import grapevine.ordering.payments.PaymentMethod;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A customer's commands for orders and their reviews. */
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
  static int order(
      @Mixin PayOption pay,
      @Option(
              names = "--cluster-key",
              paramLabel = "FILE",
              description = "The demo's key, with which the client can play kitchen and courier.")
          Path key,
      @Mixin InteractiveCommandMixin dialogue) {
    PaymentMethod method = pay.method();
    Optional<String> credential =
        Optional.ofNullable(key).map(file -> ClusterKeyOption.read(file).linkCredential());
    DemoCrew crew = new DemoCrew(dialogue::connectWithoutSession, credential);
    return dialogue.talk(
        "grapevine place",
        (api, prompt, screen) ->
            new OrderDialogue(api, prompt, screen, method, crew, dialogue.commandAdvice())
                .run(dialogue.terminal().waitDisplay()));
  }

  @Command(
      name = "quote",
      description = "Show the price of a basket without ordering it.",
      footer = {
        "  grapevine quote RESTAURANT --postcode \"DH1 3LE\" --item ITEM:2",
        "  grapevine quote RESTAURANT --postcode \"DH1 3LE\" --item ITEM:1:MILD,RICE",
        "  grapevine quote RESTAURANT --collection --item ITEM --at \"tomorrow 18:30\""
      })
  static void quote(@Mixin BasketOptions basket, @Mixin ApiCallMixin call) {
    Supplier<QuoteRequest> request =
        () -> basket.request(null, null, null, null, null, call).toQuoteRequest();
    call.run(
        api -> api.send(Requests.quote(Requests.checked(request))),
        (screen, answer) -> QuoteText.whole(screen, answer.as(Quote.class)));
  }

  @Command(
      name = "place",
      description = "Place an order with a single command.",
      footer = {
        "  grapevine place RESTAURANT --postcode \"DH1 3LE\" --item ITEM:2 \\",
        "    --name \"Ada King\" --line1 \"1 North Road\" --phone \"0191 496 0000\"",
        "  grapevine place RESTAURANT --collection --item ITEM --key KEY",
        "  grapevine place RESTAURANT --collection --item ITEM --pay online",
        "",
        "Repeat the command with the same --key, and the food is ordered only once."
      })
  static void place(
      @Mixin BasketOptions basket,
      @Mixin DeliverToOptions to,
      @Mixin PayOption pay,
      @Mixin ApiWriteMixin call) {
    if (!basket.isCollection() && !to.isComplete()) {
      throw new UsageException(
          "give --name and --line1, or --collection to collect the order yourself");
    }
    Supplier<OrderRequest> order =
        () ->
            basket
                .request(
                    to.deliverTo(),
                    to.note(),
                    to.doorNote(),
                    to.expectedTotalPence(),
                    pay.method(),
                    call)
                .withAllergy(to.allergy())
                .withAgeConfirmed(to.isAgeConfirmed());
    call.run(
        api ->
            PayOption.whenPaid(
                api,
                call.screen(),
                api.send(Requests.place(Requests.checked(order), call.announceKey()))),
        OrderText::placed);
  }

  @Command(
      name = "orders",
      description = "List your orders, newest first.",
      footer = {"  grapevine orders", "  grapevine orders --session other.json --json"})
  static void orders(@Mixin PageOptions page, @Mixin ApiCallMixin call) {
    call.read(
        page.of(Request.get("/v1/orders")),
        (screen, answer) -> OrderText.page(screen, answer, "No orders."));
  }

  @Command(
      name = "show",
      description = "Show an order with its status, bill and history.",
      footer = {"  grapevine show ORDER", "  grapevine show ORDER --json"})
  static void show(@Mixin OrderArgument order, @Mixin ApiCallMixin call) {
    call.read(Requests.order(order.id()), OrderText::answered);
  }

  @Command(
      name = "cancel",
      description = "Cancel an order that the kitchen has not started.",
      footer = {"  grapevine cancel ORDER", "  grapevine cancel ORDER --reason \"wrong address\""})
  static int cancel(
      @Mixin OrderArgument order,
      @Option(names = "--reason", paramLabel = "TEXT", description = "The reason for cancelling.")
          String reason,
      @Mixin ApiWriteMixin call) {
    Request request = Requests.move(order.id(), "cancel", new Requests.StatusChange(null, reason));
    return call.writeOrWait(request, OrderText::answered);
  }

  @Command(
      name = "review",
      description = "Review a completed order, or show or remove your review.",
      footer = {
        "  grapevine review ORDER 5",
        "  grapevine review ORDER 4 \"Hot and on time\" --name Ann",
        "  grapevine review ORDER",
        "  grapevine review ORDER --remove",
        "",
        "Everybody can read a review. A new one replaces your earlier one."
      })
  static void review(
      @Mixin OrderArgument order,
      @Parameters(index = "1", arity = "0..1", paramLabel = "STARS", description = "1 to 5.")
          Integer stars,
      @Parameters(index = "2", arity = "0..1", paramLabel = "TEXT", description = "Your comment.")
          String text,
      @Option(
              names = "--name",
              paramLabel = "NAME",
              description = "The name to publish. Default: a guest.")
          String name,
      @Option(names = "--remove", description = "Remove your review.") boolean removes,
      @Mixin ApiWriteMixin call) {
    if (removes && (stars != null || name != null)) {
      throw new UsageException("--remove takes no STARS and no --name");
    }
    String path = "/v1/orders/{id}/review";
    if (removes) {
      call.write(Request.delete(path, order.id()), MessageText::ownReview);
      return;
    }
    if (stars == null && name == null) {
      call.run(api -> api.send(Request.get(path, order.id())), MessageText::ownReview);
      return;
    }
    if (stars == null || stars < 1 || stars > 5) {
      throw new UsageException("STARS must be from 1 to 5");
    }
    call.write(
        Requests.review(order.id(), stars, text, name),
        (screen, answer) -> MessageText.review(screen, answer.as(MessageText.Review.class)));
  }

  @Command(
      name = "reviews",
      description = "Show the reviews of a restaurant, newest first.",
      footer = {
        "  grapevine reviews RESTAURANT",
        "  grapevine reviews RESTAURANT --limit 5 --json"
      })
  static void reviews(
      @Mixin RestaurantArgument restaurant, @Mixin PageOptions part, @Mixin ApiCallMixin call) {
    Request request = part.of(Request.get("/v1/restaurants/{id}/reviews", restaurant.id()));
    call.read(request, MessageText::reviews);
  }
}

package grapevine.client.desk;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.api.internal.LiveStream;
import grapevine.api.internal.RequestFailed;
import grapevine.client.api.GrapevineApi;
import grapevine.client.api.TalkApi;
import grapevine.client.dialogue.Chosen;
import grapevine.client.dialogue.Prompt;
import grapevine.client.text.AffectedText;
import grapevine.client.text.KitchenText;
import grapevine.client.text.OrderText;
import grapevine.client.text.Printable;
import grapevine.client.text.Screen;
import grapevine.client.text.TimeAhead;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The live view of a kitchen: its orders, and commands for orders, dishes and pauses. */
public final class KitchenDesk extends Desk {
  private static final String UNLIMITED = "unlimited";
  private static final Duration PAUSE_MAX = Duration.ofDays(31);

  private final String restaurant;
  private final List<JsonNode> dishes = new ArrayList<>();

  private final Optional<Printing> printing;
  private final KitchenOrders orders;
  private final OrderMessages messages;

  /**
   * @param printing prints the tickets; empty for none
   */
  public KitchenDesk(
      GrapevineApi api,
      Prompt prompt,
      Screen screen,
      String restaurant,
      Optional<Printing> printing) {
    super(api, prompt, screen, Board.ofKitchen());
    this.restaurant = restaurant;
    this.printing = printing;
    this.orders = new KitchenOrders(this::see);
    TalkApi.Page newest = new TalkApi.Page(Integer.valueOf(GrapevineApi.PAGE_MAX), null);
    this.messages =
        new OrderMessages(board(), id -> api.talk().orderMessages(id, newest).json(), this::print);
    printing.ifPresent(tickets -> add(moves().print(tickets)));
    add(moves().withTime("accept", "accept an order, with the time until it is ready", false));
    add(moves().withReason("reject", "reject an order"));
    add(moves().plain("prepare", "mark it as being prepared"));
    add(moves().withTime("delay", "change the time until it is ready", true));
    add(moves().plain("ready", "mark it as ready to be picked up"));
    add(moves().less());
    add(
        new Command(
            "later",
            "",
            "list the orders for later",
            Command.Argument.NONE,
            none ->
                OrderText.list(
                    screen(),
                    api().inbox(restaurant, "later", GrapevineApi.PAGE_MAX, null).json())));
    add(moves().plain("collect", "mark it as collected by the customer"));
    add(dish("stock", "DISH 10|unlimited", "set how many portions are left", this::stock));
    add(dish("off", "DISH", "mark a dish as out of stock", dish -> turn(dish, false)));
    add(dish("on", "DISH", "mark it as in stock again", dish -> turn(dish, true)));
    add(
        new Command(
            "pause",
            "45m|tomorrow",
            "take no orders for a while",
            Command.Argument.NONE,
            this::pause));
    add(new Command("resume", "", "take orders again", Command.Argument.NONE, none -> until(null)));
  }

  private static Command dish(
      String name, String usage, String description, Command.Action action) {
    return new Command(name, usage, description, Command.Argument.DISH, action);
  }

  @Override
  String name() {
    return "kitchen";
  }

  @Override
  String title() {
    return "The kitchen of " + Printable.clean(restaurant);
  }

  @Override
  void open() {
    orders.both(list("open"), later());
    api().kitchen().dishes(restaurant).json().path("items").forEach(dishes::add);
    printing.ifPresent(tickets -> tickets.learnMenu(dishes));
  }

  private JsonNode list(String status) {
    return whole(cursor -> api().inbox(restaurant, status, GrapevineApi.PAGE_MAX, cursor));
  }

  private JsonNode later() {
    try {
      return list("later");
    } catch (RequestFailed failure) {
      if (failure.problem().status() != 400) {
        throw failure;
      }
      // A front end of the first release knows no orders for later.
      return JsonNodeFactory.instance.objectNode();
    }
  }

  private void see(JsonNode page) {
    into("orders").accept(page);
    printing.ifPresent(tickets -> tickets.see(page));
    askWhyGone();
  }

  /**
   * The stream does not say why an order has left it. This asks on the stream's thread, so that no
   * later page overtakes the answer. After a failure it asks again with the next page.
   */
  private void askWhyGone() {
    for (JsonNode left : board().unexplained()) {
      JsonNode order = left;
      try {
        order = api().order(Printable.of(left, "id")).json();
        if (order.hasNonNull("wantedAt") && !OrderText.isFinal(order)) {
          board().expect(left); // it is due now, and on its way from one list to the other
          continue;
        }
      } catch (RequestFailed failure) {
        if (!Moves.isDefinite(failure.problem().status())) {
          String number = OrderText.number(left);
          print(
              "%s has left the list, and may be cancelled. Type show %s to find out."
                  .formatted(number, number));
          return;
        }
      }
      board().explain(screen(), order).ifPresent(this::print);
      if (printing.isPresent()) {
        printing.get().ended(order);
      }
    }
  }

  @Override
  LiveStream follow() {
    LiveStream stream = api().followInbox(restaurant, orders::open, orders::later, this::ended);
    messages.start();
    return stream;
  }

  @Override
  void stop() {
    messages.close();
  }

  @Override
  List<String> dishes() {
    return dishes.stream().map(this::withHeadingIfNeeded).toList();
  }

  private String withHeadingIfNeeded(JsonNode dish) {
    String name = Printable.of(dish, "name");
    long alike =
        dishes.stream().filter(other -> other.path("name").equals(dish.path("name"))).count();
    return alike > 1 ? name + " (" + Printable.of(dish, "category") + ")" : name;
  }

  private String dishId(String typed) {
    Chosen chosen = Chosen.of(typed.strip(), dishes());
    if (chosen.index().isPresent()) {
      return dishes.get(chosen.index().getAsInt()).path("id").asText();
    }
    return dishes.stream()
        .map(dish -> dish.path("id").asText())
        .filter(typed.strip()::equals)
        .findFirst()
        .orElseThrow(() -> new Command.UsageError(chosen.advice("a dish", dishes.size())));
  }

  private List<String> stock(String arguments) {
    int space = arguments.lastIndexOf(' ');
    String count = arguments.substring(space + 1);
    if (space < 0 || !(count.equals(UNLIMITED) || count.matches("[0-9]{1,6}"))) {
      throw new Command.UsageError("How many are left?");
    }
    String id = dishId(arguments.substring(0, space));
    Integer portions = count.equals(UNLIMITED) ? null : Integer.valueOf(count);
    return moves()
        .write(
            key -> api().setStock(restaurant, id, portions, key, null),
            answer -> List.of(KitchenText.stock(screen(), answer.json())));
  }

  private List<String> turn(String dish, boolean inStock) {
    String id = dishId(dish);
    return moves()
        .write(
            key -> api().kitchen().switchDish(restaurant, id, inStock, key),
            answer -> KitchenText.dish(screen(), answer.json()));
  }

  private List<String> pause(String time) {
    return until(
        TimeAhead.isTomorrow(time)
            ? TimeAhead.untilWord(time)
            : Moves.time(time, PAUSE_MAX).toString());
  }

  /**
   * @param instant the end of the pause; null for no pause
   */
  private List<String> until(String instant) {
    ObjectNode body = JsonNodeFactory.instance.objectNode().put("until", instant);
    return moves()
        .write(
            key -> api().kitchen().set(restaurant, "pause", body, key),
            answer ->
                AffectedText.below(
                    KitchenText.pause(screen(), answer.json()), screen(), answer.json()));
  }
}

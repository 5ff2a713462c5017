package grapevine.client.command;

import grapevine.client.json.Answer;
import grapevine.client.json.Order;
import grapevine.client.json.Page;
import grapevine.client.request.Connection;
import grapevine.client.text.OrderText;
import grapevine.client.text.PageText;
import grapevine.client.text.Screen;
import java.util.List;
import picocli.CommandLine.Mixin;

/** A command that lists orders. Even an empty page may have a next one, so its cursor is shown. */
abstract class ListCommand extends RequestCommand {
  @Mixin private PageOptions page;

  abstract Answer list(Connection api, PageOptions page);

  /** The text for an empty list. */
  abstract String emptyText();

  @Override
  final Answer ask(Connection api) {
    return list(api, page);
  }

  @Override
  final List<String> show(Screen screen, Answer answer) {
    Page<Order> orders = answer.asPageOf(Order.class);
    return PageText.withCursor(
        orders.items().isEmpty() ? List.of(emptyText()) : OrderText.list(screen, orders),
        orders.nextCursor());
  }
}

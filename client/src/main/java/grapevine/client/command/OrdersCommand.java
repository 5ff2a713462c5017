package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.Answer;
import grapevine.client.request.Connection;
import picocli.CommandLine.Command;

/** {@code grapevine orders}: lists the orders of this session's customer. */
@Command(
    name = "orders",
    description = "List your orders, newest first.",
    footer = {"  grapevine orders", "  grapevine orders --session other.json --json"})
final class OrdersCommand extends ListCommand {
  @Override
  Answer list(Connection api, PageOptions page) {
    return api.send(page.of(Request.get("/v1/orders")));
  }

  @Override
  String emptyText() {
    return "No orders.";
  }
}

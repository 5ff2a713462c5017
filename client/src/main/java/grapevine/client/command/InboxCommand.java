package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.Answer;
import grapevine.client.request.Connection;
import grapevine.client.request.Requests;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grapevine inbox}: lists the orders of the owner's restaurant. */
@Command(
    name = "inbox",
    description = "List your restaurant's orders, newest first.",
    footer = {
      "  grapevine inbox RESTAURANT",
      "  grapevine inbox RESTAURANT --all --limit 50",
      "  grapevine inbox RESTAURANT --later",
      "  grapevine inbox RESTAURANT --find \"KD 471\""
    })
final class InboxCommand extends ListCommand {
  @Mixin private RestaurantArgument restaurant;

  @Option(names = "--all", description = "Include finished orders.")
  private boolean all;

  @Option(names = "--later", description = "Only orders for later, the next one first.")
  private boolean later;

  @Option(
      names = "--find",
      paramLabel = "TEXT",
      description = "Only orders with this number, name, phone or dish, also finished ones.")
  private String find;

  @Override
  Answer list(Connection api, PageOptions page) {
    if (find != null) {
      Request search = Request.get("/v1/restaurants/{id}/orders/search", restaurant.id());
      return api.send(Requests.page(search.withParameter("q", find), null, page.cursor()));
    }
    if (all && later) {
      throw new UsageException("give --all or --later, not both");
    }
    String status = later ? "later" : "open";
    return api.send(page.of(Requests.inbox(restaurant.id(), all ? "all" : status)));
  }

  @Override
  String emptyText() {
    if (find != null) {
      return "No such order among these.";
    }
    return all ? "No orders yet." : "No open orders.";
  }
}

package grapevine.client.command;

import grapevine.client.json.Answer;
import grapevine.client.json.Menu;
import grapevine.client.request.Connection;
import grapevine.client.request.Requests;
import grapevine.client.text.MenuText;
import grapevine.client.text.Screen;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code grapevine menu}: shows a restaurant's dishes with the ids for quote and place. */
@Command(
    name = "menu",
    description = "Show a restaurant's menu, with the ids for ordering.",
    footer = {"  grapevine menu RESTAURANT", "  grapevine menu RESTAURANT --json"})
final class MenuCommand extends RequestCommand {
  @Mixin private RestaurantArgument restaurant;

  @Override
  Answer ask(Connection api) {
    return api.send(Requests.menu(restaurant.id()));
  }

  @Override
  List<String> show(Screen screen, Answer answer) {
    return MenuText.lines(screen, answer.as(Menu.class), true);
  }
}

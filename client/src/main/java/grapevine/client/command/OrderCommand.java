package grapevine.client.command;

import grapevine.client.dialogue.OrderDialogue;
import grapevine.client.dialogue.Prompt;
import grapevine.client.request.Connection;
import grapevine.client.request.ExitCode;
import grapevine.client.text.Screen;
import picocli.CommandLine.Command;

/** {@code grapevine order}: the dialogue that places an order, at a terminal or through a pipe. */
@Command(
    name = "order",
    description = "Find a restaurant, fill a basket, place the order and follow it.",
    footer = {
      "  grapevine order",
      "  grapevine order --front-end http://127.0.0.1:8080,http://127.0.0.1:8081",
      "",
      "At any prompt, type b to go back, q to quit or ? for help. Tab completes."
    })
final class OrderCommand extends DialogueCommand {
  @Override
  ExitCode talk(Connection api, Prompt prompt, Screen screen) {
    return new OrderDialogue(api, prompt, screen).run();
  }

  @Override
  String inScripts() {
    return "grapevine place";
  }
}

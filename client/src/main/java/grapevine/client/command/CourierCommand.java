package grapevine.client.command;

import grapevine.client.desk.CourierDesk;
import grapevine.client.dialogue.Prompt;
import grapevine.client.request.Connection;
import grapevine.client.request.ExitCode;
import grapevine.client.text.Screen;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code grapevine courier}: shows deliveries live, and lets a courier claim and deliver them. */
@Command(
    name = "courier",
    description = "See deliveries as they are offered, claim and deliver them.",
    footer = {
      "  grapevine courier",
      "  grapevine courier --postcode \"DH1 3LE\" --within 3km",
      "  grapevine courier --session courier.json",
      "",
      "Type ? for the list of commands, q to quit."
    })
final class CourierCommand extends DialogueCommand {
  @Mixin private AreaOptions near;

  @Override
  ExitCode talk(Connection api, Prompt prompt, Screen screen) {
    return new CourierDesk(api, prompt, screen, near.area()).run();
  }

  @Override
  String inScripts() {
    return "grapevine deliveries and grapevine claim ORDER";
  }
}

package grapevine.client.command;

import grapevine.client.json.Answer;
import grapevine.client.request.Connection;
import grapevine.client.text.Screen;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code grapevine logout}: ends the session on the server too. */
@Command(
    name = "logout",
    description = "Log out; you continue as the guest you were before.",
    footerHeading = "%nExample:%n",
    footer = {"  grapevine logout"})
final class LogoutCommand extends RequestCommand {
  @Override
  Answer ask(Connection api) {
    return api.logOut();
  }

  @Override
  List<String> show(Screen screen, Answer answer) {
    return List.of(screen.good("Logged out."));
  }
}

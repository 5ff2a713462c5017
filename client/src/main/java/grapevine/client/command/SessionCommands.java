package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.Answer;
import grapevine.client.request.Connection;
import grapevine.client.text.AccountText;
import grapevine.client.text.Screen;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The commands that log in and out, and say who is logged in. */
final class SessionCommands {
  private SessionCommands() {}

  @Command(
      name = "login",
      description = "Log in, until you log out or the session expires.",
      footer = {"  grapevine login ann", "  grapevine login ann --password-file ann.txt"})
  static final class LoginCommand extends RequestCommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "The account's name.")
    private String name;

    @Mixin private PasswordOptions password;

    @Override
    Answer ask(Connection api) {
      return api.logIn(name, password.read(terminal(), false));
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return AccountText.identity(screen, answer);
    }
  }

  @Command(
      name = "logout",
      description = "Log out; you continue as the guest you were before.",
      footerHeading = "%nExample:%n",
      footer = {"  grapevine logout"})
  static final class LogoutCommand extends RequestCommand {
    @Override
    Answer ask(Connection api) {
      return api.logOut();
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return List.of(screen.good("Logged out."));
    }
  }

  @Command(
      name = "whoami",
      description = "Show who you are logged in as.",
      footer = {"  grapevine whoami", "  grapevine whoami --json"})
  static final class WhoamiCommand extends RequestCommand {
    @Override
    Answer ask(Connection api) {
      return api.send(Request.get("/v1/sessions"));
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return AccountText.identity(screen, answer);
    }
  }
}

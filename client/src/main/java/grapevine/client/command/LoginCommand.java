package grapevine.client.command;

import grapevine.client.json.Answer;
import grapevine.client.request.Connection;
import grapevine.client.text.AccountText;
import grapevine.client.text.Screen;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code grapevine login}: logs in; the commands that follow use this account. */
@Command(
    name = "login",
    description = "Log in, until you log out or the session expires.",
    footer = {"  grapevine login ann", "  grapevine login ann --password-file ann.txt"})
final class LoginCommand extends RequestCommand {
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

package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.Answer;
import grapevine.client.request.Connection;
import grapevine.client.text.AccountText;
import grapevine.client.text.Screen;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code grapevine whoami}: shows the account or guest of this session. */
@Command(
    name = "whoami",
    description = "Show who you are logged in as.",
    footer = {"  grapevine whoami", "  grapevine whoami --json"})
final class WhoamiCommand extends RequestCommand {
  @Override
  Answer ask(Connection api) {
    return api.send(Request.get("/v1/sessions"));
  }

  @Override
  List<String> show(Screen screen, Answer answer) {
    return AccountText.identity(screen, answer);
  }
}

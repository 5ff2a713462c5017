package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.Answer;
import grapevine.client.request.Requests;
import grapevine.client.text.Screen;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code grapevine name}: registers a name, which then belongs to its first owner for good. */
@Command(
    name = "name",
    description = "Register a name that nobody else has.",
    footer = {
      "  grapevine name account \"Ada King\"",
      "  grapevine name restaurant \"The Vine\" --json",
      "",
      "The name is yours in upper and lower case."
    })
final class NameCommand extends WriteCommand {
  @Parameters(index = "0", paramLabel = "KIND", description = "account or restaurant.")
  private String kind;

  @Parameters(index = "1", paramLabel = "NAME", description = "2 to 60 letters and digits.")
  private String name;

  @Override
  void check() {
    if (!kind.equals("account") && !kind.equals("restaurant")) {
      throw new UsageException("KIND must be account or restaurant");
    }
  }

  @Override
  Request request() {
    return Requests.registerName(kind.toUpperCase(Locale.ROOT), name);
  }

  @Override
  List<String> show(Screen screen, Answer answer) {
    record Name(String name) {}
    return List.of(screen.good("Yours: " + answer.as(Name.class).name()));
  }
}

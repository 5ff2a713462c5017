package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.Answer;
import grapevine.client.request.Connection;
import grapevine.client.text.PostcodeText;
import grapevine.client.text.Screen;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code grapevine postcode}: shows the location of a postcode and addresses there. */
@Command(
    name = "postcode",
    description = "Show where a postcode is, and the addresses there.",
    footerHeading = "%nExample:%n",
    footer = "  grapevine postcode DH1 3LE")
final class PostcodeCommand extends RequestCommand {
  @Parameters(
      paramLabel = "POSTCODE",
      arity = "1..2",
      description = "Full UK postcode, with or without the space.")
  private List<String> postcode;

  @Override
  Answer ask(Connection api) {
    return api.send(Request.get("/v1/postcodes/{postcode}", String.join(" ", postcode)));
  }

  @Override
  List<String> show(Screen screen, Answer answer) {
    return PostcodeText.lines(screen, answer);
  }
}

package grapevine.client.command;

import grapevine.client.json.Answer;
import grapevine.client.request.Connection;
import grapevine.client.request.ExitCode;
import grapevine.client.text.Screen;
import java.util.List;
import picocli.CommandLine.Mixin;

/** A command that makes one call and prints its answer, as text or, with --json, unchanged. */
abstract class RequestCommand extends BaseCommand {
  @Mixin private ConnectionOptions connection;
  @Mixin private JsonOption json;

  abstract Answer ask(Connection api);

  abstract List<String> show(Screen screen, Answer answer);

  /** Of a 2xx answer. A refusal has its own. */
  ExitCode exitCode(Answer answer) {
    return ExitCode.DONE;
  }

  boolean isJson() {
    return json.isOn();
  }

  @Override
  public final Integer call() {
    Screen screen = screen();
    try (Connection api = connection.connect(terminal())) {
      return exitCode(json.print(screen, () -> ask(api), answer -> show(screen, answer))).number();
    }
  }
}

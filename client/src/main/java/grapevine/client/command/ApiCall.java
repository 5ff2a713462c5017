package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.Answer;
import grapevine.client.request.Connection;
import java.util.function.Function;
import picocli.CommandLine.Mixin;

/** The options of a command that calls a front end and prints the answer, and the call itself. */
class ApiCall extends AnswerPrinter {
  @Mixin private ConnectionOptions connection;

  final void read(Request request, Text text) {
    run(api -> api.send(request), text);
  }

  /** For a command that needs more than one request, or may be refused while it makes one. */
  final Answer run(Function<Connection, Answer> ask, Text text) {
    return connected(api -> print(() -> ask.apply(api), text));
  }

  final Answer connected(Function<Connection, Answer> work) {
    try (Connection api = connection.connect(terminal())) {
      return work.apply(api);
    }
  }
}

package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.command.JsonOption.TextFormatter;
import grapevine.client.json.ApiResponse;
import grapevine.client.request.ExitCode;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Mixin;

/**
 * An API call that changes data. The call's idempotency key is printed before the request is sent.
 */
class ApiWriteMixin extends ApiCallMixin {
  @Mixin private IdempotencyKeyOption key;

  final void write(Request request, TextFormatter text) {
    run(api -> api.send(request.withKey(announceKey())), text);
  }

  /** The same for a change that may have to wait for a manager. Returns the exit code. */
  final int writeOrWait(Request request, TextFormatter text) {
    ApiResponse answer = run(api -> api.send(request.withKey(announceKey())), text);
    return (answer.isPending() ? ExitCode.UNDER_WAY : ExitCode.DONE).number();
  }

  /** A write whose text is one line of good news. */
  final void confirm(Request request, Function<ApiResponse, String> line) {
    write(request, (screen, answer) -> List.of(screen.good(line.apply(answer))));
  }

  final String announceKey() {
    return key.announce(screen());
  }
}

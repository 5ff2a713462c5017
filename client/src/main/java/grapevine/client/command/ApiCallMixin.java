package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.command.JsonOption.TextFormatter;
import grapevine.client.json.ApiResponse;
import grapevine.client.request.Connection;
import grapevine.client.text.RegionFormats;
import grapevine.common.region.Region;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Mixin;

/**
 * The shared options of the commands that call a front end. This class also makes the call and
 * prints the response.
 */
class ApiCallMixin extends CommandContext {
  @Mixin private ConnectionOptions connection;
  @Mixin private JsonOption json;

  final UnaryOperator<Request> apply(ClusterReadOptions options) {
    return options.applyTo(connection, terminal());
  }

  final boolean isJson() {
    return json.isOn();
  }

  /** For typed amounts and times, which cannot be read before the cluster's region is known. */
  final RegionFormats formats() {
    if (screen().region().get() == null) {
      try (Connection api = connection.connect(terminal())) {
        api.askRegion();
      }
      screen().region().compareAndSet(null, Region.byDefault());
    }
    return screen().formats();
  }

  /** The amount that was typed for an option; null if the option was not given. */
  final Long pence(String option, String typed) {
    if (typed == null) {
      return null;
    }
    RegionFormats formats = formats();
    return formats
        .parseAmount(typed)
        .orElseThrow(
            () -> new UsageException(option + " must be an amount such as " + formats.number(250)));
  }

  final void read(Request request, TextFormatter text) {
    run(api -> api.send(request), text);
  }

  /** For a command that needs more than one request, or may be refused while it makes one. */
  final ApiResponse run(Function<Connection, ApiResponse> ask, TextFormatter text) {
    return runAndAskMore(ask, api -> text);
  }

  /** The same for a text that needs further requests. With --json they are not sent. */
  final ApiResponse runAndAskMore(
      Function<Connection, ApiResponse> ask, Function<Connection, TextFormatter> text) {
    try (Connection api = connection.connect(terminal())) {
      return connection.withGossip(
          terminal(), () -> json.print(screen(), () -> ask.apply(api), text.apply(api)));
    }
  }
}

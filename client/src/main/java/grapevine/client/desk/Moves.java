package grapevine.client.desk;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.api.internal.Answer;
import grapevine.api.internal.Problem;
import grapevine.api.internal.RequestFailed;
import grapevine.client.api.GrapevineApi;
import grapevine.client.api.OrderBody;
import grapevine.client.text.OrderText;
import grapevine.client.text.Printable;
import grapevine.client.text.Screen;
import grapevine.client.text.TimeAhead;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * Carries out commands. Keeps a write without an answer, so that it can be repeated with its key.
 */
final class Moves {
  private static final Duration LONGEST = Duration.ofDays(1);

  /** A write that still needs a key, and the function that formats its answer. */
  private record Write(Function<String, Answer> send, Function<Answer, List<String>> show) {}

  private record Unknown(Write write, String key) {}

  private final GrapevineApi api;
  private final Board board;
  private final Screen screen;
  private Optional<Unknown> unknown = Optional.empty();

  Moves(GrapevineApi api, Board board, Screen screen) {
    this.api = api;
    this.board = board;
    this.screen = screen;
  }

  List<String> show(String number) {
    return OrderText.lines(screen, api.order(id(number)).json());
  }

  /** A command that only needs the number of an order. */
  Command plain(String name, String description) {
    return new Command(
        name,
        "N",
        description,
        Command.Argument.ORDER,
        number -> move(name, id(number), new Body().json()));
  }

  Command claim() {
    return new Command(
        "claim",
        "N",
        "claim a delivery",
        Command.Argument.ORDER,
        number -> {
          String id = id(number);
          return write(key -> claim(id, key), this::moved);
        });
  }

  private Answer claim(String id, String key) {
    board.claiming(id);
    try {
      return api.move(id, "claim", new Body().json(), key);
    } catch (RequestFailed failure) {
      board.notClaimed(id);
      throw failure;
    }
  }

  Command withReason(String name, String description) {
    return new Command(
        name,
        "N REASON",
        description,
        Command.Argument.ORDER,
        arguments -> {
          String reason = rest(arguments);
          if (reason.isEmpty()) {
            throw new Command.UsageError("Give a reason; the customer sees it.");
          }
          return move(name, id(first(arguments)), new Body().with("reason", reason).json());
        });
  }

  Command withTime(String name, String description, boolean isNeeded) {
    return new Command(
        name,
        isNeeded ? "N 25m" : "N [25m]",
        description,
        Command.Argument.ORDER,
        arguments -> {
          Body body = new Body();
          String time = rest(arguments);
          if (isNeeded || !time.isEmpty()) {
            body = body.with("readyAt", time(time, LONGEST).toString());
          }
          return move(name, id(first(arguments)), body.json());
        });
  }

  /** Takes a dish off an order. */
  Command less() {
    return new Command(
        "less",
        "N LINE LEFT",
        "take a dish off: less 3 2 0 leaves none of line 2",
        Command.Argument.ORDER,
        arguments -> {
          String line = rest(arguments);
          if (!line.matches("[1-9][0-9]? +[0-9]{1,2}")) {
            throw new Command.UsageError("Give a line of the order and how many are left of it.");
          }
          String[] numbers = line.split(" +", -1);
          Map<Integer, Integer> left =
              Map.of(Integer.valueOf(numbers[0]), Integer.valueOf(numbers[1]));
          return move("shorten", id(first(arguments)), OrderBody.shorter(left, null));
        });
  }

  static Instant time(String text, Duration longest) {
    return TimeAhead.instant(text, longest, Instant.now())
        .orElseThrow(() -> new Command.UsageError("Give a time like 25m or 1h10m."));
  }

  private List<String> move(String name, String id, ObjectNode body) {
    return write(key -> api.move(id, name, body, key), this::moved);
  }

  private List<String> moved(Answer answer) {
    board.put(answer.json());
    return List.of(screen.good(OrderText.progress(answer.json())));
  }

  List<String> write(Function<String, Answer> send, Function<Answer, List<String>> show) {
    if (isUnknown()) {
      throw new Command.UsageError("First type again, to repeat the unanswered command.");
    }
    return send(new Unknown(new Write(send, show), UUID.randomUUID().toString()));
  }

  List<String> again(String nothing) {
    return unknown.map(this::send).orElse(List.of("There is nothing to repeat."));
  }

  private List<String> send(Unknown attempt) {
    try {
      Answer answer = attempt.write().send().apply(attempt.key());
      unknown = Optional.empty();
      return attempt.write().show().apply(answer);
    } catch (RequestFailed failure) {
      if (failure.problem().code().equals(Problem.OUTCOME_UNKNOWN)) {
        unknown = Optional.of(attempt);
      } else if (isDefinite(failure.problem().status())) {
        unknown = Optional.empty();
      }
      throw failure;
    }
  }

  /**
   * Whether a refusal proves that a repeated write was never carried out: otherwise its key would
   * have made it succeed again. 401, 408 and 429 prove nothing, because they come before the key is
   * looked up.
   */
  static boolean isDefinite(int status) {
    return status >= 400 && status < 500 && status != 401 && status != 408 && status != 429;
  }

  boolean isUnknown() {
    return unknown.isPresent();
  }

  List<String> unknownOutcome() {
    return unknown
        .map(
            attempt ->
                List.of(
                    "We do not know whether this was done.",
                    "Type again to repeat it with its key:",
                    "  " + attempt.key()))
        .orElse(List.of());
  }

  private String id(String number) {
    return Printable.of(order(number), "id");
  }

  private JsonNode order(String number) {
    return board
        .order(number.strip())
        .orElseThrow(() -> new Command.UsageError("There is no order with this number."));
  }

  /** Prints an order again, as the kitchen needs it, or for the bag. */
  Command print(Printing printing) {
    return new Command(
        "print",
        "N [bag]",
        "print an order again, for the kitchen or for the bag",
        Command.Argument.ORDER,
        arguments -> {
          JsonNode order = api.order(id(first(arguments))).json();
          boolean isForBag = rest(arguments).equals("bag");
          if (isForBag) {
            printing.printForBag(order);
          } else {
            printing.print(order);
          }
          return List.of("Printing " + OrderText.number(order) + ".");
        });
  }

  /** People type a number as they see it, with its space. */
  private static String[] split(String arguments) {
    return arguments.replaceFirst("(?i)^([a-z]{2}) +([0-9]{3})(?= |$)", "$1$2").split(" +", 2);
  }

  private static String first(String arguments) {
    return split(arguments)[0];
  }

  private static String rest(String arguments) {
    String[] parts = split(arguments);
    return parts.length == 2 ? parts[1].strip() : "";
  }

  /** The request body of a status change. */
  private record Body(ObjectNode json) {
    Body() {
      this(JsonNodeFactory.instance.objectNode());
    }

    Body with(String field, String text) {
      return new Body(json.deepCopy().put(field, text));
    }
  }
}

package grapevine.client.console;

import grapevine.api.GrapevineException;
import grapevine.api.Subscription;
import grapevine.client.dialogue.Prompt;
import grapevine.client.dialogue.PromptInterrupted;
import grapevine.client.dialogue.PromptReply;
import grapevine.client.dialogue.Question;
import grapevine.client.json.Order;
import grapevine.client.json.Page;
import grapevine.client.request.Connection;
import grapevine.client.request.ExitCode;
import grapevine.client.text.ProblemText;
import grapevine.client.text.Screen;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The live view of a kitchen or courier: new orders appear automatically, and the user types
 * commands to change them. The view stays open after a failed command.
 */
public abstract class OrderConsole {

  final Connection api;

  final Screen screen;
  final OrderBoard board;
  final OrderActions moves;
  private final Prompt prompt;

  /** The text of the prompt. */
  private final String name;

  private final List<ConsoleInputCommand> commands = new ArrayList<>();
  private boolean isOver;

  OrderConsole(String name, Connection api, Prompt prompt, Screen screen, OrderBoard board) {
    this.name = name;
    this.api = api;
    this.board = board;
    this.prompt = prompt;
    this.screen = screen;
    this.moves = new OrderActions(api, board, screen);
    commands.add(ConsoleInputCommand.of("list", "", "list the orders", a -> board.lines(screen)));
    commands.add(ConsoleInputCommand.ofOrder("show", "N", "show an order in full", moves::show));
  }

  /** The heading. */
  abstract String title();

  /** Loads the first pages. Fails if the user has no access. */
  abstract void open();

  /** Opens the stream that keeps the board up to date. */
  abstract Subscription follow();

  /** Stops what {@link #follow} has started beside the stream. */
  void stop() {}

  /** The names of dishes, to complete arguments. */
  List<String> dishes() {
    return List.of();
  }

  final void add(ConsoleInputCommand command) {
    commands.add(command);
  }

  /** Returns a consumer that puts pages of this list on the board and prints the changes. */
  final Consumer<Page<Order>> into(String list) {
    return page -> board.update(screen, list, page).forEach(this::print);
  }

  /** Warns at once: without new orders, the user would see no reason to type anything. */
  final synchronized void ended() {
    isOver = true;
    print("Live updates have stopped. Are you still logged in? Press Enter, then start again.");
  }

  /** Waits while the warning is printed, so that it comes before the last words. */
  private synchronized boolean isOver() {
    return isOver;
  }

  final void print(String news) {
    screen.wrap(news).forEach(prompt::print);
  }

  public final ExitCode run() {
    commands.add(
        ConsoleInputCommand.of("again", "", "retry a command that got no response", moves::again));
    open();
    screen.heading(title());
    screen.paragraph("New orders appear automatically. Type ? for help, q to quit. Tab completes.");
    screen.show(board.lines(screen));
    Subscription stream = follow();
    try {
      return talk();
    } catch (PromptInterrupted e) {
      return end(ExitCode.INTERRUPTED);
    } finally {
      stream.close();
      stop();
    }
  }

  private ExitCode talk() {
    Question question = new Question(name, help(), this::completions, true);
    while (true) {
      PromptReply reply = prompt.ask(question);
      if (reply.isBack()) {
        screen.paragraph("You cannot go back from here. Type q to quit.");
      } else if (!reply.isText()) {
        return end(ExitCode.DONE);
      } else if (!reply.text().isEmpty()) {
        execute(reply.text());
      }
      if (isOver()) {
        return end(ExitCode.FAILED);
      }
    }
  }

  private ExitCode end(ExitCode otherwise) {
    if (moves.isUnknown()) {
      moves.unknownOutcome().forEach(screen::line);
      return otherwise == ExitCode.INTERRUPTED ? otherwise : ExitCode.OUTCOME_UNKNOWN;
    }
    return otherwise;
  }

  private void execute(String typed) {
    String[] parts = typed.split(" +", 2);
    List<ConsoleInputCommand> found =
        commands.stream().filter(each -> each.name().equalsIgnoreCase(parts[0])).toList();
    if (found.isEmpty()) {
      found = commands.stream().filter(each -> each.name().startsWith(parts[0])).toList();
    }
    if (found.size() != 1) {
      screen.paragraph("Unknown command: " + parts[0] + ". Type ? for help.");
      return;
    }
    ConsoleInputCommand command = found.get(0);
    boolean wasUnknown = moves.isUnknown();
    try {
      screen.show(command.action().run(parts.length == 2 ? parts[1] : ""));
    } catch (ConsoleInputCommand.UsageError e) {
      screen.paragraph(e.getMessage() + " Use: " + command.name() + " " + command.usage());
    } catch (GrapevineException failure) {
      screen.show(ProblemText.lines(screen, failure));
      moves.unknownOutcome().forEach(screen::line);
      if (wasUnknown && !moves.isUnknown()) {
        screen.paragraph("You no longer need to retry the command that got no response.");
      }
    }
  }

  private String help() {
    StringBuilder help = new StringBuilder();
    for (ConsoleInputCommand command : commands) {
      help.append((command.name() + " " + command.usage()).strip())
          .append(": ")
          .append(command.description())
          .append(".\n");
    }
    return help.append("You can abbreviate commands. q quits.").toString();
  }

  private List<String> completions(String typed) {
    List<String> lines = new ArrayList<>();
    for (ConsoleInputCommand command : commands) {
      if (!typed.startsWith(command.name() + " ")) {
        lines.add(command.name());
        continue;
      }
      List<String> arguments =
          switch (command.argument()) {
            case ORDER -> board.numbers();
            case DISH -> dishes();
            case NONE -> List.of();
          };
      arguments.forEach(argument -> lines.add(command.name() + " " + argument));
    }
    return lines;
  }
}

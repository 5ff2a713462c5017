package grapevine.client.command;

import grapevine.api.GrapevineException;
import grapevine.client.dialogue.Interrupted;
import grapevine.client.request.ExitCode;
import grapevine.client.text.ProblemText;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/**
 * {@code grapevine}: lists all commands, and turns their exceptions into messages and exit codes.
 */
@Command(
    name = "grapevine",
    mixinStandardHelpOptions = true,
    versionProvider = ReleaseText.class,
    description = "Order food from restaurants near you.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  grapevine order",
      "  grapevine restaurants --postcode \"DH1 3LE\" --open-now",
      "  grapevine orders --front-end http://127.0.0.1:8080,http://127.0.0.1:8081"
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:done",
      "1:failed",
      "2:wrong arguments, or input is missing and there is no terminal",
      "3:not found",
      "4:refused by a rule",
      "5:conflict",
      "6:unreachable; nothing was changed",
      "7:outcome unknown: repeat with the same key",
      "130:interrupted"
    })
public final class RootCommand implements Runnable {
  private static final List<Class<?>> COMMANDS =
      List.of(
          OrderCommands.OrderCommand.class,
          SearchCommands.RestaurantsCommand.class,
          SearchCommands.PostcodeCommand.class,
          SearchCommands.MenuCommand.class,
          OrderCommands.QuoteCommand.class,
          OrderCommands.PlaceCommand.class,
          OrderCommands.OrdersCommand.class,
          OrderCommands.ShowCommand.class,
          OrderCommands.CancelCommand.class,
          ReorderCommand.class,
          FavouriteCommand.class,
          NameCommand.class,
          DeliveryCommands.ClaimCommand.class,
          DeliveryCommands.ReleaseCommand.class,
          LimitCommands.StockCommand.class,
          LimitCommands.SlotsCommand.class,
          RestaurantCommand.class,
          DishCommand.class,
          HoursCommand.class,
          LimitCommands.PauseCommand.class,
          LimitCommands.ResumeCommand.class,
          TermsCommand.class,
          VoucherCommand.class,
          AccountCommand.class,
          SessionCommands.LoginCommand.class,
          SessionCommands.LogoutCommand.class,
          SessionCommands.WhoamiCommand.class,
          KitchenCommands.KitchenCommand.class,
          DeliveryCommands.CourierCommand.class,
          KitchenCommands.InboxCommand.class,
          KitchenCommands.TakingsCommand.class,
          MoveCommands.Accept.class,
          MoveCommands.Reject.class,
          MoveCommands.Prepare.class,
          MoveCommands.Delay.class,
          KitchenCommands.ShortenCommand.class,
          MoveCommands.Ready.class,
          MoveCommands.Collect.class,
          DeliveryCommands.DeliveriesCommand.class,
          MoveCommands.PickUp.class,
          MoveCommands.Deliver.class,
          MoveCommands.Fail.class,
          MessageCommand.class,
          NoticeCommand.class,
          ReviewCommands.ReviewCommand.class,
          ReviewCommands.ReviewsCommand.class,
          ApiCommand.class,
          ClusterCommand.class,
          ClusterKeyCommands.CredentialCommand.class,
          BackupCommand.class,
          CompletionCommand.class,
          DemoCommand.class,
          ExerciseCommand.class);

  private final UserTerminal terminal;

  @Option(
      names = {"--no-color", "--no-colour"},
      scope = ScopeType.INHERIT,
      description = "Print no colours, as with NO_COLOR in the environment.")
  private boolean isColourless;

  public RootCommand(UserTerminal terminal) {
    this.terminal = terminal;
  }

  /** Runs one command line and returns its exit code. */
  public static int run(UserTerminal terminal, String... args) {
    RootCommand main = new RootCommand(terminal);
    CommandLine line = commandLine(main, args);
    line.setOut(terminal.screen().outWriter());
    line.setErr(terminal.screen().errWriter());
    line.setColorScheme(
        CommandLine.Help.defaultColorScheme(terminal.screen().colour() ? Ansi.ON : Ansi.OFF));
    line.setUsageHelpWidth(Math.min(80, Math.max(60, terminal.screen().width())));
    line.setParameterExceptionHandler(
        (failure, given) -> usageError(failure.getCommandLine(), failure));
    line.setExecutionExceptionHandler(
        (failure, command, parsed) -> failed(main.terminal(), command, failure));
    return line.execute(args);
  }

  /** Reading the options of all commands is slow, so a command that is named is read alone. */
  public static CommandLine commandLine(RootCommand main, String... args) {
    List<Class<?>> named =
        COMMANDS.stream()
            .filter(
                command ->
                    args.length > 0 && command.getAnnotation(Command.class).name().equals(args[0]))
            .toList();
    boolean needsAll = named.isEmpty() || named.contains(CompletionCommand.class);
    CommandLine line = new CommandLine(main);
    (needsAll ? COMMANDS : named).forEach(line::addSubcommand);
    return line.setExpandAtFiles(false); // a note may begin with @
  }

  UserTerminal terminal() {
    return isColourless ? terminal.withoutColour() : terminal;
  }

  @Override
  public void run() {
    throw new UsageException("give a command, such as: grapevine order");
  }

  private static int usageError(CommandLine command, Exception failure) {
    String name = command.getCommandSpec().qualifiedName();
    String firstLine = failure.getMessage().lines().findFirst().orElse("wrong arguments");
    command.getErr().println(name + ": " + firstLine + " (see " + name + " --help)");
    return ExitCode.USAGE.number();
  }

  private static int failed(UserTerminal terminal, CommandLine command, Exception failure) {
    if (failure instanceof UsageException) {
      return usageError(command, failure);
    }
    if (failure instanceof Interrupted) {
      terminal.screen().notice("Interrupted. Nothing was changed.");
      return ExitCode.INTERRUPTED.number();
    }
    if (failure instanceof GrapevineException request) {
      ProblemText.lines(terminal.screen(), request).forEach(terminal.screen().err()::println);
      return ExitCode.of(request).number();
    }
    terminal.screen().notice("grapevine failed: " + failure);
    return ExitCode.FAILED.number();
  }
}

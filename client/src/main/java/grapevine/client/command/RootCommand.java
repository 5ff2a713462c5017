package grapevine.client.command;

import grapevine.api.GrapevineException;
import grapevine.client.dialogue.PromptInterrupted;
import grapevine.client.request.ExitCode;
import grapevine.client.text.ProblemText;
import java.io.PrintWriter;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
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
    versionProvider = VersionProvider.class,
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
      "7:outcome unknown: retry with the same key",
      "8:not done yet: an erasure goes on, or a manager must decide",
      "130:interrupted"
    })
public final class RootCommand implements Runnable {
  /** In the order of the help. */
  private static final List<CommandEntry> COMMANDS =
      List.of(
          new CommandEntry(OrderCommands.class, "order"),
          new CommandEntry(SearchCommands.class, "restaurants"),
          new CommandEntry(SearchCommands.class, "postcode"),
          new CommandEntry(SearchCommands.class, "menu"),
          new CommandEntry(OrderCommands.class, "quote"),
          new CommandEntry(OrderCommands.class, "place"),
          new CommandEntry(PaymentCommands.class, "pay"),
          new CommandEntry(OrderCommands.class, "orders"),
          new CommandEntry(OrderCommands.class, "show"),
          new CommandEntry(OrderCommands.class, "cancel"),
          new CommandEntry(ReorderCommand.class, "reorder"),
          new CommandEntry(FavouriteCommand.class, "favourite").with("add", "remove", "list"),
          new CommandEntry(AccountCommand.class, "name"),
          new CommandEntry(DeliveryCommands.class, "claim"),
          new CommandEntry(DeliveryCommands.class, "release"),
          new CommandEntry(OrderLimitCommands.class, "stock"),
          new CommandEntry(OrderLimitCommands.class, "slots"),
          new CommandEntry(RestaurantCommand.class, "restaurant")
              .with("add", "edit", "list", "show", "hide", "unhide"),
          new CommandEntry(DishCommand.class, "dish")
              .with("add", "edit", "on", "off", "list")
              .with(MenuFileCommands.class, "import", "export"),
          new CommandEntry(HoursCommand.class, "hours"),
          new CommandEntry(OrderLimitCommands.class, "pause"),
          new CommandEntry(OrderLimitCommands.class, "resume"),
          new CommandEntry(DeliveryTermsCommand.class, "terms"),
          new CommandEntry(PaymentCommands.class, "payments"),
          new CommandEntry(BlockCommands.class, "limits"),
          new CommandEntry(BlockCommands.class, "block"),
          new CommandEntry(BlockCommands.class, "blocks"),
          new CommandEntry(OfferCommand.class, "offer").with("add", "remove", "list"),
          new CommandEntry(OrderLimitCommands.class, "voucher"),
          new CommandEntry(AccountCommand.class, "account")
              .with("create", "list", "delete", "own")
              .with(PasswordCommands.class, "password", "logout-others", "keep-email")
              .with(PersonalDataCommands.class, "export", "erase", "erasure"),
          new CommandEntry(AccountCommand.class, "login"),
          new CommandEntry(AccountCommand.class, "logout"),
          new CommandEntry(AccountCommand.class, "whoami"),
          new CommandEntry(SecondFactorCommand.class, "second-factor")
              .with("status", "on", "secret", "recovery-codes", "off", "reset", "require"),
          new CommandEntry(KitchenCommands.class, "kitchen"),
          new CommandEntry(DeliveryCommands.class, "courier"),
          new CommandEntry(KitchenCommands.class, "inbox"),
          new CommandEntry(KitchenCommands.class, "takings"),
          new CommandEntry(PaymentCommands.class, "refund"),
          new CommandEntry(OrderStatusCommands.class, "accept"),
          new CommandEntry(OrderStatusCommands.class, "reject"),
          new CommandEntry(OrderStatusCommands.class, "prepare"),
          new CommandEntry(OrderStatusCommands.class, "delay"),
          new CommandEntry(KitchenCommands.class, "shorten"),
          new CommandEntry(OrderStatusCommands.class, "ready"),
          new CommandEntry(OrderStatusCommands.class, "collect"),
          new CommandEntry(DeliveryCommands.class, "deliveries"),
          new CommandEntry(OrderStatusCommands.class, "pick-up"),
          new CommandEntry(OrderStatusCommands.class, "deliver"),
          new CommandEntry(OrderStatusCommands.class, "fail"),
          new CommandEntry(MessageCommand.class, "message").with("send", "list", "read"),
          new CommandEntry(NoticeBoardCommand.class, "notice").with("post", "list"),
          new CommandEntry(OrderCommands.class, "review"),
          new CommandEntry(OrderCommands.class, "reviews"),
          new CommandEntry(ApiCommand.class, "api"),
          new CommandEntry(ClusterCommand.class, "cluster")
              .with(ClusterCommand.class, "members")
              .with(GossipCommands.class, "watch", "slow")
              .with(AddMachineCommand.class, "add-machine")
              .with(ClusterKeyCommands.class, "invite", "accept")
              .with(ClusterCommand.class, "providers", "retire", "leave", "drain", "resume"),
          new CommandEntry(ClusterKeyCommands.class, "credential"),
          new CommandEntry(BackupCommand.class, "backup"),
          new CommandEntry(CompletionCommand.class, "completion"),
          new CommandEntry(DemoCommand.class, "demo"),
          new CommandEntry(CourseExerciseCommand.class, "exercise"));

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
    RootCommand main = new RootCommand(terminal.withOneInput());
    CommandLine line = commandLine(main, args);
    line.setOut(new PrintWriter(terminal.screen().out(), true, StandardCharsets.UTF_8));
    line.setErr(new PrintWriter(terminal.screen().err(), true, StandardCharsets.UTF_8));
    line.setColorScheme(
        CommandLine.Help.defaultColorScheme(terminal.screen().colour() ? Ansi.ON : Ansi.OFF));
    line.setUsageHelpWidth(Math.min(80, Math.max(60, terminal.screen().width())));
    line.setParameterExceptionHandler(
        (failure, given) -> usageError(failure.getCommandLine(), failure));
    line.setExecutionExceptionHandler(
        (failure, command, parsed) -> failed(main.terminal(), command, failure));
    line.setExecutionStrategy(
        parsed -> {
          List<CommandLine> named = parsed.asCommandLineList();
          terminal.waitDisplay().commandTakesKey(hasOption(named.get(named.size() - 1), "--key"));
          return new CommandLine.RunLast().execute(parsed);
        });
    return line.execute(args);
  }

  /** Reading the options of all commands is slow, so a command that is named is read alone. */
  public static CommandLine commandLine(RootCommand main, String... args) {
    boolean needsAll = args.length > 0 && args[0].equals("completion");
    CommandLine line = new CommandLine(main);
    addCommands(line, COMMANDS, needsAll ? List.of() : List.of(args));
    return line.setExpandAtFiles(false); // a note may begin with @
  }

  /** Adds the command that the first word names, or all commands if it names none. */
  private static void addCommands(CommandLine line, List<CommandEntry> all, List<String> words) {
    Optional<CommandEntry> named =
        all.stream().filter(entry -> !words.isEmpty() && entry.name.equals(words.get(0))).findAny();
    if (named.isPresent()) {
      line.addSubcommand(named.get().read(words.subList(1, words.size())));
    } else {
      all.forEach(entry -> line.addSubcommand(entry.read(List.of())));
    }
  }

  UserTerminal terminal() {
    return isColourless ? terminal.withoutColour() : terminal;
  }

  @Override
  public void run() {
    throw new UsageException("give a command, such as: grapevine order");
  }

  private static boolean hasOption(CommandLine command, String option) {
    return command.getCommandSpec().findOption(option) != null;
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
    if (failure instanceof PromptInterrupted) {
      terminal.screen().notice("Interrupted. Nothing was changed.");
      return ExitCode.INTERRUPTED.number();
    }
    if (failure instanceof GrapevineException request) {
      ProblemText.lines(terminal.screen(), request, option -> hasOption(command, option))
          .forEach(terminal.screen().err()::println);
      return ExitCode.of(request).number();
    }
    terminal.screen().notice("grapevine failed: " + failure);
    return ExitCode.FAILED.number();
  }

  /**
   * Locates a command: either a static method of {@code home}, or {@code home} itself if the class
   * is annotated as a command.
   */
  private record CommandEntry(Class<?> home, String name, List<CommandEntry> subcommands) {
    CommandEntry(Class<?> home, String name) {
      this(home, name, List.of());
    }

    CommandEntry with(String... names) {
      return with(home, names);
    }

    CommandEntry with(Class<?> theirHome, String... names) {
      Stream<CommandEntry> more = Stream.of(names).map(each -> new CommandEntry(theirHome, each));
      return new CommandEntry(home, name, Stream.concat(subcommands.stream(), more).toList());
    }

    /**
     * @param words the arguments after this command's name
     */
    CommandLine read(List<String> words) {
      CommandLine line = new CommandLine(home.isAnnotationPresent(Command.class) ? home : method());
      addCommands(line, subcommands, words);
      return line;
    }

    private Method method() {
      return CommandLine.getCommandMethods(home, null).stream()
          .filter(method -> method.getAnnotation(Command.class).name().equals(name))
          .findFirst()
          .orElseThrow();
    }
  }
}

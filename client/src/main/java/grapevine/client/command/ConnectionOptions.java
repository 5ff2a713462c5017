package grapevine.client.command;

import grapevine.api.ConnectionSettings;
import grapevine.client.dialogue.CommandAdvice;
import grapevine.client.dialogue.LineSource;
import grapevine.client.request.Connection;
import grapevine.client.terminal.HomeFolder;
import grapevine.client.text.Screen;
import grapevine.common.machine.MachineSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The options of every command that calls front ends: addresses, session, timeout and tracing. */
final class ConnectionOptions {
  private static final String DEFAULT_FRONT_END = "http://127.0.0.1:8080";
  private static final int FRONT_ENDS_MAX = 16;
  private static final int TIMEOUT_SECONDS_MAX = 300;

  @Option(
      names = "--front-end",
      paramLabel = "URL",
      splitSynopsisLabel = ",",
      split = ",",
      description =
          "Front ends, tried in turn. Default: $GRAPEVINE_FRONT_ENDS, else " + DEFAULT_FRONT_END)
  private List<String> frontEnds;

  @Option(
      names = "--session",
      paramLabel = "FILE",
      description = "Keeps you logged in between commands. Default: ~/.grapevine/session.json")
  private Path session;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "5",
      description =
          "How long to wait for one front end (default: ${DEFAULT-VALUE}). Reports get longer.")
  private int timeoutSeconds;

  @Option(
      names = "--trace",
      description =
          "Print each request and retry on stderr, with the replica managers that were asked, their"
              + " statuses, the vector timestamps and the gossip.")
  private boolean verbose;

  private String defaultFrontEnd = DEFAULT_FRONT_END;

  void defaultTo(MachineSettings machine) {
    defaultFrontEnd = machine.localUrl();
  }

  boolean namesFrontEnds(UserTerminal terminal) {
    return !urls(terminal).equals(List.of(defaultFrontEnd));
  }

  CommandAdvice commandAdvice(UserTerminal terminal) {
    String program = terminal.environment().getOrDefault("GRAPEVINE_CALLED_AS", "grapevine");
    return new CommandAdvice(program, frontEnds == null ? List.of() : frontEnds, session);
  }

  Connection connect(UserTerminal terminal) {
    return connect(terminal, frontEnds(terminal), verbose, () -> true);
  }

  /** For a command that stays open: it also uses front ends that are added to the cluster later. */
  Connection connectWithDiscovery(UserTerminal terminal) {
    return connect(terminal, withDiscovery(terminal), verbose, () -> true);
  }

  /** For a dialogue, whose user can turn the trace on and off. The options set the switch first. */
  Connection connect(UserTerminal terminal, AtomicBoolean isTraceShown) {
    isTraceShown.set(verbose);
    return connect(terminal, withDiscovery(terminal), true, isTraceShown::get);
  }

  /** For somebody whom the client plays: without the user's session, and without a trace. */
  Connection connectWithoutSession(UserTerminal terminal) {
    return new Connection(
        frontEnds(terminal)
            .withTimeout(Duration.ofSeconds(timeoutSeconds))
            .withNotices(notices(terminal)),
        terminal.waitDisplay(),
        region -> {});
  }

  /** Runs a command. With --trace, it then prints the gossip that went round meanwhile. */
  <T> T withGossip(UserTerminal terminal, Supplier<T> command) {
    return verbose
        ? new GossipTrace(terminal, () -> urls(terminal), () -> true, Optional.empty())
            .during(command)
        : command.get();
  }

  /** Runs a dialogue, and prints gossip between its questions while the trace is on. */
  <T> T withGossip(
      UserTerminal terminal,
      Connection api,
      LineSource input,
      BooleanSupplier isShown,
      Supplier<T> dialogue) {
    return new GossipTrace(terminal, api::frontEnds, isShown, Optional.of(input)).during(dialogue);
  }

  private Connection connect(
      UserTerminal terminal,
      ConnectionSettings addresses,
      boolean isTraced,
      BooleanSupplier isShown) {
    Screen screen = terminal.screen();
    if (timeoutSeconds < 1 || timeoutSeconds > TIMEOUT_SECONDS_MAX) {
      throw new UsageException("--timeout must be from 1 to " + TIMEOUT_SECONDS_MAX);
    }
    ConnectionSettings settings =
        addresses
            .withTimeout(Duration.ofSeconds(timeoutSeconds))
            .withSessionFile(sessionPath(terminal))
            .withNotices(notices(terminal));
    Consumer<String> trace =
        line -> {
          if (isShown.getAsBoolean()) {
            terminal.waitDisplay().outputFollows();
            screen.trace(line);
          }
        };
    return new Connection(
        isTraced ? settings.withTrace(trace) : settings,
        terminal.waitDisplay(),
        screen.region()::set,
        terminal::askSecret);
  }

  private static Consumer<String> notices(UserTerminal terminal) {
    return line -> {
      terminal.waitDisplay().outputFollows();
      terminal.screen().notice(line);
    };
  }

  private Path sessionPath(UserTerminal terminal) {
    return session != null
        ? session
        : HomeFolder.of(terminal.environment()).resolve(".grapevine").resolve("session.json");
  }

  private ConnectionSettings withDiscovery(UserTerminal terminal) {
    // For tests, whose fake front ends answer only the requests that they expect.
    boolean isOff = "off".equals(terminal.environment().get("GRAPEVINE_DISCOVERY"));
    return isOff ? frontEnds(terminal) : frontEnds(terminal).withDiscovery();
  }

  private ConnectionSettings frontEnds(UserTerminal terminal) {
    String[] urls = urls(terminal).toArray(String[]::new);
    return UsageException.ifRefused(() -> ConnectionSettings.of(urls));
  }

  private List<String> urls(UserTerminal terminal) {
    List<String> given = frontEnds;
    if (given == null) {
      String fromEnvironment = terminal.environment().getOrDefault("GRAPEVINE_FRONT_ENDS", "");
      given = List.of((fromEnvironment.isBlank() ? defaultFrontEnd : fromEnvironment).split(","));
    }
    if (given.size() > FRONT_ENDS_MAX) {
      throw new UsageException("give at most " + FRONT_ENDS_MAX + " front ends");
    }
    return given;
  }
}

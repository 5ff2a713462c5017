package grapevine.client.command;

import grapevine.client.dialogue.LineSource;
import grapevine.client.request.WaitIndicator;
import grapevine.client.terminal.LineEditor;
import grapevine.client.text.Screen;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The input, screen and environment variables of the client process; tests substitute their own.
 * {@code input} reads lines from {@code stdin}. The line reader is opened on first use, so that a
 * command without prompts does not consume standard input.
 *
 * @param questions the input for a password or a confirmation. It uses the terminal even if the
 *     output goes to a file. Whichever of the two inputs is opened first serves as both.
 */
public record UserTerminal(
    InputStream stdin,
    Supplier<LineSource> input,
    Supplier<LineSource> questions,
    boolean inputIsTerminal,
    Screen screen,
    Map<String, String> environment,
    WaitIndicator waitDisplay) {
  private static final int DEFAULT_WIDTH = 80;
  private static final int WIDTH_MIN = 40;
  private static final int WIDTH_MAX = 160;

  /** A terminal with one input for dialogues and for single questions. */
  public UserTerminal(
      InputStream stdin,
      Supplier<LineSource> input,
      boolean inputIsTerminal,
      Screen screen,
      Map<String, String> environment,
      WaitIndicator waitDisplay) {
    this(stdin, input, input, inputIsTerminal, screen, environment, waitDisplay);
  }

  public static UserTerminal ofProcess() {
    Map<String, String> environment = System.getenv();
    boolean terminalIn = isTerminal(0);
    boolean terminalOut = isTerminal(1);
    boolean colour =
        terminalOut
            && isTerminal(2) // errors are coloured too
            && allowsColour(environment);
    Screen screen =
        new Screen(
            utf8(FileDescriptor.out),
            utf8(FileDescriptor.err),
            terminalOut ? width(environment, terminalIn) : DEFAULT_WIDTH,
            colour,
            terminalOut && !speaksUtf8(environment),
            new AtomicReference<>(),
            InstantSource.system());
    WaitIndicator waitDisplay = new WaitIndicator(screen.err(), isTerminal(2));
    waitDisplay.reportOnInterrupt();

    return new UserTerminal(
        System.in,
        () -> open(terminalIn && terminalOut, environment),
        () -> open(terminalIn && (terminalOut || isTerminal(2)), environment),
        terminalIn,
        screen,
        environment,
        waitDisplay);
  }

  private static LineSource open(boolean canEdit, Map<String, String> environment) {
    return canEdit ? LineEditor.ofProcess(environment) : LineSource.of(System.in);
  }

  /** The same terminal without colours. */
  public UserTerminal withoutColour() {
    Screen plain = screen.plain(screen.width());
    return new UserTerminal(
        stdin, input, questions, inputIsTerminal, plain, environment, waitDisplay);
  }

  /** The same terminal, which opens its input only once, since each input reads ahead. */
  UserTerminal withOneInput() {
    AtomicReference<LineSource> opened = new AtomicReference<>();
    UnaryOperator<Supplier<LineSource>> once =
        source -> () -> opened.updateAndGet(it -> it == null ? source.get() : it);
    return new UserTerminal(
        stdin,
        once.apply(input),
        once.apply(questions),
        inputIsTerminal,
        screen,
        environment,
        waitDisplay);
  }

  /** Whether a person can be asked. A script's input is meant for something else. */
  boolean canAsk() {
    return inputIsTerminal && questions.get().isEditor();
  }

  /** Asks a person, and does not show the answer. Empty if there is nobody to ask. */
  Optional<String> askSecret(String question) {
    return canAsk() ? questions.get().secret(question) : Optional.empty();
  }

  static boolean allowsColour(Map<String, String> environment) {
    return environment.getOrDefault("NO_COLOR", "").isEmpty()
        && !"dumb".equals(environment.get("TERM"));
  }

  private static PrintStream utf8(FileDescriptor descriptor) {
    return new PrintStream(new FileOutputStream(descriptor), true, StandardCharsets.UTF_8);
  }

  /**
   * System.console() only shows whether stdin and stdout both are terminals, and not even that from
   * Java 22 on.
   */
  private static boolean isTerminal(int descriptor) {
    Path link = Path.of("/proc/self/fd/" + descriptor);
    try {
      String target = Files.readSymbolicLink(link).toString();
      return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty");
    } catch (IOException | UnsupportedOperationException e) {
      return isTerminalByShell(descriptor);
    }
  }

  /** For systems without /proc. It is slower, because it starts a process. */
  private static boolean isTerminalByShell(int descriptor) {
    try {
      Process test = new ProcessBuilder("sh", "-c", "test -t " + descriptor).inheritIO().start();
      return test.onExit().join().exitValue() == 0;
    } catch (IOException e) {
      return false;
    }
  }

  private static boolean speaksUtf8(Map<String, String> environment) {
    // The script grapevine sets the first if it has replaced the user's locale.
    for (String name : new String[] {"GRAPEVINE_LOCALE", "LC_ALL", "LC_CTYPE", "LANG"}) {
      String locale = environment.getOrDefault(name, "");
      if (!locale.isEmpty()) {
        return locale.toLowerCase(Locale.ROOT).replace("-", "").contains("utf8");
      }
    }
    return false;
  }

  private static int width(Map<String, String> environment, boolean terminalIn) {
    String columns = environment.getOrDefault("COLUMNS", "");
    if (!columns.matches("\\d{1,4}")) {
      columns = terminalIn ? columnsFromStty() : "";
    }
    int width = columns.matches("\\d{1,4}") ? Integer.parseInt(columns) : DEFAULT_WIDTH;
    return Math.max(WIDTH_MIN, Math.min(WIDTH_MAX, width));
  }

  private static String columnsFromStty() {
    try {
      Process stty =
          new ProcessBuilder("stty", "size")
              .redirectInput(ProcessBuilder.Redirect.INHERIT)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      if (!stty.waitFor(1, TimeUnit.SECONDS)) {
        stty.destroyForcibly();
        return "";
      }
      String size = new String(stty.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
      return size.substring(size.indexOf(' ') + 1).trim();
    } catch (IOException e) {
      return "";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "";
    }
  }
}

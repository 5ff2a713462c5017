package grapevine.client.terminal;

import grapevine.client.dialogue.LineSource;
import grapevine.client.dialogue.PromptInterrupted;
import grapevine.client.dialogue.Question;
import grapevine.client.request.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jline.reader.Candidate;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReader.Option;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.ParsedLine;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.history.DefaultHistory;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jline.utils.NonBlockingReader;

/**
 * Reads lines with an editor: Tab completes, the arrow keys go through the history, Ctrl-C
 * interrupts and Ctrl-D ends the input. Only {@link #showsAbove} may be called by other threads.
 */
public final class LineEditor implements LineSource {
  /** JLine's log, turned off to keep it off the screen. Unreferenced, it could be collected. */
  private static final Logger JLINE_LOG = Logger.getLogger("org.jline");

  private static final long REST_OF_LINE_MILLIS = 500;

  private final Terminal terminal;
  private final LineReader reader;
  private volatile boolean isExiting;
  private Question open = Question.personal("", "");

  LineEditor(Terminal terminal, Optional<Path> history) {
    this.terminal = terminal;
    LineReaderBuilder builder =
        LineReaderBuilder.builder()
            .terminal(terminal)
            .appName("grapevine")
            .history(new FilteredHistory())
            .parser((line, cursor, context) -> new WholeLine(line, cursor))
            .completer((lineReader, line, candidates) -> complete(line, candidates))
            .variable(LineReader.HISTORY_SIZE, HistoryFile.LINES_MAX)
            .variable(LineReader.HISTORY_FILE_SIZE, HistoryFile.LINES_MAX)
            .variable(LineReader.BELL_STYLE, "none")
            .option(Option.CASE_INSENSITIVE, true)
            .option(Option.DISABLE_EVENT_EXPANSION, true)
            .option(Option.HISTORY_IGNORE_SPACE, true)
            .option(Option.HISTORY_TIMESTAMPED, false);
    history.ifPresent(file -> builder.variable(LineReader.HISTORY_FILE, file));
    this.reader = builder.build();
  }

  /** Uses the terminal of this process, without editing if the terminal does not support it. */
  public static LineEditor ofProcess(Map<String, String> environment) {
    JLINE_LOG.setLevel(Level.OFF);
    try {
      // The provider "exec" runs stty, so no native library is needed.
      // JLine must not ask the terminal about graphemes: a late answer would be read as typing.
      Terminal terminal =
          TerminalBuilder.builder()
              .system(true)
              .provider("exec")
              .dumb(true)
              .graphemeCluster(false)
              .build();
      LineEditor editor = new LineEditor(terminal, history(environment));
      // By default, JLine resets Ctrl-C after each line, and then no shutdown hook runs.
      terminal.handle(Terminal.Signal.INT, signal -> editor.exit());
      return editor;
    } catch (IOException e) {
      throw new IllegalStateException("this terminal cannot be read", e);
    }
  }

  private void exit() {
    isExiting = true;
    System.exit(ExitCode.INTERRUPTED.number());
  }

  /** The history file; empty if it cannot be created. Everything else works without it. */
  private static Optional<Path> history(Map<String, String> environment) {
    Path file = HistoryFile.in(environment, HomeFolder.of(environment));
    try {
      HistoryFile.prepare(file);
      return Optional.of(file);
    } catch (IOException | UnsupportedOperationException e) {
      return Optional.empty();
    }
  }

  /** An input history that skips numbers and single letters, which are not worth recalling. */
  private static final class FilteredHistory extends DefaultHistory {
    private static final int CHARS_MIN = 3;

    @Override
    public void add(Instant time, String line) {
      if (line.strip().length() >= CHARS_MIN) {
        super.add(time, line);
      }
    }
  }

  private void complete(ParsedLine line, List<Candidate> candidates) {
    for (String word : open.completions().apply(line.line())) {
      candidates.add(new Candidate(word, word, null, null, null, null, true));
    }
  }

  @Override
  public boolean isAtEnd() {
    return false;
  }

  @Override
  public Optional<String> next(Question question) {
    open = question;
    reader.setVariable(LineReader.DISABLE_HISTORY, !question.isKept());
    return read(question.text(), null);
  }

  @Override
  public Optional<String> secret(String question) {
    open = Question.personal(question, "");
    reader.setVariable(LineReader.DISABLE_HISTORY, true);
    return read(question, '\0');
  }

  private Optional<String> read(String question, Character mask) {
    try {
      return Optional.of(reader.readLine(question, mask));
    } catch (UserInterruptException e) {
      throw new PromptInterrupted();
    } catch (EndOfFileException e) {
      return Optional.empty();
    }
  }

  @Override
  public boolean isEditor() {
    return true;
  }

  @Override
  public int rows() {
    int rows = terminal.getSize().getRows();
    return rows > 0 ? rows : LineSource.super.rows();
  }

  @Override
  public PendingInput typedWithin(Duration duration) {
    PendingInput typed = readWithin(duration);
    // After Ctrl-C, JLine closes the terminal while other shutdown hooks still run. That must not
    // count as an answer, or the command would go on below its last words.
    return isExiting ? PendingInput.NOTHING : typed;
  }

  private PendingInput readWithin(Duration duration) {
    try {
      int first = terminal.reader().read(Math.max(1, duration.toMillis()));
      if (first == NonBlockingReader.READ_EXPIRED) {
        return PendingInput.NOTHING;
      }
      // The terminal sends whole lines.
      StringBuilder line = new StringBuilder();
      for (int c = first; c >= 0 && c != '\n' && c != '\r'; ) {
        line.append((char) c);
        c = terminal.reader().read(REST_OF_LINE_MILLIS);
      }
      return PendingInput.of(line.toString());
    } catch (IOException | IllegalStateException e) {
      return PendingInput.ANYTHING; // a lost terminal is the end of input
    }
  }

  @Override
  public boolean showsAbove(String line) {
    if (!reader.isReading()) {
      return false;
    }
    reader.printAbove(line);
    return true;
  }

  /** Treats the line as one word for completion, because names of dishes contain spaces. */
  private record WholeLine(String line, int cursor) implements ParsedLine {
    @Override
    public String word() {
      return line;
    }

    @Override
    public int wordCursor() {
      return cursor;
    }

    @Override
    public int wordIndex() {
      return 0;
    }

    @Override
    public List<String> words() {
      return List.of(line);
    }
  }
}

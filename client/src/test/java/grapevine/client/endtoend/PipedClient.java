package grapevine.client.endtoend;

import static grapevine.client.endtoend.Polling.PATIENCE;
import static grapevine.client.endtoend.Polling.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.command.RootCommand;
import grapevine.client.command.UserTerminal;
import grapevine.client.dialogue.LineSource;
import grapevine.client.request.WaitIndicator;
import grapevine.client.text.Screen;
import grapevine.common.time.TestClock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * A command that runs in this JVM while the test goes on. Unlike {@link Tmux}, it keeps all output,
 * however long. Closing it ends its input, and expects the exit code 0.
 */
final class PipedClient implements AutoCloseable {

  private final ByteArrayOutputStream shown = new ByteArrayOutputStream();
  private final PipedOutputStream keys = new PipedOutputStream();
  private final CompletableFuture<Integer> exitCode;
  private Thread thread;

  PipedClient(String frontEnd, Path session, String... command) throws IOException {
    PipedInputStream input = new PipedInputStream(keys);
    PrintStream out = new PrintStream(shown, true, UTF_8);
    UserTerminal terminal =
        new UserTerminal(
            input,
            () -> LineSource.of(input),
            true,
            new Screen(out, out, 160, false, false, new AtomicReference<>(), new TestClock()),
            Map.of("GRAPEVINE_FRONT_ENDS", frontEnd),
            new WaitIndicator(out, false));
    String[] words =
        Stream.concat(
                Stream.of(command),
                Stream.of("--session", session.toString(), "--timeout", "" + PATIENCE.toSeconds()))
            .toArray(String[]::new);
    exitCode = CompletableFuture.supplyAsync(() -> RootCommand.run(terminal, words), this::start);
  }

  private void start(Runnable command) {
    thread = new Thread(command, "client");
    thread.start();
  }

  /** Ends a command that runs until Ctrl-C. Closing it waits for that end. */
  void interrupt() {
    thread.interrupt();
  }

  /** Waits for this text, and returns all that was shown. */
  String awaitText(String text) {
    await().untilAsserted(() -> assertThat(shown.toString(UTF_8)).contains(text));
    return shown.toString(UTF_8);
  }

  /** Types a command at a desk, and returns what is shown from then until the next prompt. */
  String answerTo(String line) throws IOException {
    shown.reset();
    type(line);
    return awaitText(" > ");
  }

  void type(String line) throws IOException {
    keys.write((line + "\n").getBytes(UTF_8));
    keys.flush();
  }

  @Override
  public void close() throws IOException {
    keys.close();
    assertThat(exitCode).succeedsWithin(PATIENCE).as(shown.toString(UTF_8)).isEqualTo(0);
  }
}

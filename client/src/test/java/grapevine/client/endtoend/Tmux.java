package grapevine.client.endtoend;

import static grapevine.client.endtoend.Polling.PATIENCE;
import static grapevine.client.endtoend.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.ClientMain;
import grapevine.common.ShortLivedJvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Runs the client in a real terminal, a separate tmux server. Tests press keys and read the screen.
 * At the end, the screen shows {@code ended with N}, and {@code sane} if the terminal was reset.
 */
final class Tmux implements AutoCloseable {

  private static final int HEIGHT = 70;

  private final Path folder;
  private final Path socket;

  private Tmux(Path folder) {
    this.folder = folder;
    this.socket = folder.resolve("socket");
  }

  static boolean isThere() {
    try {
      return new ProcessBuilder("tmux", "-V").start().waitFor() == 0;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Runs the client with these arguments in a window of this width. */
  static Tmux run(int width, Map<String, String> environment, String... arguments)
      throws IOException {
    return start(width, HEIGHT, script(ClientMain.class, environment, "", arguments));
  }

  /** Runs this main class in a window of 80 by 24. */
  static Tmux runInUsualWindow(Class<?> main, Map<String, String> environment, String... arguments)
      throws IOException {
    return start(80, 24, script(main, environment, "", arguments));
  }

  /** The same with the standard output in a file. */
  static Tmux runInto(Path output, Map<String, String> environment, String... arguments)
      throws IOException {
    return start(
        80,
        HEIGHT,
        script(ClientMain.class, environment, " > " + quoted(output.toString()), arguments));
  }

  private static Tmux start(int width, int height, String text) throws IOException {
    Tmux tmux = new Tmux(Files.createTempDirectory("grapevine-tmux"));
    Path script = tmux.folder.resolve("run.sh");
    Files.writeString(script, text);
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    tmux.command(
        "-f",
        "/dev/null",
        "new-session",
        "-d",
        "-x",
        "" + width,
        "-y",
        "" + height,
        "" + script,
        ";",
        "pipe-pane",
        "cat > " + quoted("" + tmux.folder.resolve("written")));
    return tmux;
  }

  private static String script(
      Class<?> main, Map<String, String> environment, String redirection, String... arguments) {
    StringBuilder script = new StringBuilder("#!/bin/sh\nexport LC_ALL=C.UTF-8\n");
    // The questions for further front ends would use up the responses of a fake one.
    script.append("export GRAPEVINE_DISCOVERY=off\n");
    environment.forEach(
        (name, value) ->
            script.append("export ").append(name).append('=').append(quoted(value)).append('\n'));
    List<String> words = new ArrayList<>();
    words.add(quoted(System.getProperty("java.home") + "/bin/java"));
    words.addAll(ShortLivedJvm.FLAGS);
    words.addAll(List.of("-Xmx128m", "-cp"));
    words.add(
        quoted(
            System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"))));
    words.add(main.getName());
    for (String argument : arguments) {
      words.add(quoted(argument));
    }
    // Only the client handles Ctrl-C; the script continues and prints the exit code.
    return script
        .append("trap : INT\n")
        .append(String.join(" ", words))
        .append(redirection)
        .append("\necho ended with $?\n")
        .append("stty -a | grep -q ' echo ' && stty -a | grep -q ' icanon ' && echo sane\n")
        .append("exec cat >/dev/null\n")
        .toString();
  }

  private static String quoted(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }

  /** Presses keys by their tmux names, such as Enter. */
  void press(String... keys) throws IOException {
    for (String key : keys) {
      command("send-keys", key);
    }
  }

  void type(String text) throws IOException {
    command("send-keys", "-l", text);
  }

  void enter(String text) throws IOException {
    type(text);
    press("Enter");
  }

  /** Waits until the screen shows this text, ignoring line breaks. */
  void awaitText(String text) {
    await().untilAsserted(() -> assertThat(words(screen())).contains(text));
  }

  /** Waits until this prompt is the last text on the screen. */
  void awaitPrompt(String text) {
    await().untilAsserted(() -> assertThat(words(screen()).stripTrailing()).endsWith(text));
  }

  /** Waits until the client has written this text, and returns all that it has written. */
  String awaitWritten(String text) {
    return await()
        .ignoreExceptions()
        .until(() -> Files.readString(folder.resolve("written")), all -> all.contains(text));
  }

  /** The text on the screen, with wrapped lines joined. */
  String screen() throws IOException {
    return command("capture-pane", "-p", "-J");
  }

  /** All that was shown, including what has scrolled away. */
  String transcript() throws IOException {
    return command("capture-pane", "-p", "-J", "-S", "-");
  }

  /** Types the answer once the question is the last text on the screen. */
  void answer(String question, String text) throws IOException {
    awaitPrompt(question);
    command("send-keys", "-l", text + "\r");
  }

  private static String words(String screen) {
    return screen.replaceAll("\\s+", " ");
  }

  private String command(String... words) throws IOException {
    List<String> line = new ArrayList<>(List.of("tmux", "-S", socket.toString()));
    line.addAll(List.of(words));
    Process tmux = new ProcessBuilder(line).redirectErrorStream(true).start();
    try {
      String output = new String(tmux.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (!tmux.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS) || tmux.exitValue() != 0) {
        throw new IOException("tmux " + String.join(" ", words) + ": " + output);
      }
      return output;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    command("kill-server");
  }
}

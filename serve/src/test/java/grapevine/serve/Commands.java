package grapevine.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import grapevine.client.ClientMain;
import grapevine.common.ShortLivedJvm;
import grapevine.common.port.HeldPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Runs {@code serve}, the terminal client and other programs as processes, and ends them. */
@NullMarked
public final class Commands implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofMinutes(3);

  private final Path folder;
  private final List<String> javaOptions;
  private final List<Process> processes = new ArrayList<>();

  public record Running(Process process, Path log) {
    String output() throws IOException {
      return Files.readString(log);
    }

    /** Returns the output so far. */
    public String awaitOutput(String text) throws IOException {
      await().atMost(PATIENCE).until(() -> !process.isAlive() || output().contains(text));
      assertThat(output()).contains(text);
      return output();
    }

    /** Returns the whole output. */
    public String awaitExit(int exitCode) throws IOException, InterruptedException {
      assertThat(process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).as(output()).isTrue();
      assertThat(process.exitValue()).as(output()).isEqualTo(exitCode);
      return output();
    }

    public void kill() {
      process.destroyForcibly().onExit().join();
    }
  }

  public Commands(Path folder, List<String> javaOptions) {
    this.folder = folder;
    this.javaOptions = javaOptions;
  }

  static int freePort() {
    try (HeldPort port = new HeldPort()) {
      return port.number();
    }
  }

  /** Options for both ports of a machine without a name. */
  public static Map<String, String> freePorts() {
    try (HeldPort frontEnd = new HeldPort();
        HeldPort replica = new HeldPort()) {
      return Map.of("--port", "" + frontEnd.number(), "--advertise", replica.address());
    }
  }

  public Running serve(Object... arguments) throws IOException {
    return java(ServeMain.class, Map.of(), arguments);
  }

  /** Needs Debian's faketime. Only the time of day is ahead, as with a real wrong clock. */
  public Running serveWithClockAhead(int days, Object... arguments) throws IOException {
    Map<String, String> faked =
        Map.of(
            "LD_PRELOAD",
            "/usr/$LIB/faketime/libfaketimeMT.so.1",
            "FAKETIME",
            "+" + days + "d",
            "FAKETIME_DONT_FAKE_MONOTONIC",
            "1",
            "FAKETIME_FORCE_MONOTONIC_FIX",
            "0");
    return java(ServeMain.class, faked, arguments);
  }

  Running client(Object... arguments) throws IOException {
    return java(ClientMain.class, Map.of(), arguments);
  }

  private Running java(Class<?> main, Map<String, String> environment, Object... arguments)
      throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ShortLivedJvm.FLAGS);
    command.add("-Xmx512m");
    command.addAll(javaOptions);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    for (Object argument : arguments) {
      if (argument instanceof Map<?, ?> options) {
        options.forEach((name, value) -> command.add(name + "=" + value));
      } else {
        command.add(argument.toString());
      }
    }
    return start(command, environment);
  }

  Running start(Collection<String> command, Map<String, String> environment) throws IOException {
    Path log = Files.createTempFile(folder, "command", ".log");
    ProcessBuilder builder = new ProcessBuilder(List.copyOf(command)).directory(folder.toFile());
    builder.environment().putAll(environment);
    builder.environment().put("HOME", folder.toString());
    processes.add(builder.redirectErrorStream(true).redirectOutput(log.toFile()).start());
    return new Running(processes.get(processes.size() - 1), log);
  }

  @Override
  public void close() {
    for (Process process : processes) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly().onExit().join();
    }
  }
}

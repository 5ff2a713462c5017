package grapevine.benchmark.evening;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.benchmark.http.FrontEndAddress;
import grapevine.common.Json;
import grapevine.common.security.ClusterKey;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A shop of {@code grapevine serve} machines on this computer. Machine 2 has its data in the folder
 * m2, and its log in m2.log. Thread-safe.
 */
@NullMarked
final class ServeMachines extends Cluster {
  private static final String READY = "  orders  ";
  private static final Duration START_MAX = Duration.ofMinutes(10);
  private static final long LOOK_MILLIS = 20;
  private static final Pattern BACKUP_NEWS =
      Pattern.compile("(backed up|the drill has|the backup has failed).*");

  private final Path grapevine;
  private final int count;
  private final Map<String, Process> running = new ConcurrentSkipListMap<>();
  private final List<String> prefix;
  private int firstPort;
  private int newsTold;

  /**
   * @param prefix the words before each machine's command, such as {@code taskset -c 0}
   */
  ServeMachines(Path clone, @Nullable Path kept, int count, List<String> prefix)
      throws IOException {
    super(clone, kept);
    this.prefix = prefix;
    grapevine = this.clone.resolve("grapevine");
    this.count = count;
  }

  /** Machines cannot use the data of an earlier run. */
  @Override
  boolean isPrepared(DataSetSizes sizes) {
    return false;
  }

  @Override
  void restore(Path backup, DataSetSizes sizes, Path work) throws IOException {
    Report.say("restoring that for the first machine");
    run(script("grapevine", "serve", "--help")); // builds it, which is no part of the start
    // Only its owner can read a temporary file.
    Path key = Files.createTempFile(work, "cluster", ".key");
    Files.writeString(key, UUID.randomUUID() + "-" + UUID.randomUUID());
    runRestore(backup, "--data", first(), "--replicas", 1, "--cluster-key", key);
  }

  /** Where the data must be before the start. The other machines copy it when they join. */
  private Path first() {
    return data.resolve("m1");
  }

  /** Each machine has one front end, however many are asked for. */
  @Override
  List<FrontEndAddress> plannedFrontEnds(int port, int frontEnds) {
    return addresses(port, count);
  }

  @Override
  void startProcesses(int firstPort, int frontEnds, List<Object> options) throws IOException {
    this.firstPort = firstPort;
    for (int i = 0; i < count; i++) {
      String name = "m" + (i + 1);
      List<Object> arguments =
          new ArrayList<>(List.of("serve", "--data", data.resolve(name), "--port", firstPort + i));
      arguments.addAll(options);
      if (i > 0) {
        String invitation = output("cluster", "add-machine", "--json", "--data", first());
        arguments.addAll(
            List.of("--join", Json.read(invitation, JsonNode.class).path("code").asText()));
      }
      launch(name, arguments);
      await(name, () -> log(name).contains(READY));
    }
  }

  @Override
  void restart(int port, int frontEnds) throws IOException {
    stop();
    startAgain();
  }

  /** Starts all at once, after {@link #stop}. Returns when their ports are open. */
  void startAgain() throws IOException {
    for (String name : running.keySet()) {
      launch(name, List.of("serve", "--data", data.resolve(name)));
    }
    for (int i = 0; i < count; i++) {
      int port = firstPort + i;
      await("m" + (i + 1), () -> isOpen(port));
    }
  }

  private void launch(String name, List<Object> arguments) throws IOException {
    List<String> words = new ArrayList<>(prefix);
    words.addAll(command(grapevine, arguments.toArray()).command());
    running.put(
        name,
        new ProcessBuilder(words)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(logOf(name).toFile()))
            .start());
  }

  private static boolean isOpen(int port) {
    try (Socket probe = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return probe.isConnected();
    } catch (IOException refused) {
      return false;
    }
  }

  @Override
  List<ClusterProcess> processes() {
    return running.entrySet().stream()
        .flatMap(each -> ClusterProcess.of(each.getKey(), each.getValue().pid()).stream())
        .toList();
  }

  @Override
  List<FrontEndAddress> frontEnds() {
    return addresses(firstPort, count);
  }

  @Override
  ClusterKey key() throws IOException {
    return ClusterKey.read(first().resolve("cluster.key"));
  }

  /** The first backup, and a drill, begin at once. */
  void backUpTo(String destination) throws IOException {
    output("serve", "--data", first(), "--backup-to", destination);
  }

  /** What the log has said of backups since the last call. */
  synchronized List<String> backupNews() throws IOException {
    List<String> news =
        BACKUP_NEWS.matcher(log("m1")).results().skip(newsTold).map(MatchResult::group).toList();
    newsTold += news.size();
    return news;
  }

  @Override
  void stop() {
    running.values().forEach(Process::destroy);
    running.values().forEach(process -> process.onExit().join());
  }

  private interface Condition {
    boolean isMet() throws IOException;
  }

  private void await(String name, Condition condition) throws IOException {
    Process process = Objects.requireNonNull(running.get(name));
    long beganNanos = System.nanoTime();
    while (!condition.isMet()) {
      if (!process.isAlive() || System.nanoTime() - beganNanos > START_MAX.toNanos()) {
        throw new IOException(name + " has not started:\n" + log(name));
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOOK_MILLIS));
    }
  }

  private String output(Object... arguments) throws IOException {
    Process process = command(grapevine, arguments).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException("grapevine " + arguments[0] + " has failed: " + output);
    }
    return output;
  }

  private String log(String name) throws IOException {
    return new String(Files.readAllBytes(logOf(name)), StandardCharsets.UTF_8);
  }

  private Path logOf(String name) {
    return data.resolve(name + ".log");
  }
}

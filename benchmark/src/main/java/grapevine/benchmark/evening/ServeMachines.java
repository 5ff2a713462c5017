package grapevine.benchmark.evening;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.benchmark.http.FrontEndAddress;
import grapevine.common.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * A shop of {@code grapevine serve} machines on this computer. Machine 2 has its data in the folder
 * m2, and its log in m2.log. Thread-safe.
 */
@NullMarked
final class ServeMachines {
  private static final String READY = "  orders  ";
  private static final Duration START_MAX = Duration.ofMinutes(10);
  private static final long LOOK_MILLIS = 20;
  private static final Pattern BACKUP_NEWS =
      Pattern.compile("(backed up|the drill has|the backup has failed).*");

  private final Path grapevine;
  private final Path data;
  private final int count;
  private final Map<String, Process> running = new ConcurrentSkipListMap<>();
  private int newsTold;

  ServeMachines(Path clone, Path data, int count) {
    grapevine = clone.resolve("grapevine");
    this.data = data;
    this.count = count;
  }

  /** Where the data must be before the start. The other machines copy it when they join. */
  Path first() {
    return data.resolve("m1");
  }

  List<FrontEndAddress> frontEnds(int firstPort) {
    return Cluster.addresses(firstPort, count);
  }

  /** Returns when all take orders. */
  void start(int firstPort, List<Object> options) throws IOException {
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
      Process process =
          Cluster.command(grapevine, arguments.toArray())
              .redirectErrorStream(true)
              .redirectOutput(logOf(name).toFile())
              .start();
      running.put(name, process);
      awaitReady(name, process);
    }
  }

  List<ClusterProcess> processes() {
    return running.entrySet().stream()
        .flatMap(each -> ClusterProcess.of(each.getKey(), each.getValue().pid()).stream())
        .toList();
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

  void stop() {
    running.values().forEach(Process::destroy);
    running.values().forEach(process -> process.onExit().join());
  }

  private void awaitReady(String name, Process process) throws IOException {
    long beganNanos = System.nanoTime();
    while (!log(name).contains(READY)) {
      if (!process.isAlive() || System.nanoTime() - beganNanos > START_MAX.toNanos()) {
        throw new IOException(name + " has not started:\n" + log(name));
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOOK_MILLIS));
    }
  }

  private String output(Object... arguments) throws IOException {
    Process process = Cluster.command(grapevine, arguments).start();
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

package grapevine.benchmark.evening;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A process of the cluster. Like launch.sh, this class never confuses a cluster process with an
 * unrelated process that reuses its process id.
 */
final class ClusterProcess {
  // Places in /proc/PID/stat, counted from the field after the program's name.
  private static final int STATE = 0;
  private static final int USER_TICKS = 11;
  private static final int SYSTEM_TICKS = 12;
  private static final int THREADS = 17;
  private static final int START_TICKS = 19;
  private static final int RESIDENT_PAGES = 21;
  // The place in /proc/PID/task/TID/schedstat.
  private static final int TIME_SLICES = 2;
  private static final int TICK_MILLIS = 10;
  private static final int PAGE_BYTES = 4096;
  private static final int JCMD_SECONDS_MAX = 60;
  private static final Pattern LIVE_BYTES = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");

  final String name;
  private final long pid;
  private final String startTicks;
  private long cpuMillis;

  /**
   * @param liveMb the objects that survive a garbage collection; null if the process did not tell
   */
  record Memory(String process, Long liveMb, long residentMb) {}

  record Resources(String process, long residentMb, int threads, int openFiles) {}

  private ClusterProcess(String name, long pid, String startTicks) {
    this.name = name;
    this.pid = pid;
    this.startTicks = startTicks;
  }

  /** Empty if it has ended. */
  static Optional<ClusterProcess> of(String name, long pid) {
    return statOf(pid).map(stat -> new ClusterProcess(name, pid, stat[START_TICKS]));
  }

  /** The running front ends and replica managers that have a pid file in this directory. */
  static List<ClusterProcess> allIn(Path directory) throws IOException {
    List<ClusterProcess> all = new ArrayList<>();
    if (!Files.isDirectory(directory)) {
      return all;
    }
    String boot = Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "{fe,rm}*.pid")) {
      for (Path file : files) {
        String[] words = Files.readString(file).strip().split(" ", -1);
        if (words.length == 3 && words[2].equals(boot)) {
          String name = file.getFileName().toString().replace(".pid", "");
          all.add(new ClusterProcess(name, Long.parseLong(words[0]), words[1]));
        }
      }
    }
    all.removeIf(process -> !process.isRunning());
    all.sort(Comparator.comparing(process -> process.name));
    return all;
  }

  boolean isRunning() {
    return stat().isPresent();
  }

  /** The processor time so far; for a process that has ended, what was read last. */
  long cpuMillis() {
    stat()
        .ifPresent(
            stat ->
                cpuMillis =
                    TICK_MILLIS
                        * (Long.parseLong(stat[USER_TICKS]) + Long.parseLong(stat[SYSTEM_TICKS])));
    return cpuMillis;
  }

  /** How often each thread has been given a processor so far, by the thread's directory. */
  Map<Path, Long> threadSwitches() {
    Map<Path, Long> switches = new HashMap<>();
    File[] threads = new File("/proc/" + pid + "/task").listFiles();
    for (File thread : threads == null ? new File[0] : threads) {
      try {
        String[] counts =
            Files.readString(thread.toPath().resolve("schedstat")).strip().split(" ", -1);
        switches.put(thread.toPath(), Long.parseLong(counts[TIME_SLICES]));
      } catch (IOException ended) {
        // Threads end only after they have been idle, so it had few.
      }
    }
    return switches;
  }

  /** Sends SIGKILL. */
  void kill() {
    cpuMillis();
    if (isRunning()) {
      ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
    }
  }

  /** Empty if it has ended. */
  Optional<Resources> resources() {
    String[] files = Path.of("/proc/" + pid + "/fd").toFile().list();
    return stat()
        .map(
            stat ->
                new Resources(
                    name,
                    (Long.parseLong(stat[RESIDENT_PAGES]) * PAGE_BYTES) >> 20,
                    Integer.parseInt(stat[THREADS]),
                    files == null ? 0 : files.length));
  }

  /** Stops the process for a full garbage collection, so call it after the measurements. */
  Memory memory() throws IOException {
    long residentMb = resources().map(Resources::residentMb).orElse(0L);
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    Process histogram =
        new ProcessBuilder(jcmd, Long.toString(pid), "GC.class_histogram")
            .redirectErrorStream(true)
            .start();
    CompletableFuture.delayedExecutor(JCMD_SECONDS_MAX, TimeUnit.SECONDS)
        .execute(histogram::destroyForcibly);
    Matcher total =
        LIVE_BYTES.matcher(
            new String(histogram.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
    Long liveMb = total.find() ? Long.parseLong(total.group(1)) >> 20 : null;
    return new Memory(name, liveMb, residentMb);
  }

  private Optional<String[]> stat() {
    return statOf(pid).filter(stat -> stat[START_TICKS].equals(startTicks));
  }

  private static Optional<String[]> statOf(long pid) {
    try {
      String line = Files.readString(Path.of("/proc/" + pid + "/stat"));
      return Optional.of(line.substring(line.lastIndexOf(") ") + 2).split(" ", -1))
          .filter(stat -> !stat[STATE].equals("Z"));
    } catch (IOException ended) {
      return Optional.empty();
    }
  }
}

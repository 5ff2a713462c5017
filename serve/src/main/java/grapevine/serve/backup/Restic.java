package grapevine.serve.backup;

import grapevine.database.DurableFiles;
import grapevine.database.Folders;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Runs restic for one destination, with a time limit. Secrets reach it through its environment.
 * Thread-safe.
 *
 * @param home the working directory; restic's own files go into its folder {@value #FILES}
 * @param variables for restic's environment; they win over those of the kit
 * @param isUrgent otherwise it runs at low priority, and gets little time on a busy server
 */
record Restic(Path home, EmergencyKit kit, Map<String, String> variables, boolean isUrgent) {
  static final String FILES = "backup/restic";

  /** For a command that moves little data. */
  static final Duration BRIEF = Duration.ofMinutes(2);

  /** restic would retry a request for many minutes, in which nobody would hear of the failure. */
  private static final int RETRIES_MAX = 4;

  /** Once a repository is open, a bad line is no reason to give up a restore. */
  private static final int DOWNLOAD_RETRIES_MAX = 10;

  private static final Pattern RETRY = Pattern.compile("(?m)^(.*?) returned error, retrying after");

  private static final String TEMPORARY = "run";
  private static final long LOOK_MILLIS = 250;
  private static final int NOT_INSTALLED = 127;
  private static final int UNREADABLE_SOURCE = 3;

  Restic(Path home, EmergencyKit kit) {
    this(home, kit, Map.of(), /* isUrgent= */ false);
  }

  /**
   * @param prefix of restic's variables for a repository
   */
  static Map<String, String> locationOf(EmergencyKit kit, String prefix) {
    return Map.of(
        prefix + "REPOSITORY", kit.destination().text(), prefix + "PASSWORD", kit.password());
  }

  Restic withVariables(Map<String, String> others) {
    Map<String, String> all = new HashMap<>(variables);
    all.putAll(others);
    return new Restic(home, kit, Map.copyOf(all), isUrgent);
  }

  Restic urgent() {
    return new Restic(home, kit, variables, /* isUrgent= */ true);
  }

  /** Deletes the temporary files of commands that were killed. None may be running. */
  static void deleteLeftovers(Path home) throws IOException {
    if (Files.isDirectory(home.resolve(FILES))) {
      for (Path folder : DurableFiles.list(home.resolve(FILES), TEMPORARY + "*")) {
        Folders.delete(folder);
      }
    }
  }

  /** What a command has printed that has succeeded. */
  record Output(String text, String warnings) {}

  String run(Duration limit, List<String> arguments) throws BackupFailure, InterruptedException {
    return runWithWarnings(limit, arguments).text;
  }

  /** A killed restic leaves its lock behind, so this removes such a lock and tries again. */
  Output runWithWarnings(Duration limit, List<String> arguments)
      throws BackupFailure, InterruptedException {
    try {
      return runOnce(limit, arguments);
    } catch (BackupFailure e) {
      if (e.kind() != BackupFailure.Kind.STALE_LOCK) {
        throw e;
      }
      runOnce(BRIEF, List.of("unlock"));
      return runOnce(limit, arguments);
    }
  }

  private Output runOnce(Duration limit, List<String> arguments)
      throws BackupFailure, InterruptedException {
    try {
      Path files = Files.createDirectories(home.resolve(FILES));
      Path temporary = Files.createTempDirectory(files, TEMPORARY);
      try {
        return run(limit, arguments, temporary);
      } finally {
        Folders.delete(temporary);
      }
    } catch (IOException e) {
      throw BackupFailure.of(e);
    }
  }

  private Output run(Duration limit, List<String> arguments, Path temporary)
      throws IOException, BackupFailure, InterruptedException {
    Path output = temporary.resolve("output");
    Path errors = temporary.resolve("errors");
    Process process =
        command(arguments, temporary)
            .redirectOutput(output.toFile())
            .redirectError(errors.toFile())
            .start();
    try {
      process.getOutputStream().close();
      killFirstIfMemoryRunsOut(process);
      if (!arguments.contains("--no-lock")) {
        locks().noteStart(process.pid());
      }
      long beganNanos = System.nanoTime();
      while (!process.waitFor(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
        String said = read(errors);
        if (isStuck(said)) {
          throw ResticErrors.failure(said, kit);
        }
        if (System.nanoTime() - beganNanos > limit.toNanos()) {
          throw said.isBlank() ? ResticErrors.tooSlow(limit, kit) : ResticErrors.failure(said, kit);
        }
      }
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly().onExit().join();
    }
    if (process.exitValue() == NOT_INSTALLED) {
      throw new BackupFailure(
          "The program restic is missing. Install it, for example with 'apt-get install restic'.");
    }
    // Since 0.19, "forget" has the same code for a snapshot that it cannot delete.
    if (process.exitValue() == UNREADABLE_SOURCE && arguments.contains("backup")) {
      throw ResticErrors.unreadableSource(read(errors));
    }
    if (process.exitValue() != 0) {
      BackupFailure failure = ResticErrors.failure(read(errors), kit);
      throw failure.kind() == BackupFailure.Kind.LOCKED && locks().isStale(read(errors))
          ? new BackupFailure(BackupFailure.Kind.STALE_LOCK, failure.phrase())
          : failure;
    }
    return new Output(read(output), read(errors));
  }

  private ResticLocks locks() {
    return new ResticLocks(home.resolve(FILES).resolve("processes"));
  }

  /** Whether one request keeps failing. Many that each fail a few times still make progress. */
  static boolean isStuck(String errors) {
    Map<String, Long> retries =
        RETRY
            .matcher(errors)
            .results()
            .collect(Collectors.groupingBy(line -> line.group(1), Collectors.counting()));
    return retries.entrySet().stream()
        .anyMatch(each -> each.getValue() >= retriesMax(each.getKey()));
  }

  private static int retriesMax(String request) {
    return request.matches("Load\\(<(?!config).*") ? DOWNLOAD_RETRIES_MAX : RETRIES_MAX;
  }

  /** Otherwise Linux would choose the shop, which is the larger process. */
  private static void killFirstIfMemoryRunsOut(Process process) {
    try {
      Files.writeString(Path.of("/proc/" + process.pid() + "/oom_score_adj"), "1000");
    } catch (IOException e) {
      // This is not Linux, or restic has ended already.
    }
  }

  private static String read(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
  }

  private ProcessBuilder command(List<String> arguments, Path temporary) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
                "nice", "-n", isUrgent ? "0" : "10", "restic", "--cache-dir", FILES + "/cache")
            .directory(home.toFile());
    Map<String, String> environment = builder.environment();
    environment.keySet().removeIf(name -> name.matches("(RESTIC|AWS|MINIO)_.*"));
    environment.putAll(locationOf(kit, "RESTIC_"));
    environment.putAll(variables);
    environment.put("TMPDIR", temporary.toAbsolutePath().toString());
    // Orders keep the other cores, and most of the memory.
    environment.put("GOMAXPROCS", "1");
    environment.put("GOGC", "30");
    if (kit.destination() instanceof Destination.S3) {
      environment.put("AWS_ACCESS_KEY_ID", Objects.requireNonNull(kit.accessKeyId()));
      environment.put("AWS_SECRET_ACCESS_KEY", Objects.requireNonNull(kit.secret()));
      Optional.ofNullable(kit.region())
          .ifPresent(region -> environment.put("AWS_DEFAULT_REGION", region));
    } else if (kit.destination() instanceof Destination.Sftp server) {
      builder.command().add("--option=sftp.command=" + ssh(server, temporary, environment));
    }
    builder.command().addAll(arguments);
    return builder;
  }

  /** ssh trusts the server's key at the first connection, and refuses any other afterwards. */
  private String ssh(Destination.Sftp server, Path temporary, Map<String, String> environment)
      throws IOException {
    // restic splits this command at spaces, which only the path of the home can have.
    Path key = home.relativize(privateFile(temporary.resolve("key"), kit.sshPrivateKey()));
    String login = "-o BatchMode=yes";
    if (kit.secret() != null) {
      Path askPass =
          privateFile(
              temporary.resolve("askpass"),
              "#!/bin/sh\nprintf '%s\\n' \"$GRAPEVINE_SFTP_PASSWORD\"\n");
      environment.put("SSH_ASKPASS", askPass.toAbsolutePath().toString());
      environment.put("SSH_ASKPASS_REQUIRE", "force");
      environment.put("GRAPEVINE_SFTP_PASSWORD", kit.secret());
      login = "-o NumberOfPasswordPrompts=1";
    }
    return ("ssh -i %s %s -o UserKnownHostsFile=%s/known_hosts -o StrictHostKeyChecking=accept-new -o LogLevel=ERROR"
            + " -o ConnectTimeout=8 -o ServerAliveInterval=10 -o ServerAliveCountMax=3 -p %d -l %s %s -s sftp")
        .formatted(key, login, FILES, server.port(), server.user(), server.host());
  }

  private static Path privateFile(Path file, String content) throws IOException {
    Files.createFile(
        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    return Files.writeString(file, content);
  }
}

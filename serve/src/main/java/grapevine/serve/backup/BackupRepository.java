package grapevine.serve.backup;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.database.DurableFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The backups at one destination. Each is a restic snapshot that can be restored on its own. */
public final class BackupRepository {
  /** Both commands of a check must end before the operator's request does. */
  private static final Duration CHECK_MAX = Duration.ofSeconds(10);

  /** A transfer that is slower than this is stopped. */
  private static final long BYTES_A_SECOND_MIN = 50 << 10;

  private static final long VERIFIED_BYTES_MAX = 1L << 30;
  private static final Duration WHOLE_REPOSITORY_MAX = Duration.ofHours(1);

  /**
   * Beside each day's last backup, so that a restore can fall back from a damaged one. It counts
   * back from the newest backup. A number of backups would reach back for weeks in a quiet shop.
   */
  private static final String NEWEST_KEPT = "1h";

  private final Restic restic;

  /**
   * @param time has the offset of the machine that made it
   */
  public record Backup(String id, OffsetDateTime time) {}

  /**
   * @param bytes that were new, before compression
   */
  record Sent(String id, long bytes) {}

  /**
   * @param home the paths that are sent are relative to it
   */
  public BackupRepository(Path home, EmergencyKit kit) {
    restic = new Restic(home, kit);
  }

  /**
   * Only an operator's choice creates a repository. A backup does not, because it would fill the
   * empty mount point of a disk that is gone.
   */
  public void createIfMissing() throws BackupFailure, InterruptedException {
    try {
      restic.run(CHECK_MAX, List.of("cat", "config"));
    } catch (BackupFailure e) {
      if (e.kind() == BackupFailure.Kind.WRONG_PASSWORD) {
        throw e;
      }
      if (e.kind() != BackupFailure.Kind.LOCKED) {
        restic.run(CHECK_MAX, List.of("init"));
      }
    }
  }

  /**
   * @param newBytes about how much is new, for the time limit
   */
  Sent send(String machine, List<String> paths, long newBytes)
      throws BackupFailure, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "backup",
                "--json",
                "--quiet",
                "--host",
                machine,
                "--exclude",
                "*" + DurableFiles.UNFINISHED));
    command.addAll(paths);
    String output = withLock(Restic.BRIEF.plusSeconds(newBytes / BYTES_A_SECOND_MIN), command);
    JsonNode summary =
        Json.read(
            output.lines().filter(line -> line.contains("\"summary\"")).findFirst().orElse(""),
            JsonNode.class);
    return new Sent(summary.path("snapshot_id").asText(), summary.path("data_added").asLong());
  }

  /** Counts days that have a backup, so neither a long stop nor a wrong clock expires them all. */
  void expire(int keepDays) throws BackupFailure, InterruptedException {
    // With restic's default, some expired data would stay, and an erased person with it.
    withLock(
        WHOLE_REPOSITORY_MAX,
        List.of(
            "forget",
            "--quiet",
            "--group-by=",
            "--keep-within=" + NEWEST_KEPT,
            "--keep-daily=" + keepDays,
            "--prune",
            "--max-unused=0"));
  }

  /**
   * A killed restic leaves its lock behind. {@code unlock} removes only those of dead processes.
   */
  private String withLock(Duration limit, List<String> command)
      throws BackupFailure, InterruptedException {
    try {
      return restic.run(limit, command);
    } catch (BackupFailure e) {
      if (e.kind() != BackupFailure.Kind.LOCKED) {
        throw e;
      }
      restic.run(Restic.BRIEF, List.of("unlock"));
      return restic.run(limit, command);
    }
  }

  /** The newest first. */
  public List<Backup> list() throws BackupFailure, InterruptedException {
    return Json.read(read(Restic.BRIEF, "snapshots", "--json"), JsonNode.class)
        .valueStream()
        .map(
            each ->
                new Backup(
                    each.path("id").asText(), OffsetDateTime.parse(each.path("time").asText())))
        .sorted(Comparator.comparing(Backup::time, OffsetDateTime.timeLineOrder()).reversed())
        .toList();
  }

  void fetch(String id, Path target) throws BackupFailure, InterruptedException {
    read(Duration.ofDays(1), "restore", id, "--target", target.toAbsolutePath().toString());
  }

  String fetchText(String id, String path) throws BackupFailure, InterruptedException {
    return read(Restic.BRIEF, "dump", id, "/" + path);
  }

  /** Checks the structure of all backups, and the checksums of up to a gigabyte of their data. */
  void verify() throws BackupFailure, InterruptedException {
    read(WHOLE_REPOSITORY_MAX, "check", "--read-data-subset=" + (VERIFIED_BYTES_MAX >> 20) + "M");
  }

  /** A dead machine's lock must not stop a restore, and a cache would hide damage. */
  private String read(Duration limit, String... command)
      throws BackupFailure, InterruptedException {
    return restic.run(
        limit, Stream.concat(Stream.of("--no-lock", "--no-cache"), Stream.of(command)).toList());
  }
}

package grapevine.serve.backup;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.common.region.Phrase;
import grapevine.common.upkeep.Backup;
import grapevine.database.DurableFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The backups at one destination. Each is a restic snapshot that can be restored on its own. */
public final class BackupRepository {
  /** Two commands that hang must end before the operator's request does. */
  private static final Duration CHECK_MAX = Duration.ofSeconds(10);

  /** A transfer that is slower than this is stopped. */
  private static final long BYTES_A_SECOND_MIN = 50 << 10;

  private static final long VERIFIED_BYTES_MAX = 1L << 30;
  private static final Duration WHOLE_REPOSITORY_MAX = Duration.ofHours(1);

  private static final Pattern SKIPPED =
      Pattern.compile("(?m)^(?:Ignoring |unable to modify the tags).*");

  private final Restic restic;

  /**
   * @param bytes that were new, before compression
   */
  record Sent(String id, long bytes) {}

  /**
   * @param home the paths that are sent are relative to it
   */
  public BackupRepository(Path home, EmergencyKit kit) {
    this(new Restic(home, kit));
  }

  BackupRepository(Restic restic) {
    this.restic = restic;
  }

  /** The repository of a revoked kit, reached with this one's login. Failures name its folder. */
  BackupRepository earlier(EmergencyKit revoked) {
    EmergencyKit login = restic.kit().at(revoked.destination());
    return new BackupRepository(
        new Restic(restic.home(), login).withVariables(Restic.locationOf(revoked, "RESTIC_")));
  }

  /**
   * Only an operator's choice creates a repository. A backup does not, because it would fill the
   * empty mount point of a disk that is gone.
   */
  public void createIfMissing() throws BackupFailure, InterruptedException {
    try {
      check(List.of("cat", "config"));
    } catch (BackupFailure e) {
      if (e.kind() == BackupFailure.Kind.WRONG_PASSWORD) {
        throw e;
      }
      if (e.kind() != BackupFailure.Kind.LOCKED) {
        create();
      }
    }
  }

  /** At a bucket's own address, some providers take the files, and then cannot list them. */
  private void create() throws BackupFailure, InterruptedException {
    try {
      check(List.of("init"));
      check(reading("cat", "config"));
    } catch (BackupFailure e) {
      boolean isLost =
          e.kind() == BackupFailure.Kind.WRONG_PASSWORD || e.kind() == BackupFailure.Kind.MISSING;
      if (!isLost || !(restic.kit().destination() instanceof Destination.S3 bucket)) {
        throw e;
      }
      throw new BackupFailure(
          Phrase.of(
                  "{{destination}} does not work as a bucket.", Map.of("destination", bucket.url()))
              .then(Phrase.of(Destination.S3.ADDRESS_FORM)));
    }
  }

  /** At low priority, a busy server would miss the time limit, and blame the destination. */
  private void check(List<String> command) throws BackupFailure, InterruptedException {
    restic.urgent().run(CHECK_MAX, command);
  }

  /**
   * @param newBytes about how much is new, for the time limit
   */
  Sent send(String machine, List<String> paths, long newBytes, List<String> tags)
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
    tags.forEach(tag -> command.add("--tag=" + tag));
    command.addAll(paths);
    String output = restic.run(Restic.BRIEF.plusSeconds(newBytes / BYTES_A_SECOND_MIN), command);
    JsonNode summary =
        Json.read(
            output.lines().filter(line -> line.contains("\"summary\"")).findFirst().orElse(""),
            JsonNode.class);
    return new Sent(summary.path("snapshot_id").asText(), summary.path("data_added").asLong());
  }

  /** Encrypts backups of a revoked kit again for this repository. It skips those that are here. */
  void copy(EmergencyKit revoked, List<Backup> backups) throws BackupFailure, InterruptedException {
    if (!backups.isEmpty()) {
      requireNothingSkipped(
          restic
              .withVariables(Restic.locationOf(revoked, "RESTIC_FROM_"))
              .runWithWarnings(WHOLE_REPOSITORY_MAX, withIds(backups, "copy", "--quiet")));
    }
  }

  /** Their data stays until the next prune. */
  void forget(List<Backup> backups) throws BackupFailure, InterruptedException {
    if (!backups.isEmpty()) {
      delete(withIds(backups, "forget", "--quiet"));
    }
  }

  /** With restic's default, some unused data would stay, and an erased person with it. */
  void prune() throws BackupFailure, InterruptedException {
    delete(List.of("prune", "--quiet", "--max-unused=0"));
  }

  /** Some versions of restic only warn of a file that they cannot delete. */
  private void delete(List<String> command) throws BackupFailure, InterruptedException {
    String warnings = restic.runWithWarnings(WHOLE_REPOSITORY_MAX, command).warnings();
    if (warnings.contains("unable to remove")) {
      throw ResticErrors.failure(warnings, restic.kit());
    }
  }

  /** The backup gets a new id. */
  void tag(String id, String tag) throws BackupFailure, InterruptedException {
    requireNothingSkipped(restic.runWithWarnings(Restic.BRIEF, List.of("tag", "--add", tag, id)));
  }

  /** restic only warns of a snapshot that it cannot load or tag, and exits with 0. */
  private void requireNothingSkipped(Restic.Output output) throws BackupFailure {
    Matcher skipped = SKIPPED.matcher(output.warnings());
    if (skipped.find()) {
      throw ResticErrors.failure(skipped.group(), restic.kit());
    }
  }

  private static List<String> withIds(List<Backup> backups, String... command) {
    return Stream.concat(Stream.of(command), backups.stream().map(Backup::id)).toList();
  }

  public BackupListing list() throws BackupFailure, InterruptedException {
    return list(Stream.empty());
  }

  BackupListing listOf(String machine) throws BackupFailure, InterruptedException {
    return list(Stream.of("--host", machine));
  }

  /** The cache holds the snapshots' own files, but the destination says which of them exist. */
  private BackupListing list(Stream<String> filter) throws BackupFailure, InterruptedException {
    Restic.Output output =
        restic.runWithWarnings(
            Restic.BRIEF,
            Stream.concat(Stream.of("--no-lock", "snapshots", "--json"), filter).toList());
    return BackupListing.of(
        Json.read(output.text(), JsonNode.class), !output.warnings().contains("load snapshot"));
  }

  /**
   * @param folder the part to fetch; empty for all
   */
  void fetch(String id, String folder, Path target) throws BackupFailure, InterruptedException {
    String to = "--target=" + target.toAbsolutePath();
    if (folder.isEmpty()) {
      read(Duration.ofDays(1), "restore", id, to);
    } else {
      read(Duration.ofDays(1), "restore", id, to, "--include=/" + folder);
    }
  }

  String fetchText(String id, String path) throws BackupFailure, InterruptedException {
    return read(Restic.BRIEF, "dump", id, "/" + path);
  }

  /** Checks the structure of all backups, and the checksums of up to a gigabyte of their data. */
  void verify() throws BackupFailure, InterruptedException {
    read(WHOLE_REPOSITORY_MAX, "check", "--read-data-subset=" + (VERIFIED_BYTES_MAX >> 20) + "M");
  }

  private String read(Duration limit, String... command)
      throws BackupFailure, InterruptedException {
    return restic.run(limit, reading(command));
  }

  /** A dead machine's lock must not stop a restore, and a cache would hide damage. */
  private static List<String> reading(String... command) {
    return Stream.concat(Stream.of("--no-lock", "--no-cache"), Stream.of(command)).toList();
  }
}

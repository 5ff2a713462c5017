package grapevine.serve.backup;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import grapevine.common.Json;
import grapevine.common.machine.MachineSettings;
import grapevine.database.DurableFiles;
import grapevine.ordering.erasure.ErasureListFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files that a backup holds, below a data directory or a fetched copy of it. Later releases
 * must be able to read this layout.
 */
record BackupFiles(Path root) {
  static final String STAGED = "backup/shop";
  static final String ERASURES = STAGED + "/" + ErasureListFormat.NAME;
  static final String CERTIFICATES = "certificates";

  /**
   * @param digest of the state; null if the backup ends at no known commit
   * @param release that has made it; null, like the feature level, in old backups
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Manifest(
      long atMillis, @Nullable Long digest, @Nullable String release, @Nullable Integer level) {
    Manifest withDigest(long other) {
      return new Manifest(atMillis, other, release, level);
    }
  }

  Path staged() {
    return root.resolve(STAGED);
  }

  /** A copy of the database, as {@code grapevine backup} writes it. */
  Path snapshot() {
    return staged().resolve("snapshot.db");
  }

  Path changes(int number) {
    return staged().resolve(String.format(Locale.ROOT, "changes-%06d.db", number));
  }

  /** In the order in which they were written. */
  List<Path> changes() throws IOException {
    return DurableFiles.list(staged(), "changes-*.db");
  }

  Path manifest() {
    return staged().resolve("backup.json");
  }

  /** The copy of the file that an option such as {@code --stripe-key-file} names. */
  Path fileOf(String option) {
    return staged().resolve(option.replaceFirst("^--", ""));
  }

  /** Makes this the backup of another database. */
  void replaceData(Path database, Manifest manifest, ErasureListFormat erasures)
      throws IOException {
    for (Path file : changes()) {
      Files.delete(file);
    }
    Files.move(database, snapshot());
    Files.write(manifest(), Json.bytes(manifest));
    Files.write(root.resolve(ERASURES), erasures.bytes());
  }

  List<String> toSend(MachineSettings settings) {
    return Stream.of(
            STAGED,
            MachineSettings.FILE,
            MachineSettings.KEY_FILE,
            CERTIFICATES,
            FormerDestinationsFile.NAME,
            settings.replicaManager() + "/photos")
        .filter(path -> Files.exists(root.resolve(path)))
        .toList();
  }
}

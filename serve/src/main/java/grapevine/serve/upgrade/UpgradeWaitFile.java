package grapevine.serve.upgrade;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import grapevine.common.region.Phrase;
import grapevine.common.release.ProcessRelease;
import grapevine.common.upkeep.UpgradeWait;
import grapevine.database.StateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Passes the count of an {@link UpgradeWait} on to the next start. Not thread-safe. */
final class UpgradeWaitFile {
  private static final Duration SAVE_PAUSE = Duration.ofHours(1);
  private static final Phrase CRASHED = Phrase.of("The shop has crashed or lost its power.");

  /**
   * @param cause the last thing that has interrupted the day; null if nothing has
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Saved(String release, UpgradeWait.Count count, @Nullable Phrase cause) {}

  private final Path path;
  private final StateFile<Saved> file;
  private boolean isDeleted;

  UpgradeWaitFile(Path data) {
    path = data.resolve("upgrade-wait.json");
    file = new StateFile<>(path, Saved.class);
  }

  /** Empty at the first start of a release, whose day begins then. */
  Optional<Saved> read() {
    return file.read().filter(it -> it.release.equals(ProcessRelease.HERE) && !UpgradeTrial.isOn());
  }

  boolean exists() {
    return Files.exists(path);
  }

  void save(UpgradeWait.Count count, @Nullable Phrase cause) {
    file.write(new Saved(ProcessRelease.HERE, count, cause));
  }

  /** A release that crashes has not proved itself. Rounding keeps the writes rare. */
  void saveForCrash(UpgradeWait.Count count) {
    long totalMillis = count.totalMillis() / SAVE_PAUSE.toMillis() * SAVE_PAUSE.toMillis();
    save(new UpgradeWait.Count(0, totalMillis), CRASHED);
  }

  /** For when the upgrade is finished. */
  void delete() throws IOException {
    if (!isDeleted) {
      Files.deleteIfExists(path);
      isDeleted = true;
    }
  }
}

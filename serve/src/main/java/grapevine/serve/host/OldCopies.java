package grapevine.serve.host;

import grapevine.common.upkeep.TrustedDate;
import grapevine.database.DurableFiles;
import grapevine.database.Folders;
import grapevine.database.StateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The copies of the data that a move to {@code serve} or an upgrade leaves as a way back. Nothing
 * can be erased inside them, so an erasure waits until they are gone, and they go after a week.
 *
 * <p>The week begins when the shop first sees a copy. The date of the file would not do: a wrong
 * clock may have set it, and earlier releases kept {@code before-serve} for ever.
 */
public record OldCopies(Path data) {
  public static final String BEFORE_SERVE = "before-serve";

  /** With what an interrupted upgrade has left. */
  private static final String NAMES =
      "{" + BEFORE_SERVE + ",before-upgrade.db,before-upgrade.new,before-upgrade.db.new}";

  private static final String SIGHTINGS_FILE = "old-copies.json";
  private static final Duration AGE_MAX = Duration.ofDays(7);
  private static final Logger LOG = LoggerFactory.getLogger(OldCopies.class);

  /**
   * @param modifiedMillis the date of the file, which only tells it from a later copy of that name
   * @param seenMillis the trusted date at which the shop first saw it
   */
  record Sighting(long modifiedMillis, long seenMillis) {}

  record Sightings(Map<String, Sighting> byName) {}

  public List<Path> list() throws IOException {
    return DurableFiles.list(data, NAMES);
  }

  /** The data from before a move. Unlike an upgrade's copy, the owner may want to keep it. */
  public Optional<Path> beforeServe() {
    return Optional.of(data.resolve(BEFORE_SERVE)).filter(Files::exists);
  }

  public void deleteExpired(TrustedDate date) throws IOException {
    if (date.isDoubted()) {
      return;
    }
    Path path = data.resolve(SIGHTINGS_FILE);
    StateFile<Sightings> file = new StateFile<>(path, Sightings.class);
    Map<String, Sighting> saved = file.read().map(Sightings::byName).orElse(Map.of());
    Map<String, Sighting> kept = new TreeMap<>();
    for (Path copy : list()) {
      String name = copy.getFileName().toString();
      long modifiedMillis = Files.getLastModifiedTime(copy).toMillis();
      Sighting first = saved.get(name);
      if (first == null
          || first.modifiedMillis != modifiedMillis
          || first.seenMillis > date.millis() + AGE_MAX.toMillis()) {
        first = new Sighting(modifiedMillis, date.millis());
      }
      if (date.allowsDeletion(first.seenMillis + AGE_MAX.toMillis())) {
        Folders.delete(copy);
        DurableFiles.syncDirectory(data);
        LOG.info("deleted {}, which was kept for a week", copy);
      } else {
        kept.put(name, first);
      }
    }
    if (kept.isEmpty()) {
      Files.deleteIfExists(path);
    } else {
      file.write(new Sightings(kept));
    }
  }
}

package grapevine.serve.host;

import grapevine.common.upkeep.TrustedDate;
import grapevine.database.DurableFiles;
import grapevine.database.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The copies of the data that a move to {@code serve} or an upgrade leaves as a way back. Nothing
 * can be erased inside them, so an erasure waits until they are gone, and they go after a week.
 */
public record OldCopies(Path data) {
  public static final String BEFORE_SERVE = "before-serve";

  /** With what an interrupted upgrade has left. */
  private static final String NAMES =
      "{" + BEFORE_SERVE + ",before-upgrade.db,before-upgrade.new,before-upgrade.db.new}";

  private static final Duration AGE_MAX = Duration.ofDays(7);
  private static final Logger LOG = LoggerFactory.getLogger(OldCopies.class);

  public List<Path> list() throws IOException {
    return DurableFiles.list(data, NAMES);
  }

  public void deleteExpired(TrustedDate date) throws IOException {
    for (Path copy : list()) {
      long madeMillis = Files.getLastModifiedTime(copy).toMillis();
      if (date.allowsDeletion(madeMillis + AGE_MAX.toMillis())) {
        Folders.delete(copy);
        DurableFiles.syncDirectory(data);
        LOG.info("deleted {}, which was a week old", copy);
      } else if (!date.isDoubted() && madeMillis > date.millis() + AGE_MAX.toMillis()) {
        // A wrong clock has dated it, so its week begins now.
        Files.setLastModifiedTime(copy, FileTime.fromMillis(date.millis()));
      }
    }
  }
}

package grapevine.database;

import grapevine.protocol.DiskFullException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Clears the database file and its write-ahead log of everything that was deleted (R29). SQLite's
 * {@code secure_delete} would not do: moving rows between pages leaves copies in their gaps, and
 * earlier releases have left free pages. So the file is written anew.
 *
 * <p>The work comes in steps, and the tables are written between them. Whoever has the writing
 * connection takes a step. Each change is a transaction, so a crash only loses progress.
 */
final class FilePurge {

  /** For the commits that come meanwhile, and the index of the write-ahead log. */
  private static final long SPARE_BYTES = 16 << 20;

  private static final Logger LOG = LoggerFactory.getLogger(FilePurge.class);

  private enum Stage {
    LEFTOVERS,
    REQUEST_HASHES,
    FILE,
    WRITE_AHEAD_LOG,
    DONE
  }

  private final DatabaseFile file;
  private final SqliteConnection connection;
  private final FactRequestHashes hashes;
  private final LongPredicate hasRoomFor;
  private Stage stage = Stage.LEFTOVERS;
  private volatile boolean isInTheWay;

  /**
   * @param hasRoomFor whether so many bytes of the disk may be used for a while
   */
  FilePurge(DatabaseFile file, FactRequestHashes hashes, LongPredicate hasRoomFor) {
    this.file = file;
    this.connection = file.writer();
    this.hashes = hashes;
    this.hasRoomFor = hasRoomFor;
  }

  boolean isDone() {
    return stage == Stage.DONE;
  }

  /** While true, a step ends as soon as it can. The next one does the rest. Any thread. */
  void giveWay(boolean isWanted) {
    isInTheWay = isWanted;
  }

  /**
   * Call this outside of a transaction.
   *
   * @throws DiskFullException there is no room, and the database is as usable as before
   */
  void step() {
    try {
      Stage before = null;
      while (stage != before && !isInTheWay) {
        before = stage;
        stage = work();
      }
    } catch (DiskFullException | DamagedRecordException | StorageFailedException e) {
      connection.abandon();
      // What was begun must not keep the last room.
      connection.emptyWriteAheadLog();
      throw e;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot purge beside " + file.path() + ": " + e, e);
    }
  }

  /** Returns the same stage if it is not over. */
  private Stage work() throws IOException {
    return switch (stage) {
      case LEFTOVERS -> {
        SnapshotInstall.deleteLeftovers(file.directory());
        yield Stage.REQUEST_HASHES;
      }
      case REQUEST_HASHES -> hashes.clearSome() ? Stage.FILE : stage;
      case FILE -> rewrite() ? Stage.WRITE_AHEAD_LOG : stage;
      case WRITE_AHEAD_LOG -> emptyWriteAheadLog() ? Stage.DONE : stage;
      case DONE -> stage;
    };
  }

  private boolean rewrite() {
    long pages =
        connection.number("PRAGMA page_count") - connection.number("PRAGMA freelist_count");
    long bytes = pages * connection.number("PRAGMA page_size");
    connection.rollback();
    // SQLite makes a copy, and writes that back through the write-ahead log.
    long needed = 2 * bytes + bytes / 50 + SPARE_BYTES;
    if (!hasRoomFor.test(needed)) {
      throw new DiskFullException(
          "clearing erased data from %s needs %d MiB of free space for a while: free some, or enlarge the disk"
              .formatted(file.path(), needed >> 20),
          null);
    }
    long beganNanos = System.nanoTime();
    boolean isRewritten = file.writeback().during(() -> connection.vacuum(() -> isInTheWay));
    if (isRewritten) {
      long tookMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
      LOG.info("the database is written anew: {} MiB in {} ms", bytes >> 20, tookMillis);
    }
    return isRewritten;
  }

  private boolean emptyWriteAheadLog() throws IOException {
    Path log = DatabaseFile.beside(file.path(), "-wal");
    long bytes = Files.size(log);
    if (!file.writeback().during(() -> connection.emptyWriteAheadLog(bytes, () -> isInTheWay))) {
      if (!isInTheWay) {
        LOG.info("the purge waits for a long read of the database, such as a backup");
      }
      return false;
    }
    // SQLite does not sync this. It has no lock on that file, which closing it here could end.
    DurableFiles.sync(log);
    return true;
  }
}

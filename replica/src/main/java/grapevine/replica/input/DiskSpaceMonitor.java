package grapevine.replica.input;

import grapevine.replica.process.ReplicaConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks whether the disk has enough free space for new updates. The monitor reports a shortage
 * before the disk is full. Gossip brings updates that other members have already acknowledged, so
 * space must remain for them long after clients' updates are refused. Thread-safe.
 */
public final class DiskSpaceMonitor {
  public static final Duration PAUSE = Duration.ofSeconds(1);
  private static final long MEBIBYTE = 1 << 20;
  private static final Logger LOG = LoggerFactory.getLogger(DiskSpaceMonitor.class);

  /** How many bytes may still be written. */
  public interface FreeSpaceSource {
    long bytes() throws IOException;
  }

  private final String where;
  private final long reserveBytes;
  private final FreeSpaceSource usable;
  private volatile boolean isBelowReserve;
  private volatile boolean isFull;

  /**
   * @param reserveBytes the disk is short of space below this; if 0, only when a commit finds it
   *     full
   */
  public DiskSpaceMonitor(String where, long reserveBytes, FreeSpaceSource usable) {
    this.where = where;
    this.reserveBytes = reserveBytes;
    this.usable = usable;
  }

  public static DiskSpaceMonitor of(ReplicaConfiguration configuration) {
    Path directory = configuration.data();
    return new DiskSpaceMonitor(
        directory.toString(), configuration.diskReserveBytes(), () -> usableBytes(directory));
  }

  /** The first way is cheap, but gives 0 for errors too. The second reads all mount points. */
  private static long usableBytes(Path directory) throws IOException {
    long bytes = directory.toFile().getUsableSpace();
    return bytes > 0 ? bytes : Files.getFileStore(directory).getUsableSpace();
  }

  /** Whether new updates are to be refused. */
  public boolean isShort() {
    return isBelowReserve || isFull;
  }

  /**
   * Whether so many bytes may be used for something else than orders. Twice the reserve must
   * remain, so that updates are still taken afterwards.
   */
  public boolean canSpare(long bytes) {
    try {
      return !isShort() && usable.bytes() - bytes >= 2 * reserveBytes;
    } catch (IOException e) {
      return false;
    }
  }

  /** What the event loop found when it last tried to commit. */
  public void full(boolean isFullNow) {
    isFull = isFullNow;
  }

  /**
   * Checks once. If the free space is unknown, it counts as enough: a commit will notice otherwise.
   */
  public void look() {
    long bytes;
    try {
      bytes = usable.bytes();
    } catch (IOException | RuntimeException e) {
      LOG.warn("cannot determine the free disk space in {}: {}", where, e.toString());
      bytes = Long.MAX_VALUE;
    }
    // A shortage ends only with a quarter more space than the reserve, so that the state does not
    // flap.
    long wantedBytes = isBelowReserve ? reserveBytes + reserveBytes / 4 : reserveBytes;
    boolean isBelow = bytes < wantedBytes;
    if (isBelow && !isBelowReserve) {
      LOG.warn(
          "only {} MiB are left in {}: updates are refused until {} MiB are free; free "
              + "some space, or enlarge the disk",
          bytes / MEBIBYTE,
          where,
          (reserveBytes + reserveBytes / 4) / MEBIBYTE);
    } else if (!isBelow && isBelowReserve) {
      LOG.info("{} has enough disk space again: updates are accepted", where);
    }
    isBelowReserve = isBelow;
  }
}

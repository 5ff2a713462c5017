package grapevine.replica.photo;

import grapevine.common.photo.PhotoClient;
import grapevine.common.time.Scheduler;
import grapevine.common.tls.ClusterTls;
import grapevine.database.ReplicaDatabase;
import grapevine.replica.input.DiskSpace;
import java.nio.file.Path;

/** Creates and connects all that a replica manager needs for photos. */
public final class PhotoParts implements AutoCloseable {
  /** Photos leave room for two snapshots, and for the database to grow by this much. */
  private static final long GROWTH_BYTES = 256L << 20;

  private final PhotoPeers peers;
  private final PhotoScan scan;
  private final Photos photos;
  private final PhotoClient client;
  private final PhotoFetcher fetcher;
  private final PhotoSweep sweep;

  public PhotoParts(
      Path data, ReplicaDatabase database, DiskSpace space, PhotoPeers peers, ClusterTls tls) {
    this.peers = peers;
    PhotoFiles files = new PhotoFiles(data);
    scan = new PhotoScan(database.newReader());
    photos =
        new Photos(
            files,
            scan::used,
            bytes -> space.canSpare(bytes + 2 * database.fileBytes() + GROWTH_BYTES));
    client = new PhotoClient(tls);
    fetcher = new PhotoFetcher(photos, client, peers::connected);
    sweep = new PhotoSweep(photos, files, peers::isKeepingUp);
    database.observeExecuted(row -> PhotoScan.namedBy(row).forEach(fetcher::named));
  }

  public Photos photos() {
    return photos;
  }

  public int memberCount() {
    return peers.memberCount();
  }

  public PhotoHandOver handOver(Scheduler scheduler) {
    return new PhotoHandOver(photos, client, peers::all, scheduler.executor("photo-hand-over"));
  }

  public void start(Scheduler scheduler) {
    fetcher.start(scheduler);
    scheduler.repeat("photo-sweep", PhotoSweep.PAUSE, PhotoSweep.PAUSE, sweep::look);
  }

  @Override
  public void close() {
    scan.close();
  }
}

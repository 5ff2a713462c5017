package grapevine.client.admin;

import grapevine.common.photo.BackupPhotos;
import grapevine.common.photo.PhotoClient;
import grapevine.common.photo.PhotoList;
import grapevine.common.snapshot.SnapshotDownload;
import grapevine.common.tls.ClusterTls;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Adds the photos to a backup after its database has been downloaded. Photos that the first replica
 * manager does not have are fetched from the others.
 */
final class PhotoDownload {
  private static final int TRIES_MAX = 3;
  private static final long PAUSE_MILLIS = 250;

  private final PhotoClient client;
  private final List<URI> sources;
  private final List<String> lacking = new ArrayList<>();
  private int saved;

  private interface Call<T> {
    T make() throws IOException, InterruptedException;
  }

  /**
   * @param sources first the one whose database was copied
   */
  PhotoDownload(ClusterTls tls, List<URI> sources) {
    this.client = new PhotoClient(tls);
    this.sources = new ArrayList<>(sources);
  }

  /**
   * The list is newer than the database, which may use a photo that was replaced since. So unused
   * photos are copied too. A replica manager keeps them for days.
   */
  void appendTo(Path backup, SnapshotDownload.Progress progress)
      throws IOException, InterruptedException {
    PhotoList list = patiently(() -> client.list(sources.get(0)));
    List<String> used = new ArrayList<>(list.used());
    used.addAll(list.missing());
    int total = used.size() + list.unused().size();
    if (total == 0) {
      return;
    }
    try (BackupPhotos photos = new BackupPhotos(backup)) {
      for (int i = 0; i < total; i++) {
        boolean isUsed = i < used.size();
        String hash = isUsed ? used.get(i) : list.unused().get(i - used.size());
        Optional<byte[]> blob = fetch(hash);
        if (blob.isPresent()) {
          photos.add(hash, blob.get());
          saved++;
        } else if (isUsed) {
          lacking.add(hash);
        }
        progress.at(i + 1, total);
      }
    }
  }

  int saved() {
    return saved;
  }

  /** The photos that are used, and that no replica manager has given. */
  List<String> lacking() {
    return List.copyOf(lacking);
  }

  /** Gives up on a replica manager that keeps failing, and throws when none is left. */
  private Optional<byte[]> fetch(String hash) throws IOException, InterruptedException {
    for (URI source : List.copyOf(sources)) {
      try {
        Optional<byte[]> blob = patiently(() -> client.get(source, hash));
        if (blob.isPresent()) {
          return blob;
        }
      } catch (IOException e) {
        sources.remove(source);
        if (sources.isEmpty()) {
          throw e;
        }
      }
    }
    return Optional.empty();
  }

  private static <T> T patiently(Call<T> call) throws IOException, InterruptedException {
    for (int tried = 1; ; tried++) {
      try {
        return call.make();
      } catch (IOException e) {
        if (tried == TRIES_MAX) {
          throw e;
        }
        Thread.sleep(PAUSE_MILLIS * tried);
      }
    }
  }
}

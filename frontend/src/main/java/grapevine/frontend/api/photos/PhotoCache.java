package grapevine.frontend.api.photos;

import com.github.benmanes.caffeine.cache.Cache;
import grapevine.common.Caches;
import grapevine.common.photo.PhotoBlob;
import grapevine.frontend.cluster.PhotoStore;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.photo.PackedPhoto;
import grapevine.frontend.photo.PhotoSize;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/**
 * Caches the most frequently shown photos. Concurrent requests for a missing photo share one fetch,
 * and only a few fetches run at a time, because each keeps all sizes of a photo in memory.
 * Thread-safe.
 */
final class PhotoCache {
  static final int FETCHES_MAX = 6;
  static final int WANTED_MAX = 512;

  /**
   * About 1,200 small files. They have their own room, so that a few covers cannot empty a menu.
   */
  private static final int SMALL_BYTES_MAX = 14 << 20;

  private static final int OTHER_BYTES_MAX = 10 << 20;

  private final PhotoStore store;
  private final Cache<Key, byte[]> small = Caches.ofWeight(SMALL_BYTES_MAX, file -> file.length);
  private final Cache<Key, byte[]> others = Caches.ofWeight(OTHER_BYTES_MAX, file -> file.length);

  /** The files that are being fetched, or wait for their turn. */
  private final Map<Key, CompletableFuture<Optional<byte[]>>> wanted = new HashMap<>();

  private final Queue<Key> waiting = new ArrayDeque<>();

  private record Key(String hash, PhotoSize size) {}

  PhotoCache(PhotoStore store) {
    this.store = store;
  }

  /** Empty if there is no such photo. */
  CompletableFuture<Optional<byte[]>> get(String hash, PhotoSize size) {
    if (!PhotoBlob.isHash(hash)) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    Key key = new Key(hash, size);
    CompletableFuture<Optional<byte[]>> file = new CompletableFuture<>();
    synchronized (this) {
      byte[] kept = shelfOf(size).getIfPresent(key);
      if (kept != null) {
        return CompletableFuture.completedFuture(Optional.of(kept));
      }
      if (wanted.containsKey(key)) {
        return wanted.get(key);
      }
      if (wanted.size() == WANTED_MAX) {
        throw ProblemCode.OVERLOADED.refused();
      }
      wanted.put(key, file);
      if (wanted.size() > FETCHES_MAX) {
        waiting.add(key);
        return file;
      }
    }
    fetch(key);
    return file;
  }

  private void fetch(Key key) {
    var unused =
        CompletableFuture.completedFuture(key.hash)
            .thenCompose(store::get)
            .thenApply(blob -> blob.map(found -> keep(key, found)))
            .whenComplete((file, failure) -> end(key, file, failure));
  }

  private byte[] keep(Key key, byte[] blob) {
    byte[] file = PackedPhoto.unpack(blob, key.size);
    shelfOf(key.size).put(key, file);
    return file;
  }

  private void end(Key key, Optional<byte[]> file, Throwable failure) {
    CompletableFuture<Optional<byte[]>> awaited;
    Key next;
    synchronized (this) {
      awaited = wanted.remove(key);
      next = waiting.poll();
    }
    if (failure == null) {
      awaited.complete(file);
    } else {
      awaited.completeExceptionally(failure);
    }
    if (next != null) {
      fetch(next);
    }
  }

  private Cache<Key, byte[]> shelfOf(PhotoSize size) {
    return size == PhotoSize.SMALL ? small : others;
  }
}

package grapevine.replica.photo;

import grapevine.common.photo.PhotoClient;
import java.io.IOException;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Gives the other members every photo that they lack, before this member leaves. Unused photos are
 * included, because a restaurant owner may have uploaded them a moment ago. Thread-safe.
 */
public record PhotoHandOver(
    LocalPhotoStore photos, PhotoClient client, Supplier<List<URI>> peers, Executor executor) {

  /** From now on this member takes no photos, until the attempt is abandoned. */
  public Attempt begin() {
    photos.close();
    Attempt attempt = new Attempt();
    executor.execute(attempt::run);
    return attempt;
  }

  /** One attempt. What it has handed over stays there, so the next has less to do. */
  public final class Attempt {
    private final AtomicBoolean isAbandoned = new AtomicBoolean();
    private volatile String failure;
    private volatile boolean isOver;

    public boolean isOver() {
      return isOver;
    }

    /** Why it has failed, if it has. */
    public Optional<String> failure() {
      return Optional.ofNullable(failure);
    }

    /** This member stays, and takes photos again. */
    public void abandon() {
      if (!isAbandoned.getAndSet(true)) {
        photos.reopen();
      }
    }

    private void run() {
      try {
        List<String> held = isAbandoned.get() ? List.of() : photos.list().held();
        for (URI peer : held.isEmpty() ? List.<URI>of() : peers.get()) {
          give(peer, held);
        }
      } catch (IOException | RuntimeException e) {
        failure = String.valueOf(e.getMessage());
      } catch (InterruptedException e) {
        failure = "this replica manager is stopping";
        Thread.currentThread().interrupt();
      }
      isOver = true;
    }

    private void give(URI peer, List<String> held) throws IOException, InterruptedException {
      Set<String> there = new HashSet<>(client.list(peer).held());
      for (String hash : held) {
        Optional<byte[]> blob =
            there.contains(hash) || isAbandoned.get() ? Optional.empty() : photos.read(hash);
        if (blob.isPresent()) {
          client.put(peer, blob.get());
        }
      }
    }
  }
}

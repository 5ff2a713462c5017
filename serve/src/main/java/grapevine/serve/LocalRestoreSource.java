package grapevine.serve;

import grapevine.serve.backup.Standing;
import grapevine.serve.host.ServeFailure;
import grapevine.serve.host.ShopDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/**
 * The directory from whose local backups a shop was restored. No destination can tell the old shop
 * of that restore, so its directory is marked. That waits until the restored shop replaces it,
 * because the operator may still delete the restored one and go on with the old.
 */
@NullMarked
final class LocalRestoreSource {
  private LocalRestoreSource() {}

  static void requireStopped(ShopDirectory source) throws IOException {
    // The check opens the lock for writing, and nothing runs in a directory that is read-only.
    if (Files.isWritable(source.path()) && source.isInUse()) {
      throw new ServeFailure(
          "The shop in %s is still running. Stop it on all its machines first, or restore with --copy."
              .formatted(source));
    }
  }

  /** Does nothing unless the directory was restored locally, and has not replaced its source. */
  static void replaceBy(ShopDirectory restored) throws IOException {
    Standing standing = Standing.of(restored.path());
    if (standing.replaces() == null) {
      return;
    }
    ShopDirectory source = new ShopDirectory(Path.of(standing.replaces()));
    try {
      if (isStillThere(source, restored)) {
        mark(source, restored);
      } else {
        System.out.printf(
            "The old shop is no longer in %s. If you have moved it, never start it again.%n",
            source);
      }
    } catch (IOException e) {
      // A full or read-only disk must not keep the restored shop closed.
      System.out.printf(
          "WARNING: %s cannot be marked as replaced, so nothing stops it from starting again: %s%n",
          source, e);
    }
    new Standing(standing.kind(), standing.generation()).saveIn(restored.path());
  }

  /** Since the restore, the operator may have moved another shop there, even the restored one. */
  private static boolean isStillThere(ShopDirectory source, ShopDirectory restored)
      throws IOException {
    return Files.exists(source.keyFile())
        && !Files.isSameFile(source.path(), restored.path())
        && source.key().clusterId().equals(restored.key().clusterId());
  }

  private static void mark(ShopDirectory source, ShopDirectory restored) throws IOException {
    requireStopped(source);
    Standing old = Standing.of(source.path());
    if (old.kind() == Standing.Kind.REAL) {
      new Standing(Standing.Kind.REPLACED, old.generation(), null, restored.path().toString())
          .saveIn(source.path());
    }
  }
}

package grapevine.client.admin;

import grapevine.common.snapshot.SnapshotDownload;
import grapevine.common.tls.ClusterTls;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Downloads a backup. The file gets its final name only when it is complete and synced. */
public final class BackupFile {
  private final Path file;
  private final boolean isReplacing;

  public BackupFile(Path file, boolean isReplacing) {
    this.file = file.toAbsolutePath();
    this.isReplacing = isReplacing;
  }

  /**
   * Downloads the backup and returns its size.
   *
   * @throws IOException if it failed; then no file is left behind
   */
  public long fetch(URI replicaManager, ClusterTls tls, SnapshotDownload.Progress progress)
      throws IOException {
    Path part = file.resolveSibling(file.getFileName() + ".part");
    try {
      SnapshotDownload.fetch(replicaManager, tls, part, progress);
      if (!isReplacing && Files.exists(file)) {
        throw new FileAlreadyExistsException(file + " was created by another program meanwhile");
      }
      Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
      try (FileChannel folder = FileChannel.open(file.getParent())) {
        folder.force(true);
      }
      return Files.size(file);
    } finally {
      Files.deleteIfExists(part);
    }
  }
}

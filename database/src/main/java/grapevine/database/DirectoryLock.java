package grapevine.database;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Keeps a second process out of a data directory. The operating system releases the lock however
 * the process ends.
 */
record DirectoryLock(FileChannel channel) implements AutoCloseable {
  private static final String FILE = "replica.lock";

  static DirectoryLock take(Path directory) {
    Path file = directory.resolve(FILE);
    try {
      FileChannel channel =
          FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      if (isLocked(channel)) {
        return new DirectoryLock(channel);
      }
      channel.close();
    } catch (IOException e) {
      throw new DatabaseRefusedException("cannot lock " + file + ": " + e.getMessage(), e);
    }
    throw new DatabaseRefusedException(
        directory
            + " is in use by another replica manager: stop that one or choose another data directory");
  }

  private static boolean isLocked(FileChannel channel) throws IOException {
    try {
      FileLock lock = channel.tryLock();
      return lock != null;
    } catch (OverlappingFileLockException heldByThisProcess) {
      return false;
    }
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException e) {
      throw new StorageFailedException("cannot unlock the data directory: " + e.getMessage(), e);
    }
  }
}

package grapevine.database;

import grapevine.protocol.DiskFullException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Distinguishes a full disk from a failing one. A used-up quota counts as a full disk, because work
 * can also continue as soon as space is freed.
 */
public final class DiskFullCheck {
  /**
   * The messages of ENOSPC and EDQUOT, and SQLite's own. Java keeps only the text of these errors
   * ({@code ./grapevine} asks for it in English).
   */
  private static final List<String> REASONS =
      List.of("No space left on device", "Disk quota exceeded", "database or disk is full");

  private static final String PROBE = "room.probe";

  private DiskFullCheck() {}

  /** Whether this failed because there was no room. */
  public static boolean isMissingFor(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      String message = String.valueOf(cause.getMessage());
      if (cause instanceof DiskFullException || REASONS.stream().anyMatch(message::contains)) {
        return true;
      }
    }
    return false;
  }

  /** Whether the file system says that this many bytes are free. True if it cannot tell. */
  static boolean isFreeIn(Path directory, long bytes) {
    try {
      return Files.getFileStore(directory).getUsableSpace() >= bytes;
    } catch (IOException e) {
      return true;
    }
  }

  /**
   * Whether there is no room for this many bytes. Writes and deletes them, because nothing else
   * shows how much of a quota is left.
   */
  public static boolean isMissingIn(Path directory, int bytes) {
    try (FileChannel probe =
        FileChannel.open(
            directory.resolve(PROBE),
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE)) {
      ByteBuffer content = ByteBuffer.allocate(bytes);
      while (content.hasRemaining()) {
        probe.write(content, content.position());
      }
      return false;
    } catch (IOException e) {
      return isMissingFor(e);
    }
  }
}

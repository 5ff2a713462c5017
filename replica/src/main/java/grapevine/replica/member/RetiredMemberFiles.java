package grapevine.replica.member;

import grapevine.database.DurableFiles;
import grapevine.database.Folders;
import grapevine.protocol.MemberId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * The data files that this replica manager had before it was retired and rejoined as a new member.
 * Each retired incarnation has a directory, which is deleted after the updates that existed only
 * there have been resubmitted.
 */
public final class RetiredMemberFiles {
  private static final String PREFIX = "retired-";

  /** In this order: a database's write-ahead log must never lie beside another database. */
  private static final List<String> FILES =
      List.of(
          "replica.db-tail0",
          "replica.db-tail1",
          "replica.db-wal",
          "replica.db-shm",
          "replica.db",
          "forced");

  /** What repairs keep of a database, or leave when they are interrupted. */
  private static final String COPIES = "{replica.db.damaged-*,snapshot.download,install}";

  private RetiredMemberFiles() {}

  /**
   * Moves the files of a retired incarnation to their own directory. Can be repeated after an
   * interruption.
   */
  public static void moveAside(Path data, MemberId old) throws IOException {
    Path directory = data.resolve(PREFIX + Long.toHexString(old.incarnation()));
    Files.createDirectories(directory);
    for (String name : FILES) {
      Path file = data.resolve(name);
      if (Files.exists(file)) {
        Files.move(file, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
      }
    }
    // R30: the new member may come too late for an erasure, which would have deleted these.
    for (Path copy : DurableFiles.list(data, COPIES)) {
      Files.move(copy, directory.resolve(copy.getFileName()), StandardCopyOption.ATOMIC_MOVE);
    }
    DurableFiles.syncDirectory(directory);
    DurableFiles.syncDirectory(data);
  }

  public static List<Path> in(Path data) throws IOException {
    return DurableFiles.list(data, PREFIX + "*");
  }

  static MemberId owner(Path directory, String name) {
    String incarnation = directory.getFileName().toString().substring(PREFIX.length());
    return new MemberId(name, Long.parseUnsignedLong(incarnation, 16));
  }

  static void delete(Path directory) throws IOException {
    Folders.delete(directory);
    DurableFiles.syncDirectory(directory.toAbsolutePath().getParent());
  }
}

package grapevine.replica.forced;

import grapevine.database.DurableFiles;
import grapevine.protocol.MemberId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Records which member a Raft log directory belongs to. A member must never forget its Raft votes,
 * and no other member may use them as its own (R16).
 */
final class LogOwnerFile {
  private static final String NAME = "member";

  private LogOwnerFile() {}

  /**
   * @param isLogNeeded whether the member had a log before
   */
  static void take(Path directory, MemberId me, boolean isLogNeeded) throws IOException {
    Path file = directory.resolve(NAME);
    if (Files.exists(file)) {
      String owner = Files.readString(file, StandardCharsets.UTF_8).trim();
      if (!owner.equals(me.toString())) {
        throw new IOException(directory + " is the forced log of " + owner + ", not of " + me);
      }
      return;
    }
    if (isLogNeeded) {
      throw new IOException(
          directory
              + " is missing, and with it the Raft votes of "
              + me
              + ": this replica manager can only rejoin as a new member");
    }
    Files.createDirectories(directory);
    DurableFiles.write(file, me + "\n");
    DurableFiles.syncDirectory(directory.toAbsolutePath().getParent());
  }
}

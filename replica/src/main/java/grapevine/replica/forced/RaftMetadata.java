package grapevine.replica.forced;

import grapevine.database.DurableFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Properties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/**
 * The Raft metadata that Ratis stores next to its log: the newest term in which this member voted
 * or followed, and the newest committed change of voters, which is an entry of the log.
 *
 * @param voters null before the first change
 */
record RaftMetadata(long term, LogEntryProto voters) {
  private static final String VOTE = "raft-meta";
  private static final String VOTE_COPY = "raft-meta.copy";
  private static final String VOTERS = "raft-meta.conf";

  /**
   * @param log the directory of the log's segments
   * @throws DamagedLogException the member no longer knows what it voted
   */
  static RaftMetadata read(Path log) throws IOException {
    Path file = log.resolve(VOTE);
    Properties vote = new Properties();
    try (InputStream in = Files.newInputStream(file)) {
      vote.load(in);
      if (vote.getProperty("votedFor") == null) {
        throw new IllegalArgumentException("the file has no votedFor entry");
      }
      return new RaftMetadata(Long.parseLong(vote.getProperty("term", "")), voters(log));
    } catch (NoSuchFileException | IllegalArgumentException e) {
      throw new DamagedLogException(
          "cannot read this member's Raft vote from " + file + ": " + e.getMessage(), e);
    }
  }

  /** On a full disk, Ratis puts an empty file in place of the one with its term and vote. */
  static boolean isVoteEmptied(Path log) throws IOException {
    return Files.exists(log.resolve(VOTE)) && Files.size(log.resolve(VOTE)) == 0;
  }

  /**
   * Makes the stored vote outlast a power cut and a full disk. Ratis syncs the file, but not its
   * renaming.
   */
  static void keepVote(Path log) throws IOException {
    byte[] vote = Files.readAllBytes(log.resolve(VOTE));
    Path copy = log.resolve(VOTE_COPY);
    if (vote.length == 0) {
      throw new IOException("the vote in " + log + " could not be stored");
    }
    if (!Files.exists(copy) || !Arrays.equals(vote, Files.readAllBytes(copy))) {
      DurableFiles.write(copy, vote);
    } else {
      DurableFiles.syncDirectory(log);
    }
  }

  /**
   * Repairs what a failed write has left. The copy has every vote that was sent. Ratis may have
   * followed a later leader without storing its term, but then the log has that term.
   */
  static void restoreVote(Path log, long newestEntryTerm) throws IOException {
    Path copy = log.resolve(VOTE_COPY);
    if (isVoteEmptied(log) && Files.exists(copy)) {
      DurableFiles.write(log.resolve(VOTE), Files.readAllBytes(copy));
    }
    if (newestEntryTerm > 0 && read(log).term < newestEntryTerm) {
      DurableFiles.write(log.resolve(VOTE), "term=" + newestEntryTerm + "\nvotedFor=\n");
    }
  }

  static boolean hasVoters(Path log, long index) throws IOException {
    LogEntryProto stored = voters(log);
    // A full disk leaves an empty file, which reads as an entry without content.
    return stored != null && stored.hasConfigurationEntry() && stored.getIndex() == index;
  }

  static synchronized void writeVoters(Path log, LogEntryProto voters) throws IOException {
    DurableFiles.write(log.resolve(VOTERS), voters.toByteArray());
  }

  private static LogEntryProto voters(Path log) throws IOException {
    Path file = log.resolve(VOTERS);
    if (!Files.exists(file)) {
      return null;
    }
    try {
      return LogEntryProto.parseFrom(Files.readAllBytes(file));
    } catch (InvalidProtocolBufferException e) {
      // The library can do without it too, because the log has the same entry.
      return null;
    }
  }

  boolean isCommitted(long index) {
    return voters != null && voters.getIndex() == index;
  }

  /**
   * The index of the change of voters; -1 before the first. All entries up to it were on this disk
   * when the change was stored.
   */
  long committedIndex() {
    return voters == null ? -1 : voters.getIndex();
  }
}

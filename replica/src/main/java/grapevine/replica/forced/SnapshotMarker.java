package grapevine.replica.forced;

import grapevine.database.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * The last entry of the Raft log whose result the database holds. This log position serves as the
 * Raft snapshot, because the state itself is in the database (R25). The marker is stored in a small
 * file, which is always replaced as a whole. Thread-safe.
 */
final class SnapshotMarker {
  private static final String NAME = "marker";

  private final Path directory;
  private final Path log;
  private volatile TermIndex held;

  /**
   * @param log the directory of the log's segments
   */
  SnapshotMarker(Path directory, Path log) throws IOException {
    this.directory = directory;
    this.log = log;
    Path file = directory.resolve(NAME);
    if (Files.exists(file)) {
      String[] words = Files.readString(file).trim().split(" ", -1);
      if (words.length != 3) {
        throw new DamagedLogException(file + " is damaged");
      }
      held = TermIndex.valueOf(number(file, words[0]), number(file, words[1]));
      if (words[2].equals("jump")) {
        dropSegmentsBefore(held.getIndex());
      }
    }
  }

  /** Null before the first entry. */
  TermIndex held() {
    return held;
  }

  /** The database has caught up to this entry. Raft may delete the entries before it. */
  void advance(TermIndex to) throws IOException {
    write(to, "cut");
  }

  /**
   * A snapshot of another member has taken the database to an entry that the log here does not
   * reach. Raft deletes the older entries next. If the process ends before that, the next start
   * does it.
   */
  void jump(TermIndex to) throws IOException {
    write(to, "jump");
  }

  private synchronized void write(TermIndex to, String how) throws IOException {
    if (held != null && to.getIndex() < held.getIndex()) {
      return;
    }
    // Ratis does not sync the renaming of its file of voters, which must outlast the entries.
    DurableFiles.syncDirectory(log);
    String text = to.getTerm() + " " + to.getIndex() + " " + how + "\n";
    DurableFiles.write(directory.resolve(NAME), text);
    held = to;
  }

  /** Segments are log_FIRST-LAST, the last one log_inprogress_FIRST. */
  private void dropSegmentsBefore(long index) throws IOException {
    if (!Files.isDirectory(log)) {
      return;
    }
    List<Path> segments;
    try (Stream<Path> files = Files.list(log)) {
      segments = files.filter(f -> f.getFileName().toString().startsWith("log_")).toList();
    }
    for (Path segment : segments) {
      String name = segment.getFileName().toString();
      String first = name.substring(name.startsWith("log_inprogress_") ? 15 : 4).split("-", -1)[0];
      if (number(segment, first) <= index) {
        Files.delete(segment);
      }
    }
  }

  private static long number(Path file, String text) throws IOException {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw new DamagedLogException(file + " is damaged", e);
    }
  }
}

package grapevine.replica.forced;

import grapevine.database.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the Raft log before Ratis opens it. Damage is repaired only if the repair loses nothing
 * that this member has acknowledged:
 *
 * <ul>
 *   <li>If damaged entries were executed, the database has their results, so the log is cut to
 *       begin after them.
 *   <li>A damaged Raft configuration entry is restored from its second copy beside the log.
 *   <li>A vote that a full disk has emptied is restored from its copy.
 *   <li>A last entry that a power cut left unfinished was never acknowledged, so it is removed.
 * </ul>
 *
 * Any other damage causes a {@link DamagedLogException}.
 */
final class LogRepair {
  static final String UNFINISHED = "mended";
  private static final int MENDINGS_MAX = 8;
  private static final Logger LOG = LoggerFactory.getLogger(LogRepair.class);

  private final Path log;
  private final SnapshotMarker marker;
  private final RaftMetadata ballot;
  private final long applied;

  private LogRepair(Path log, SnapshotMarker marker, long applied) throws IOException {
    this.log = log;
    this.marker = marker;
    this.ballot = RaftMetadata.read(log);
    this.applied = applied;
  }

  /**
   * @param directory the directory of the forced log
   * @param log the directory of the library's files in it; missing before the first start
   * @param applied up to this index, the database holds the results of the commands; -1 for none
   * @param isNeeded whether this member had a log before
   * @throws DamagedLogException this member cannot repair the log alone
   */
  static void mend(Path directory, Path log, long applied, boolean isNeeded) throws IOException {
    SnapshotMarker marker = new SnapshotMarker(directory, log);
    List<SegmentFile> segments = readSegments(log);
    RaftMetadata.restoreVote(log, newestTerm(segments, marker));
    if (!isNeeded && marker.held() == null && segments.isEmpty()) {
      return;
    }
    LogRepair mending = new LogRepair(log, marker, applied);
    syncWhatIsThere(log);
    for (int mended = 0; mending.mendOne(segments); mended++) {
      if (mended == MENDINGS_MAX) {
        throw new DamagedLogException(log + " is damaged in more than " + mended + " places");
      }
      segments = readSegments(log);
    }
  }

  private static List<SegmentFile> readSegments(Path log) throws IOException {
    List<SegmentFile> segments = new ArrayList<>();
    for (Path path : SegmentFile.in(log)) {
      segments.add(SegmentFile.read(path));
    }
    return segments;
  }

  private static long newestTerm(List<SegmentFile> segments, SnapshotMarker marker) {
    for (int i = segments.size() - 1; i >= 0; i--) {
      List<SegmentFile.Entry> entries = segments.get(i).entries();
      if (!entries.isEmpty()) {
        return entries.get(entries.size() - 1).term();
      }
    }
    TermIndex held = marker.held();
    return held == null ? 0 : held.getTerm();
  }

  /**
   * If a process was killed between a write and its sync, the data may be only in the system's
   * memory. The library would assume that it is synced.
   */
  private static void syncWhatIsThere(Path log) throws IOException {
    for (Path path : SegmentFile.in(log)) {
      DurableFiles.sync(path);
    }
    DurableFiles.syncDirectory(log);
  }

  /** Repairs the last damage in the log. Returns false if there is none. */
  private boolean mendOne(List<SegmentFile> segments) throws IOException {
    SegmentFile damaged = null;
    for (SegmentFile segment : segments) {
      damaged = segment.isDamaged() ? segment : damaged;
    }
    if (damaged == null) {
      return false;
    }
    List<SegmentFile.Entry> behind = new ArrayList<>(damaged.behindDamage());
    for (SegmentFile later : segments.subList(segments.indexOf(damaged) + 1, segments.size())) {
      behind.addAll(later.entries());
    }
    if (behind.isEmpty()) {
      mendEnd(segments, damaged);
    } else {
      beginAt(behind.get(0).index(), segments, damaged);
    }
    return true;
  }

  /** Drops the damaged entries and all before them. The database has their results. */
  private void beginAt(long first, List<SegmentFile> segments, SegmentFile damaged)
      throws IOException {
    TermIndex held = marker.held();
    if (first > 0 && (held == null || held.getIndex() < first - 1)) {
      if (applied < first - 1) {
        throw unreadable(damaged, first - 1);
      }
      marker.advance(lastExecuted(segments, damaged));
    }
    // If this is interrupted anywhere, the next start finds the same damage and repeats the repair.
    if (!damaged.behindDamage().isEmpty()) {
      keepBehind(damaged);
    }
    delete(segments, first);
    LOG.warn(
        "{} was damaged: the database already has the results of the damaged entries,"
            + " so the log now begins at entry {}. Check the disk",
        damaged.path(),
        first);
  }

  /**
   * The last entry of the log whose result the database is known to hold. Its term decides votes,
   * so it must be certain.
   */
  private TermIndex lastExecuted(List<SegmentFile> segments, SegmentFile damaged)
      throws IOException {
    TreeMap<Long, Long> terms = new TreeMap<>();
    for (SegmentFile segment : segments) {
      segment.entries().forEach(entry -> terms.put(entry.index(), entry.term()));
    }
    long index = Math.min(applied, terms.lastKey());
    Long term = terms.get(index);
    if (term == null) {
      // The last executed entry is a command. No command is the first entry of its term, so the
      // entry before it has the same term.
      term = terms.get(index - 1);
    }
    if (term == null) {
      throw unreadable(damaged, index);
    }
    return TermIndex.valueOf(term, index);
  }

  private void keepBehind(SegmentFile damaged) throws IOException {
    List<SegmentFile.Entry> rest = damaged.behindDamage();
    long first = rest.get(0).index();
    SegmentFile.Entry last = rest.get(rest.size() - 1);
    int begin = rest.get(0).begin();
    ByteBuffer content =
        ByteBuffer.allocate(SegmentFile.HEADER.length + last.end() - begin)
            .put(SegmentFile.HEADER)
            .put(damaged.bytes(), begin, last.end() - begin)
            .flip();
    Path unfinished = log.resolve(UNFINISHED);
    Files.deleteIfExists(unfinished);
    write(unfinished, content, 0);
    String name =
        damaged.isOpen() ? "log_inprogress_" + first : "log_" + first + "-" + last.index();
    Files.move(unfinished, log.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    DurableFiles.syncDirectory(log);
  }

  /** Repairs damage that no intact entry follows. */
  private void mendEnd(List<SegmentFile> segments, SegmentFile damaged) throws IOException {
    TermIndex before = marker.held();
    for (SegmentFile segment : segments) {
      for (SegmentFile.Entry entry : segment.entries()) {
        before = TermIndex.valueOf(entry.term(), entry.index());
      }
    }
    long index = before == null ? damaged.firstIndex() : before.getIndex() + 1;
    TornWrite end = new TornWrite(damaged);
    if (ballot.isCommitted(index) && end.isOne()) {
      write(damaged.path(), SegmentFile.entry(ballot.voters()), damaged.damage());
      LOG.warn("{} was damaged at its end, and has been repaired. Check the disk", damaged.path());
    } else if (applied == index && before != null && end.isOne()) {
      // The entry is a command, so it has the same term as the entry before it.
      marker.jump(TermIndex.valueOf(before.getTerm(), index));
      delete(segments, Long.MAX_VALUE);
      LOG.warn(
          "{} was damaged at its end: the database already has the result of the "
              + "damaged entry, so the log continues after it. Check the disk",
          damaged.path());
    } else if (isNeverAcknowledged(index, damaged, end)) {
      cut(damaged);
      LOG.info("{}: removed entry {}, which was only partly written", damaged.path(), index);
    } else {
      throw unreadable(damaged, index);
    }
  }

  private boolean isNeverAcknowledged(long index, SegmentFile damaged, TornWrite end) {
    SegmentFile.EntryHeader claim = damaged.claimAt(damaged.damage());
    // If this member has moved on to a newer term since, it had time to sync this entry.
    boolean isOld = claim != null && claim.index() == index && claim.term() < ballot.term();
    return damaged.isOpen()
        && index > applied
        && index > ballot.committedIndex()
        && !isOld
        && end.isUnfinished();
  }

  private static void cut(SegmentFile damaged) throws IOException {
    try (FileChannel file = FileChannel.open(damaged.path(), StandardOpenOption.WRITE)) {
      file.truncate(damaged.damage());
      file.force(true);
    }
  }

  private void delete(List<SegmentFile> segments, long before) throws IOException {
    for (SegmentFile segment : segments) {
      if (segment.firstIndex() < before) {
        Files.delete(segment.path());
      }
    }
    DurableFiles.syncDirectory(log);
  }

  private static void write(Path path, ByteBuffer bytes, long at) throws IOException {
    try (FileChannel file =
        FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      long next = at;
      while (bytes.hasRemaining()) {
        next += file.write(bytes, next);
      }
      file.force(true);
    }
  }

  private static DamagedLogException unreadable(SegmentFile damaged, long index) {
    return new DamagedLogException(
        "entry "
            + index
            + ", which this member has acknowledged and not executed, cannot be read from "
            + damaged.path()
            + ": checksum or length is wrong");
  }
}

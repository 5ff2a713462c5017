package grapevine.replica.forced;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Files that the library has written, damaged everywhere: nothing that was acknowledged is dropped
 * unless the database has what it did (R25).
 */
class LogRepairTest {
  private static final int COMMANDS = 5;
  private static final int NOTHING_APPLIED = -1;

  @TempDir private Path root;
  private Path directory;
  private Path segment;
  private byte[] whole;
  private List<SegmentFile.Entry> entries;

  @BeforeEach
  void write() throws IOException {
    try (TestGroup group = TestGroup.alone(root)) {
      TestMember member = group.member(1);
      for (int i = 0; i < COMMANDS; i++) {
        group.commit(member, "command " + i);
      }
      member.close();
      directory = member.directory();
    }
    segment = segments().get(0);
    // As a process leaves it that was killed: with the zeros that it writes over.
    whole = Arrays.copyOf(Files.readAllBytes(segment), 1 << 13);
    Files.write(segment, whole);
    entries = SegmentFile.read(segment).entries();
    assertThat(entries).hasSizeGreaterThan(COMMANDS);
  }

  private List<Path> segments() {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(SegmentFile::isNamed).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private SegmentFile.Entry last() {
    return entries.get(entries.size() - 1);
  }

  private void mend(byte[] damaged, long applied) throws IOException {
    for (Path old : segments()) {
      Files.delete(old);
    }
    Files.deleteIfExists(directory.resolve("marker"));
    Files.write(segment, damaged);
    LogRepair.mend(directory, segment.getParent(), applied, true);
  }

  private static byte[] flipped(byte[] bytes, int at, int bit) {
    byte[] flipped = bytes.clone();
    flipped[at] ^= (byte) (1 << bit);
    return flipped;
  }

  @Test
  void a_whole_log_stays_as_it_is() throws IOException {
    mend(whole, NOTHING_APPLIED);
    assertThat(Files.readAllBytes(segment)).isEqualTo(whole);
    assertThat(directory.resolve("marker")).doesNotExist();
  }

  /** Except where the rest of the last entry is zeros then: that is what an unfinished write is. */
  @Test
  void any_flipped_bit_of_what_is_not_executed_is_found() {
    for (SegmentFile.Entry entry : List.of(entries.get(2), last())) {
      for (int at = entry.begin(); at < entry.end(); at++) {
        for (int bit = 0; bit < Byte.SIZE; bit++) {
          byte[] damaged = flipped(whole, at, bit);
          if (Arrays.equals(damaged, Arrays.copyOf(Arrays.copyOf(whole, at), whole.length))) {
            continue;
          }
          assertThatThrownBy(() -> mend(damaged, entry.index() - 1))
              .as("bit %d of byte %d of %s", bit, at, entry)
              .isInstanceOf(DamagedLogException.class)
              .hasMessageContaining("entry " + entry.index());
        }
      }
    }
  }

  @Test
  void a_last_entry_that_was_not_written_to_its_end_is_cut_off_wherever_it_ends()
      throws IOException {
    for (int end = last().begin() + 1; end < last().end(); end++) {
      byte[] torn = Arrays.copyOf(Arrays.copyOf(whole, end), whole.length);
      if (!Arrays.equals(torn, whole)) {
        mend(torn, last().index() - 1);
        assertThat(SegmentFile.read(segment).entries())
            .as("written up to byte %d", end)
            .isEqualTo(entries.subList(0, entries.size() - 1));
      }
    }
  }

  @Test
  void a_sector_that_was_not_written_ends_the_log_though_the_next_was() throws IOException {
    int sector = (last().begin() / 512 + 1) * 512;
    byte[] torn = whole.clone();
    Arrays.fill(torn, last().begin(), sector, (byte) 0);
    Arrays.fill(torn, sector, sector + 100, (byte) 'x');
    mend(torn, last().index() - 1);
    assertThat(SegmentFile.read(segment).entries())
        .isEqualTo(entries.subList(0, entries.size() - 1));
  }

  /** The database has what the entry did: the next one must not take its place. */
  @Test
  void a_torn_last_entry_that_was_acknowledged_is_not_dropped() throws IOException {
    byte[] torn = whole.clone();
    Arrays.fill(torn, last().end() - 3, last().end(), (byte) 0);
    mend(torn, last().index());
    assertThat(segments()).isEmpty();
    assertThat(Files.readString(directory.resolve("marker")))
        .isEqualTo(last().term() + " " + last().index() + " jump\n");
    // Whoever has voted in a later term since had synced the entry long before.
    Path vote = segment.resolveSibling("raft-meta");
    String later = "term=" + (last().term() + 1) + "\nvotedFor=rm2.a2\n";
    Files.writeString(vote, later);
    assertThatThrownBy(() -> mend(torn, last().index() - 1))
        .isInstanceOf(DamagedLogException.class);
  }

  @Test
  void what_is_damaged_and_executed_goes_and_all_behind_it_stays() throws IOException {
    SegmentFile.Entry damaged = entries.get(2);
    List<byte[]> cases =
        List.of(
            flipped(whole, damaged.begin(), 0),
            flipped(whole, damaged.begin() + 5, 3),
            flipped(whole, damaged.end() - 1, 7));
    for (byte[] bytes : cases) {
      for (long applied = damaged.index(); applied <= last().index(); applied++) {
        mend(bytes, applied);
        assertKeptBehind(damaged, applied);
        // Interrupted before the old file went, it is done again.
        Files.write(segment, bytes);
        LogRepair.mend(directory, segment.getParent(), applied, true);
        assertKeptBehind(damaged, applied);
      }
    }
  }

  private void assertKeptBehind(SegmentFile.Entry damaged, long applied) throws IOException {
    assertThat(segments()).hasSize(1);
    SegmentFile rest = SegmentFile.read(segments().get(0));
    assertThat(rest.isDamaged()).isFalse();
    assertThat(rest.entries())
        .extracting(SegmentFile.Entry::index)
        .isEqualTo(
            entries.stream()
                .map(SegmentFile.Entry::index)
                .filter(index -> index > damaged.index())
                .toList());
    assertThat(Files.readString(directory.resolve("marker")))
        .isEqualTo(last().term() + " " + applied + " cut\n");
  }

  @Test
  void a_member_that_does_not_know_what_it_voted_must_not_go_on() throws IOException {
    Path vote = segment.resolveSibling("raft-meta");
    Files.writeString(vote, "term=");
    assertThatThrownBy(() -> mend(whole, last().index())).isInstanceOf(DamagedLogException.class);
    Files.writeString(vote, "");
    Files.delete(segment.resolveSibling("raft-meta.copy"));
    assertThatThrownBy(() -> mend(whole, last().index())).isInstanceOf(DamagedLogException.class);
    Files.delete(vote);
    assertThatThrownBy(() -> mend(whole, last().index()))
        .isInstanceOf(DamagedLogException.class)
        .hasMessageContaining("Raft vote");
  }
}

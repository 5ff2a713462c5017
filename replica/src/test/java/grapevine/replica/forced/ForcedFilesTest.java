package grapevine.replica.forced;

import static grapevine.replica.forced.TestGroup.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import grapevine.protocol.MemberId;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the directory may lose, and what it must not. */
class ForcedFilesTest {
  @TempDir private Path root;

  private static Path openSegment(TestMember member) throws IOException {
    try (Stream<Path> files = Files.walk(member.directory())) {
      return files
          .filter(f -> f.getFileName().toString().startsWith("log_inprogress_"))
          .findFirst()
          .orElseThrow();
    }
  }

  private static TestMember closedWithTen(TestGroup group) {
    TestMember member = group.member(1);
    for (int i = 0; i < 10; i++) {
      group.commit(member, "command " + i);
    }
    member.close();
    return member;
  }

  @Test
  void an_entry_that_was_written_in_part_is_cut_off() throws IOException {
    try (TestGroup group = TestGroup.alone(root)) {
      TestMember member = closedWithTen(group);
      try (RandomAccessFile file = new RandomAccessFile(openSegment(member).toFile(), "rw")) {
        file.setLength(file.length() - 3);
      }
      member.forget();
      member.open(group.founders);
      group.commit(member, "after");
      assertThat(member.commands()).hasSize(10).endsWith("command 8", "after");
    }
  }

  @Test
  void a_flipped_byte_is_noticed_at_the_start() throws IOException {
    try (TestGroup group = TestGroup.alone(root)) {
      TestMember member = closedWithTen(group);
      Path segment = openSegment(member);
      byte[] bytes = Files.readAllBytes(segment);
      bytes[bytes.length / 2] ^= 1;
      Files.write(segment, bytes);
      member.forget();
      assertThatThrownBy(() -> member.open(group.founders))
          .hasRootCauseInstanceOf(DamagedLogException.class)
          .hasMessageContaining("cannot open the forced log in " + member.directory())
          .hasMessageContaining("hecksum");
    }
  }

  /** A restart delivers what is behind the damage, and votes as if nothing were missing. */
  @Test
  void a_damaged_entry_that_the_database_has_is_not_needed() throws IOException {
    try (TestGroup group = TestGroup.alone(root)) {
      TestMember member = closedWithTen(group);
      Path segment = openSegment(member);
      byte[] bytes = Files.readAllBytes(segment);
      bytes[bytes.length / 2] ^= 1;
      Files.write(segment, bytes);
      member.forgetAfter(8);
      member.open(group.founders);
      group.commit(member, "after");
      assertThat(member.commands()).hasSize(11).endsWith("command 8", "command 9", "after");
      TestGroup.assertOneOrder(group.all());
    }
  }

  /** Behind it come the entry that a leader begins with and the next command. */
  @Test
  void a_torn_last_entry_that_the_database_has_keeps_its_place() throws IOException {
    try (TestGroup group = TestGroup.alone(root)) {
      TestMember member = closedWithTen(group);
      long torn = member.lastIndex();
      tear(openSegment(member));
      member.open(group.founders);
      group.commit(member, "after");
      assertThat(member.commands()).hasSize(11);
      assertThat(member.lastIndex()).isEqualTo(torn + 2);
      TestGroup.assertOneOrder(group.all());
    }
  }

  /** Each start of a leader ends the log with one, which no database ever has. */
  @Test
  void a_torn_change_of_voters_is_written_again() throws IOException {
    try (TestGroup group = new TestGroup(3, TestGroup.quick(10_000, 1000), root)) {
      group.commit(group.member(1), "before");
      TestGroup.awaitCommand(group.all(), "before");
      group.all().forEach(TestMember::close);
      TestMember torn = group.member(2);
      long before = lastEntry(torn).term();
      // An election that is under way at the end leaves a vote without an entry, which is another
      // case.
      await()
          .pollInSameThread()
          .until(
              () -> {
                electAndClose(group, torn);
                long term = lastEntry(torn).term();
                return term > before && hasTerm(torn, term);
              });
      tear(openSegment(torn));
      torn.open(group.founders);
      group.member(3).open(group.founders);
      group.commit(torn, "after");
      group.member(1).open(group.founders);
      TestGroup.awaitCommand(group.all(), "after");
      TestGroup.assertOneOrder(group.all());
    }
  }

  private static void electAndClose(TestGroup group, TestMember watched) {
    group.all().forEach(member -> member.open(group.founders));
    group.awaitLeader(group.all());
    await().until(watched::hasMajority);
    // Otherwise the others would elect a new leader while the old one closes.
    group.founders.forEach(group.network::cut);
    group.all().forEach(TestMember::close);
    group.founders.forEach(group.network::heal);
  }

  private static SegmentFile.Entry lastEntry(TestMember member) throws IOException {
    List<SegmentFile.Entry> entries = SegmentFile.read(openSegment(member)).entries();
    return entries.get(entries.size() - 1);
  }

  private static boolean hasTerm(TestMember member, long term) throws IOException {
    return Files.readAllLines(openSegment(member).resolveSibling("raft-meta"))
        .contains("term=" + term);
  }

  /** The last bytes never reached the disk, as of a write that the power cut short. */
  private static void tear(Path segment) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
      file.setLength(file.length() - 3);
      file.setLength(1 << 20);
    }
  }

  @Test
  void a_directory_belongs_to_one_member_and_a_founder_to_its_directory() {
    try (TestGroup group = TestGroup.alone(root)) {
      TestMember member = closedWithTen(group);
      MemberId reborn = new MemberId("rm1", 0xb1);
      TestMember other = group.add(reborn);
      assertThatThrownBy(() -> other.open(List.of(reborn), member.directory()))
          .hasMessageContaining("is the forced log of rm1.a1, not of rm1.b1");
      assertThatThrownBy(() -> member.open(group.founders, root.resolve("empty")))
          .hasMessageContaining("can only rejoin as a new member");
    }
  }
}

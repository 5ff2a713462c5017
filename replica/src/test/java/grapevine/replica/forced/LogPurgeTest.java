package grapevine.replica.forced;

import static grapevine.replica.forced.TestGroup.await;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.ByteSearch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** R29: an erasure takes all entries so far off the disk, and the log goes on. */
class LogPurgeTest {
  private static final String MARK = "Zebedee Marked";

  @TempDir private Path root;

  private TestGroup three() {
    TestGroup group = new TestGroup(3, TestGroup.quick(10_000, 5_000), root);
    group.all().forEach(member -> member.log().voters(group.founders));
    group.commit(group.member(1), MARK);
    TestGroup.awaitCommand(group.all(), MARK);
    return group;
  }

  /** As a database would, it executes what was delivered meanwhile. */
  private static boolean forget(TestMember member, long index) throws IOException {
    member.log().applied(member.lastIndex());
    return member.log().forget(index);
  }

  private static void purge(TestMember member) {
    long index = member.lastIndex();
    await().until(() -> forget(member, index));
  }

  @Test
  void all_members_drop_their_entries_and_go_on_also_after_a_restart() {
    try (TestGroup group = three()) {
      for (TestMember member : group.all()) {
        assertThat(ByteSearch.filesWith(member.directory(), MARK)).isNotEmpty();
        purge(member);
      }
      assertThat(ByteSearch.filesWith(root, MARK)).isEmpty();

      group.all().forEach(TestMember::close);
      group.all().forEach(member -> member.open(group.founders));
      group.commit(group.member(2), "after");
      TestGroup.awaitCommand(group.all(), "after");
      TestGroup.assertOneOrder(group.all());
      for (TestMember member : group.all()) {
        assertThat(member.commands()).containsExactly(MARK, "after");
        assertThat(member.behind()).isEqualTo(-1);
      }
    }
  }

  @Test
  void it_waits_for_a_member_that_is_away_which_then_needs_no_snapshot() throws IOException {
    try (TestGroup group = three()) {
      TestMember away = group.member(3);
      List<TestMember> others = List.of(group.member(1), group.member(2));
      away.close();
      group.commit(group.member(1), "missed");
      long index = group.member(1).lastIndex();
      await().until(() -> !forget(group.member(1), index) && hasFileAfter(group.member(1), index));
      group.commit(group.member(1), "behind the fillers");
      assertThat(forget(group.member(1), index)).isFalse();
      assertThat(ByteSearch.filesWith(group.member(1).directory(), MARK)).isNotEmpty();

      away.open(group.founders);
      others.forEach(LogPurgeTest::purge);

      TestGroup.awaitCommand(List.of(away), "behind the fillers");
      assertThat(away.behind()).isEqualTo(-1);
      TestGroup.assertOneOrder(group.all());
    }
  }

  @Test
  void a_command_that_the_database_lacks_stays_and_is_delivered_again() throws IOException {
    try (TestGroup group = TestGroup.alone(root)) {
      TestMember member = group.member(1);
      group.commit(member, MARK);
      long index = member.lastIndex();
      member.log().applied(index);
      group.commit(member, "not executed");
      await().until(() -> !member.log().forget(index) && hasFileAfter(member, index));
      group.commit(member, "behind the fillers");
      assertThat(member.log().forget(index)).isFalse();

      member.close();
      member.forgetAfter(1);
      member.open(group.founders);

      TestGroup.awaitCommand(List.of(member), "behind the fillers");
      assertThat(member.commands()).containsExactly(MARK, "not executed", "behind the fillers");
    }
  }

  @Test
  void after_a_crash_between_the_marker_and_the_deletion_it_is_done_again() throws IOException {
    try (TestGroup group = TestGroup.alone(root)) {
      TestMember member = group.member(1);
      group.commit(member, MARK);
      long index = member.lastIndex();
      await().until(() -> !member.log().forget(index) && hasFileAfter(member, index));
      Path first = ByteSearch.filesWith(root, MARK).get(0);
      byte[] bytes = Files.readAllBytes(first);
      purge(member);
      member.close();
      Files.write(first, bytes);

      member.open(group.founders);
      await().until(() -> forget(member, index));

      assertThat(ByteSearch.filesWith(root, MARK)).isEmpty();
      group.commit(member, "after");
      assertThat(member.failure()).isNull();
    }
  }

  private static boolean hasFileAfter(TestMember member, long index) throws IOException {
    return SegmentFile.in(member.files()).stream()
        .anyMatch(file -> SegmentFile.firstIndex(file) > index);
  }
}

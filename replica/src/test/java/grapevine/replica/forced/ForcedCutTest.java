package grapevine.replica.forced;

import static grapevine.replica.forced.TestGroup.await;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.ByteSearch;
import grapevine.database.DurableFiles;
import grapevine.protocol.MemberId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log is cut behind what the databases hold; state moves otherwise (R18, R25). */
class ForcedCutTest {
  private static final String PADDING = "x".repeat(40_000);
  private static final String RATIS_WRITES_VOTERS_TO = "raft-meta.conf.tmp";
  @TempDir private Path root;

  private TestGroup three() {
    return new TestGroup(3, TestGroup.quick(30, 10), root);
  }

  /**
   * Enough for several files of the log, of 1 MiB each. The commands go one at a time: on a busy
   * machine, a burst is proposed again faster than it is committed, and crowds out the heartbeats.
   */
  private static void fill(TestGroup group, List<TestMember> present, String name) {
    for (int i = 0; i < 80; i++) {
      String command = name + i + PADDING;
      present.get(0).propose(command);
      await().until(() -> present.stream().allMatch(member -> member.has(command)));
      allowCut(present);
    }
    group.commit(present.get(0), name + " end");
    TestGroup.awaitCommand(present, name + " end");
    allowCut(present);
  }

  /**
   * Only as far as all have come. Repeated proposals can put the leader far ahead, and a member
   * that falls behind the cut would wait for a snapshot.
   */
  private static void allowCut(List<TestMember> present) {
    long common = present.stream().mapToLong(TestMember::lastIndex).min().orElseThrow();
    present.forEach(member -> member.log().applied(common));
  }

  private static long firstSegment(TestMember member) {
    try (Stream<Path> files = Files.walk(member.directory())) {
      return files
          .map(f -> f.getFileName().toString())
          .filter(f -> f.matches("log_[0-9]+-[0-9]+|log_inprogress_[0-9]+"))
          .mapToLong(f -> Long.parseLong(f.replaceAll("log_(inprogress_)?([0-9]+).*", "$2")))
          .min()
          .orElseThrow();
    } catch (IOException | java.io.UncheckedIOException e) {
      return 0; // a file went while we looked
    }
  }

  private static void awaitCut(List<TestMember> members) {
    for (TestMember member : members) {
      await().alias(member.id + " cuts").until(() -> firstSegment(member) > 0);
    }
  }

  @Test
  void a_restart_begins_at_the_marker_and_delivers_nothing_twice() {
    try (TestGroup group = three()) {
      fill(group, group.all(), "a");
      awaitCut(group.all());
      TestMember member = group.member(2);
      member.close();
      group.commit(group.member(1), "meanwhile");
      member.open(group.founders);
      TestGroup.awaitCommand(List.of(member), "meanwhile");
      assertThat(member.deliveredSinceOpen()).isEqualTo(1);
      TestGroup.assertOneOrder(group.all());
    }
  }

  @Test
  void a_short_log_is_cut_after_few_small_commands_and_still_takes_the_largest() {
    try (TestGroup group =
        new TestGroup(1, TestGroup.quick(10_000, 5_000).withLogEntries(20), root)) {
      TestMember member = group.member(1);
      for (int i = 0; i < 60; i++) {
        group.commit(member, i + "x".repeat(100));
        allowCut(group.all());
      }
      awaitCut(group.all());

      String largest = "x".repeat(RaftSettings.COMMAND_BYTES_MAX);
      group.commit(member, largest);
      member.close();
      member.forgetAfter(60);
      member.open(group.founders);

      await().until(() -> member.has(largest));
    }
  }

  /** Two at once would write the file with the voters through the same temporary file. */
  @Test
  void a_member_handles_one_request_for_a_snapshot_at_a_time() {
    String handling = "RaftServerImpl.installSnapshot";
    CompletableFuture<String> resumed = new CompletableFuture<>();
    AtomicInteger handled = new AtomicInteger();
    AtomicInteger sent = new AtomicInteger();
    try (TestGroup group = three()) {
      TestMember away = fallBehind(group);
      CodeInjectionForTesting.put(
          handling,
          (member, remote, arguments) -> handled.incrementAndGet() > 0 && resumed.join().isEmpty());
      group.network.tap(
          (from, to, message) ->
              sent.addAndGet(message.kind() == RaftMessage.Kind.INSTALL ? 1 : 0));
      try {
        away.open(group.founders);
        await().until(() -> handled.get() > 0);
        int before = sent.get();
        await().until(() -> sent.get() > before + 2);

        assertThat(handled).hasValue(1);
      } finally {
        CodeInjectionForTesting.remove(handling);
        resumed.complete("");
      }
      await().until(() -> away.behind() > 0);
    }
  }

  /** Ratis stores the request's voters last, and would overwrite newer ones from the entries. */
  @Test
  void a_member_takes_no_entries_while_it_handles_a_request_for_a_snapshot() {
    String handling = "RaftServerImpl.installSnapshot";
    CompletableFuture<String> resumed = new CompletableFuture<>();
    AtomicInteger handled = new AtomicInteger();
    try (TestGroup group = three()) {
      Notice notice = catchUpBySnapshot(group);
      TestMember member = group.member(3);
      CodeInjectionForTesting.put(
          handling,
          (to, remote, arguments) -> handled.incrementAndGet() > 0 && resumed.join().isEmpty());
      AtomicInteger refused = new AtomicInteger();
      try {
        notice.repeatUntil(member, () -> handled.get() > 0);
        group.network.tap(
            (from, to, message) ->
                refused.addAndGet(
                    message.kind() == RaftMessage.Kind.FAILURE && message.number() != Notice.NUMBER
                        ? 1
                        : 0));
        group.commit(group.member(1), "meanwhile");
        await().until(() -> refused.get() > 3 || member.has("meanwhile"));

        assertThat(member.has("meanwhile")).isFalse();
      } finally {
        CodeInjectionForTesting.remove(handling);
        resumed.complete("");
      }
      TestGroup.awaitCommand(group.all(), "meanwhile");
    }
  }

  @Test
  void a_late_request_for_a_snapshot_does_not_bring_back_earlier_voters() throws IOException {
    try (TestGroup group = three()) {
      Notice notice = catchUpBySnapshot(group);
      TestMember member = group.member(3);
      List<MemberId> two = List.of(notice.from, member.id);
      group.all().forEach(each -> each.log().voters(two));
      await().until(() -> member.log().isVoter() && member.log().currentVoters().size() == 2);
      group.commit(member, "by two");
      AtomicInteger answers = new AtomicInteger();
      group.network.tap(
          (from, to, message) -> answers.addAndGet(notice.isAnsweredBy(message) ? 1 : 0));

      notice.repeatUntil(member, () -> answers.get() > 0);

      assertThat(member.log().currentVoters()).containsExactlyInAnyOrderElementsOf(two);
      assertThat(storedVoters(member)).isEqualTo(2);
    }
  }

  @Test
  void a_member_skips_no_entries_while_the_voters_are_not_stored() throws IOException {
    try (TestGroup group = three()) {
      TestMember member = fallBehind(group);
      member.restore(group.member(1));
      Files.delete(member.files().resolve("raft-meta.conf"));
      block(member, RATIS_WRITES_VOTERS_TO);
      block(member, "raft-meta.conf" + DurableFiles.UNFINISHED);

      member.open(group.founders);

      await().until(() -> member.failure() != null);
      assertThat(member.failure()).hasMessageContaining("raft-meta.conf");
      assertThat(member.directory().resolve("marker")).doesNotExist();
    }
  }

  /** Otherwise a later cut would delete the only copy of that change. */
  @Test
  void a_change_of_the_voters_is_stored_even_if_ratis_fails_to() throws IOException {
    try (TestGroup group = three()) {
      TestMember leader = group.awaitLeader(group.all());
      TestMember member = group.allBut(leader).get(0);
      group.commit(member, "before");
      block(member, RATIS_WRITES_VOTERS_TO);

      group.all().forEach(each -> each.log().voters(List.of(leader.id, member.id)));

      await().until(() -> storedVoters(member) == 2);
    }
  }

  /** A leader's request for a snapshot, which a test can deliver again. */
  private record Notice(MemberId from, ByteString body) {
    private static final long NUMBER = Long.MAX_VALUE;

    /** A member refuses it while it writes entries. */
    void repeatUntil(TestMember member, BooleanSupplier isTaken) {
      byte[] message = RaftMessage.encode(RaftMessage.Kind.INSTALL, NUMBER, body.toByteArray());
      await()
          .until(
              () -> {
                member.log().received(from, message);
                return isTaken.getAsBoolean();
              });
    }

    boolean isAnsweredBy(RaftMessage message) {
      return message.number() == NUMBER && message.kind() == RaftMessage.Kind.ANSWER;
    }
  }

  /** Returns the third member, closed. */
  private static TestMember fallBehind(TestGroup group) {
    TestMember away = group.member(3);
    group.commit(away, "all here");
    away.close();
    fill(group, group.allBut(away), "b");
    awaitCut(group.allBut(away));
    return away;
  }

  private static Notice catchUpBySnapshot(TestGroup group) {
    TestMember away = fallBehind(group);
    AtomicReference<Notice> notice = new AtomicReference<>();
    group.network.tap(
        (from, to, message) -> {
          if (message.kind() == RaftMessage.Kind.INSTALL) {
            notice.set(new Notice(from, ByteString.copyFrom(message.body())));
          }
        });
    away.restore(group.member(1));
    away.open(group.founders);
    group.commit(away, "back");
    return notice.get();
  }

  private static int storedVoters(TestMember member) throws IOException {
    return RaftMetadata.read(member.files()).voters().getConfigurationEntry().getPeersCount();
  }

  /** A directory in place of a temporary file fails a write, as a full disk does. */
  private static void block(TestMember member, String file) throws IOException {
    Files.createDirectories(member.files().resolve(file).resolve("inside"));
  }

  @Test
  void one_that_was_away_for_long_says_so_and_goes_on_from_a_snapshot() {
    try (TestGroup group = three()) {
      TestMember away = group.member(3);
      List<TestMember> others = List.of(group.member(1), group.member(2));
      group.commit(away, "all here");
      away.close();
      fill(group, others, "b");
      awaitCut(others);
      away.open(group.founders);
      await().until(() -> away.behind() > 0);
      assertThat(away.has("b end")).isFalse();
      away.install(group.member(1));
      group.commit(group.member(1), "after");
      TestGroup.awaitCommand(group.all(), "after");
      TestGroup.assertOneOrder(group.all());
      // Its log begins behind the jump, and so it does after a restart.
      away.close();
      group.commit(group.member(2), "once more");
      away.open(group.founders);
      TestGroup.awaitCommand(group.all(), "once more");
      // It counts as a voter like the others.
      group.member(1).close();
      group.commit(away, "with two");
      TestGroup.assertOneOrder(group.all());
    }
  }

  @Test
  void one_that_has_the_state_already_goes_on_by_itself() {
    try (TestGroup group = three()) {
      TestMember away = group.member(3);
      List<TestMember> others = List.of(group.member(1), group.member(2));
      group.commit(away, "all here");
      away.close();
      fill(group, others, "c");
      awaitCut(others);
      away.restore(group.member(2));
      away.open(group.founders);
      group.commit(group.member(1), "after");
      TestGroup.awaitCommand(group.all(), "after");
      assertThat(away.behind()).isEqualTo(-1);
      assertThat(away.deliveredSinceOpen()).isEqualTo(1);
      TestGroup.assertOneOrder(group.all());
    }
  }

  @Test
  void one_whose_log_ends_where_the_leaders_begins_counts_towards_the_majority() {
    try (TestGroup group = three()) {
      TestMember away = group.awaitLeader(group.all());
      group.commit(away, "all here");
      TestGroup.awaitCommand(group.all(), "all here");

      assertCountsAfterItsTermIsCut(group, away);
    }
  }

  @Test
  void one_with_uncommitted_entries_where_the_leaders_log_begins_counts_towards_the_majority() {
    try (TestGroup group = three()) {
      TestMember away = group.awaitLeader(group.all());
      group.network.dropAndFavour(away.id, (from, to, sent) -> TestNetwork.carries(sent, "lost"));
      group.commit(away, "all here");
      TestGroup.awaitCommand(group.all(), "all here");
      away.propose("lost");
      await().until(() -> !ByteSearch.filesWith(away.directory(), "lost").isEmpty());

      assertCountsAfterItsTermIsCut(group, away);

      assertThat(away.has("lost")).isFalse();
    }
  }

  /** Each term begins a new file, so the others delete exactly the entries of the old leader. */
  private static void assertCountsAfterItsTermIsCut(TestGroup group, TestMember oldLeader) {
    oldLeader.close();
    group.network.drop((from, to, message) -> false);
    List<TestMember> others = group.allBut(oldLeader);
    for (int i = 0; i < 40; i++) {
      others.get(0).propose("missed " + i);
      TestGroup.awaitCommand(others, "missed " + i);
      allowCut(others);
    }
    awaitCut(others);
    TestMember leader = group.awaitLeader(others);
    oldLeader.restore(leader);
    oldLeader.open(group.founders);
    leader.propose("back");
    await().until(() -> oldLeader.has("back") || oldLeader.failure() != null);
    assertThat(oldLeader.failure()).isNull();

    others.stream().filter(other -> !other.id.equals(leader.id)).forEach(TestMember::close);

    group.commit(leader, "with two");
    TestGroup.assertOneOrder(group.all());
  }

  @Test
  void a_newcomer_without_a_snapshot_holds_up_nobody() {
    try (TestGroup group = three()) {
      fill(group, group.all(), "d");
      awaitCut(group.all());
      MemberId id = new MemberId("rm4", 0xa4);
      List<MemberId> four = new ArrayList<>(group.founders);
      four.add(id);
      TestMember newcomer = group.add(id);
      newcomer.open(List.of());
      group.all().forEach(m -> m.log().voters(four));
      await().until(() -> newcomer.behind() > 0);
      group.commit(group.member(2), "without it");
      assertThat(group.member(1).log().currentVoters()).doesNotContain(id);
      newcomer.install(group.member(1));
      await().until(() -> group.member(1).log().currentVoters().contains(id));
      group.commit(newcomer, "with it");
      TestGroup.awaitCommand(group.all(), "with it");
      TestGroup.assertOneOrder(group.all());
    }
  }
}

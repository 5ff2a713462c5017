package grapevine.replica.forced;

import static grapevine.replica.forced.TestGroup.await;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.protocol.MemberId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who votes changes as the state machine says (R17). */
class ForcedVotersTest {
  private static final MemberId NEWCOMER = new MemberId("rm9", 0xb9);

  @TempDir private Path root;

  private TestGroup group(int count) {
    return new TestGroup(count, TestGroup.quick(10_000, 1000), root);
  }

  private static void tellAll(TestGroup group, List<MemberId> voters) {
    group.all().stream().filter(m -> m.log() != null).forEach(m -> m.log().voters(voters));
  }

  private static List<MemberId> with(List<MemberId> some, MemberId one) {
    List<MemberId> all = new ArrayList<>(some);
    all.add(one);
    return all;
  }

  private static List<MemberId> without(List<MemberId> some, MemberId one) {
    return some.stream().filter(m -> !m.equals(one)).toList();
  }

  private static void awaitVoters(TestMember by, List<MemberId> voters) {
    await()
        .alias("voters as " + by.id + " sees them")
        .untilAsserted(
            () -> assertThat(by.log().currentVoters()).containsExactlyInAnyOrderElementsOf(voters));
  }

  @Test
  void a_newcomer_is_waited_for_without_holding_up_others_and_then_votes() throws Exception {
    try (TestGroup group = group(3)) {
      AtomicBoolean isEnough = new AtomicBoolean();
      Thread load =
          new Thread(
              () -> {
                for (int i = 0; !isEnough.get(); i++) {
                  group.commit(group.member(1 + i % 3), "load" + i);
                }
              });
      group.awaitLeader(group.all());
      load.start();
      List<MemberId> four = with(group.founders, NEWCOMER);
      TestMember newcomer = group.add(NEWCOMER);
      tellAll(group, four);
      group.commit(group.member(1), "while it is awaited");
      newcomer.open(List.of());
      newcomer.log().voters(four);
      awaitVoters(group.member(1), four);
      group.commit(newcomer, "by the newcomer");
      isEnough.set(true);
      load.join();
      TestGroup.awaitCommand(group.all(), "by the newcomer");
      TestGroup.assertOneOrder(group.all());
      await().until(newcomer::hasMajority);
    }
  }

  /** Makes the newcomer a voter, and cuts it off before it has the entry that says so. */
  private static TestMember addUnawareVoter(TestGroup group) {
    AtomicLong call = new AtomicLong(-1);
    AtomicBoolean isCalledAsVoter = new AtomicBoolean();
    group.network.drop(
        (from, to, message) -> {
          if (from.equals(NEWCOMER) && message.number() == call.get()) {
            isCalledAsVoter.set(true);
          }
          if (!to.equals(NEWCOMER) || message.kind() != RaftMessage.Kind.APPEND) {
            return false;
          }
          AppendEntriesRequestProto request = append(message);
          if (!request.getInitializing()) {
            call.set(message.number());
          }
          return request.getEntriesList().toString().contains(NEWCOMER.toString());
        });
    TestMember newcomer = group.add(NEWCOMER);
    newcomer.open(List.of());
    tellAll(group, with(group.founders, NEWCOMER));
    await().untilTrue(isCalledAsVoter);
    group.network.cut(NEWCOMER);
    assertThat(newcomer.log().currentVoters()).doesNotContain(NEWCOMER);
    return newcomer;
  }

  private static AppendEntriesRequestProto append(RaftMessage message) {
    try {
      return AppendEntriesRequestProto.parseFrom(message.body());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void a_new_voter_that_loses_the_leader_is_dismissed_and_elects_one_when_opened_again() {
    try (TestGroup group = group(2)) {
      TestMember first = group.member(1);
      TestMember newcomer = addUnawareVoter(group);
      awaitVoters(first, with(group.founders, NEWCOMER));
      await().until(first.log()::isVoter);
      await().until(newcomer::isStopped);
      group.member(2).close();
      await().until(() -> !first.log().isLeading());

      newcomer.close();
      newcomer.open(List.of());
      group.network.drop((from, to, message) -> false);
      group.network.heal(NEWCOMER);

      group.commit(first, "by both");
      TestGroup.awaitCommand(List.of(newcomer), "by both");
      TestGroup.assertOneOrder(group.all());
    }
  }

  @Test
  void a_candidate_that_cannot_store_its_vote_says_so_and_is_elected_when_opened_again()
      throws IOException {
    try (TestGroup group = group(3)) {
      TestMember leader = group.awaitLeader(group.all());
      group.commit(leader, "before");
      TestGroup.awaitCommand(group.all(), "before");
      List<TestMember> others = group.allBut(leader);
      // Ratis writes its vote into this file first. A directory fails that as a full disk does.
      String obstacle = "raft-meta.tmp";
      for (TestMember member : others) {
        Files.createDirectories(member.files().resolve(obstacle).resolve("inside"));
      }

      leader.close();

      await().until(() -> others.stream().anyMatch(TestMember::isStopped));
      for (TestMember member : others) {
        member.close();
        Files.move(member.files().resolve(obstacle), root.resolve("gone-" + member.id));
        member.open(group.founders);
      }
      group.commit(others.get(0), "after");
    }
  }

  @Test
  void two_members_whose_answers_are_slow_still_elect_a_leader_and_commit() {
    RaftSettings settings = TestGroup.quick(10_000, 1000);
    try (TestGroup group = new TestGroup(3, settings, root)) {
      TestMember leader = group.awaitLeader(group.all());
      group.commit(leader, "before");
      TestGroup.awaitCommand(group.all(), "before");

      group.network.delay(settings.answerWait().dividedBy(2).plusMillis(1));
      leader.close();

      group.commit(group.allBut(leader).get(0), "after");
    }
  }

  @Test
  void a_candidate_whose_peers_are_away_keeps_asking() {
    try (TestGroup group = group(3)) {
      TestMember member = group.member(1);
      group.commit(member, "before");
      group.allBut(member).forEach(TestMember::close);
      AtomicLong requests = new AtomicLong();
      group.network.tap(
          (from, to, message) ->
              requests.addAndGet(message.kind() == RaftMessage.Kind.VOTE ? 1 : 0));

      await().until(() -> requests.get() > 16);

      assertThat(member.isStopped()).isFalse();
    }
  }

  @Test
  void an_unaware_voter_votes_once_in_a_term_and_only_for_a_log_as_new_as_its_own() {
    try (TestGroup group = group(1)) {
      TestMember voter = addUnawareVoter(group);
      group.member(1).close();
      MemberId one = new MemberId("rm7", 7);
      MemberId other = new MemberId("rm8", 8);
      TermIndex newer = TermIndex.valueOf(900, 900);
      voter.close();
      voter.open(List.of());

      assertThat(votes(group, voter, one, 1000, TermIndex.valueOf(0, 900))).isFalse();
      assertThat(votes(group, voter, one, 1000, newer)).isTrue();
      voter.close();
      voter.open(List.of());
      assertThat(votes(group, voter, other, 1000, newer)).isFalse();
      assertThat(votes(group, voter, one, 999, newer)).isFalse();
      assertThat(votes(group, voter, one, 1000, newer)).isTrue();
      assertThat(votes(group, voter, other, 1001, newer)).isTrue();
    }
  }

  /** On a full disk, Ratis renames its empty temporary file over the file with the vote. */
  private static void emptyVote(TestMember member) throws IOException {
    Files.writeString(member.files().resolve("raft-meta"), "");
  }

  @Test
  void a_member_whose_vote_was_emptied_by_a_full_disk_still_votes_once_in_a_term()
      throws IOException {
    try (TestGroup group = group(1)) {
      TestMember voter = addUnawareVoter(group);
      group.member(1).close();
      MemberId one = new MemberId("rm7", 7);
      MemberId other = new MemberId("rm8", 8);
      TermIndex newer = TermIndex.valueOf(900, 900);
      voter.close();
      voter.open(List.of());
      assertThat(votes(group, voter, one, 1000, newer)).isTrue();

      emptyVote(voter);

      await().until(voter::isStopped);
      voter.close();
      voter.open(List.of());
      assertThat(votes(group, voter, other, 1000, newer)).isFalse();
      assertThat(votes(group, voter, other, 1001, newer)).isTrue();
    }
  }

  /** Otherwise an earlier leader could overwrite entries that this member has confirmed. */
  @Test
  void a_member_that_could_not_store_a_term_starts_with_the_term_of_its_newest_entry()
      throws IOException {
    try (TestGroup group = group(3)) {
      TestMember member = group.member(1);
      group.commit(member, "before");
      group.all().forEach(TestMember::close);
      Files.writeString(member.files().resolve("raft-meta"), "term=0\nvotedFor=\n");

      member.open(group.founders);

      assertThat(RaftMetadata.read(member.files()).term()).isPositive();
    }
  }

  private static boolean votes(
      TestGroup group, TestMember voter, MemberId candidate, long term, TermIndex last) {
    AtomicReference<RaftMessage> answer = new AtomicReference<>();
    group.network.tap((from, to, message) -> answer.set(message));
    RaftGroupId id = RaftGroupId.valueOf(RaftSettings.standard("test").group());
    RequestVoteRequestProto request =
        RequestVoteRequestProto.newBuilder()
            .setServerRequest(
                RaftRpcRequestProto.newBuilder()
                    .setRequestorId(RaftPeerIds.id(candidate).toByteString())
                    .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(id.toByteString())))
            .setCandidateTerm(term)
            .setCandidateLastEntry(last.toProto())
            .build();
    voter
        .log()
        .received(candidate, RaftMessage.encode(RaftMessage.Kind.VOTE, 1, request.toByteArray()));
    await().until(() -> answer.get() != null);
    assertThat(answer.get().kind()).isEqualTo(RaftMessage.Kind.ANSWER);
    try {
      return RequestVoteReplyProto.parseFrom(answer.get().body()).getServerReply().getSuccess();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void one_that_cannot_be_reached_does_not_hold_up_a_removal() {
    try (TestGroup group = group(3)) {
      TestMember leader = group.awaitLeader(group.all());
      TestMember leaving = group.all().stream().filter(m -> m != leader).findFirst().orElseThrow();
      leaving.close();
      tellAll(group, with(without(group.founders, leaving.id), NEWCOMER));
      awaitVoters(leader, without(group.founders, leaving.id));
      group.commit(leader, "by two");
    }
  }

  @Test
  void a_removed_leader_hands_over() {
    try (TestGroup group = group(3)) {
      TestMember leader = group.awaitLeader(group.all());
      group.commit(leader, "before");
      List<MemberId> rest = without(group.founders, leader.id);
      tellAll(group, rest);
      List<TestMember> others = group.all().stream().filter(m -> m != leader).toList();
      awaitVoters(others.get(0), rest);
      // A change takes two entries, and the old voters get all entries up to the second.
      group.commit(others.get(0), "meanwhile");
      // Until it has handed over it may still be told what comes.
      await().until(leader::saysNoMajority);
      group.commit(others.get(0), "after");
      TestGroup.awaitCommand(others, "after");
      assertThat(leader.has("after")).isFalse();
      TestGroup.assertOneOrder(group.all());
    }
  }

  @Test
  void one_alone_becomes_three_and_one_again() {
    try (TestGroup group = group(1)) {
      TestMember first = group.member(1);
      group.commit(first, "alone");
      List<MemberId> two = with(group.founders, new MemberId("rm2", 0xa2));
      List<MemberId> three = with(two, new MemberId("rm3", 0xa3));
      for (MemberId id : three.subList(1, 3)) {
        group.add(id).open(List.of());
      }
      tellAll(group, three);
      awaitVoters(first, three);
      group.commit(first, "three");
      TestGroup.awaitCommand(group.all(), "three");
      tellAll(group, group.founders);
      awaitVoters(first, group.founders);
      group.commit(first, "alone again");
    }
  }

  @Test
  void a_member_that_comes_back_with_an_empty_disk_is_another_voter() {
    try (TestGroup group = group(3)) {
      group.commit(group.member(1), "before");
      TestMember lost = group.member(3);
      lost.close();
      MemberId reborn = new MemberId(lost.id.name(), 0xc3);
      List<MemberId> voters = with(without(group.founders, lost.id), reborn);
      TestMember again = group.add(reborn);
      again.open(List.of());
      tellAll(group, voters);
      awaitVoters(again, voters);
      group.commit(again, "reborn");
      assertThat(again.commands()).containsSubsequence("before", "reborn");
    }
  }
}

package grapevine.replica.forced;

import static grapevine.replica.forced.TestGroup.await;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.protocol.MemberId;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.util.AutoCloseableLock;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Races inside Ratis 3.2.1. The test cuts one follower off, and plays the two other members. */
@NullMarked
class RatisRacesTest {
  @TempDir private Path root;
  private TestGroup group;
  private TestMember follower;
  private RaftServer.Division division;
  private MemberId oldLeader;
  private MemberId candidate;
  private TermIndex last;
  private long oldTerm;
  private long requests;
  private final Map<Long, RaftMessage> answers = new ConcurrentHashMap<>();
  private final CompletableFuture<Void> resumed = new CompletableFuture<>();

  @BeforeEach
  void isolateFollower() throws ReflectiveOperationException {
    group = new TestGroup(3, TestGroup.quick(10_000, 1000), root);
    TestMember leader = group.awaitLeader(group.all());
    follower = group.allBut(leader).get(0);
    oldLeader = leader.id;
    candidate = group.allBut(leader).get(1).id;
    group.commit(leader, "before");
    TestGroup.awaitCommand(group.all(), "before");
    group.allBut(follower).forEach(TestMember::close);
    division = (RaftServer.Division) field(follower.log(), "division");
    await().until(() -> division.getInfo().isCandidate());
    last = division.getRaftLog().getLastEntryTermIndex();
    oldTerm = division.getInfo().getCurrentTerm() + 1;
    group.network.tap(
        (from, to, message) -> {
          if (message.number() < 0) {
            answers.put(message.number(), message);
          }
        });
  }

  @AfterEach
  void close() {
    resumed.complete(null);
    group.close();
  }

  /** RATIS-2644. Otherwise the old leader commits the entry, and the new one overwrites it. */
  @Test
  void a_follower_does_not_confirm_an_entry_and_elect_a_leader_without_it() throws Exception {
    long append = holdAppend();
    RaftMessage vote = answer(askForVote());
    resumed.complete(null);

    assertThat(AppendEntriesReplyProto.parseFrom(answer(append).body()).getResult())
        .isEqualTo(AppendEntriesReplyProto.AppendResult.SUCCESS);
    assertThat(isGranted(vote)).isFalse();
    assertThat(isGranted(answer(askForVote()))).isFalse();
  }

  /** Otherwise it could commit entries that the old leader's request is about to replace. */
  @Test
  void a_follower_takes_no_heartbeat_of_a_new_leader_while_it_writes() throws Exception {
    holdAppend();

    assertThat(answer(heartbeat(candidate, oldTerm + 1)).kind())
        .isEqualTo(RaftMessage.Kind.FAILURE);
    assertThat(answer(heartbeat(oldLeader, oldTerm)).kind()).isEqualTo(RaftMessage.Kind.ANSWER);
  }

  /** RATIS-2761: the member's own election can store its older term over the vote. */
  @Test
  void a_vote_is_not_sent_if_the_disk_has_an_older_term() throws IOException {
    assertThat(isGranted(answer(askForVote()))).isTrue();
    Files.writeString(follower.files().resolve("raft-meta"), "term=" + oldTerm + "\nvotedFor=\n");

    assertThat(isGranted(answer(askForVote()))).isFalse();
  }

  /** RATIS-2719: Ratis waits for that thread while it holds a lock that the thread may need. */
  @Test
  void the_thread_of_the_cache_ends_before_the_log_is_locked_for_closing() throws Exception {
    RaftLogBase log = (RaftLogBase) division.getRaftLog();
    Object daemon = field(field(log, "cacheEviction"), "daemon");
    Thread eviction = (Thread) Objects.requireNonNull(((AtomicReference<?>) daemon).get());
    Thread closing = new Thread(follower::close);

    AutoCloseableLock lock = log.readLock();
    try {
      closing.start();
      await().until(() -> !eviction.isAlive());
    } finally {
      lock.close();
      closing.join();
    }
  }

  /** Sends an entry, which Ratis checks but does not add to its log until it is resumed. */
  @SuppressWarnings("unchecked")
  private long holdAppend() throws ReflectiveOperationException {
    var previous = (AtomicReference<CompletableFuture<Void>>) field(division, "appendLogFuture");
    previous.set(resumed);
    LogEntryProto.Builder entry =
        LogEntryProto.newBuilder()
            .setTerm(oldTerm)
            .setIndex(last.getIndex() + 1)
            .setStateMachineLogEntry(
                StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFromUtf8("x")));
    long number =
        send(
            oldLeader,
            RaftMessage.Kind.APPEND,
            append(oldLeader, oldTerm).addEntries(entry).build());
    await().until(() -> resumed.getNumberOfDependents() > 0);
    return number;
  }

  private long heartbeat(MemberId leader, long term) {
    return send(leader, RaftMessage.Kind.APPEND, append(leader, term).build());
  }

  private AppendEntriesRequestProto.Builder append(MemberId leader, long term) {
    return AppendEntriesRequestProto.newBuilder()
        .setServerRequest(header(leader))
        .setLeaderTerm(term)
        .setPreviousLog(last.toProto());
  }

  private long askForVote() {
    return send(
        candidate,
        RaftMessage.Kind.VOTE,
        RequestVoteRequestProto.newBuilder()
            .setServerRequest(header(candidate))
            .setCandidateTerm(oldTerm + 1)
            .setCandidateLastEntry(last.toProto())
            .build());
  }

  private RaftRpcRequestProto.Builder header(MemberId from) {
    return RaftRpcRequestProto.newBuilder()
        .setRequestorId(RaftPeerIds.id(from).toByteString())
        .setReplyId(RaftPeerIds.id(follower.id).toByteString())
        .setRaftGroupId(
            RaftGroupIdProto.newBuilder().setId(division.getGroup().getGroupId().toByteString()));
  }

  /** Returns the request's number. It is negative, unlike those of the members' own requests. */
  private long send(MemberId from, RaftMessage.Kind kind, MessageLite request) {
    follower.log().received(from, RaftMessage.encode(kind, --requests, request.toByteArray()));
    return requests;
  }

  private RaftMessage answer(long number) {
    await().until(() -> answers.containsKey(number));
    return Objects.requireNonNull(answers.get(number));
  }

  private static boolean isGranted(RaftMessage answer) throws IOException {
    return answer.kind() == RaftMessage.Kind.ANSWER
        && RequestVoteReplyProto.parseFrom(answer.body()).getServerReply().getSuccess();
  }

  private static Object field(Object owner, String name) throws ReflectiveOperationException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }
}

package grapevine.replica.forced;

import static grapevine.replica.forced.TestGroup.await;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.protocol.MemberId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower whose disk is slower than the leader's patience confirms only what it has stored. */
@NullMarked
class SlowDiskTest {
  @TempDir private Path root;
  private TestGroup group;
  private TestMember leader;
  private TestMember slow;
  private final StalledDisk disk = new StalledDisk();
  private final List<AppendEntriesRequestProto> requests = new CopyOnWriteArrayList<>();
  private final List<Long> refused = new CopyOnWriteArrayList<>();

  @BeforeEach
  void stallOneDisk() {
    group = new TestGroup(3, TestGroup.quick(10_000, 1000), root);
    leader = group.awaitLeader(group.all());
    slow = group.allBut(leader).get(0);
    group.commit(leader, "before");
    TestGroup.awaitCommand(group.all(), "before");
    disk.stall(group, slow);
    group.network.tap(this::note);
    group.commit(leader, "first");
    await().until(() -> requests.size() > 1);
  }

  @AfterEach
  void close() {
    disk.resume();
    group.close();
  }

  @Test
  void entries_that_came_during_a_stall_reach_the_follower_afterwards() {
    group.commit(leader, "second");
    int before = requests.size();
    await().until(() -> requests.size() > before + 1);

    disk.resume();

    TestGroup.awaitCommand(List.of(slow), "second");
    TestGroup.assertOneOrder(group.all());
  }

  /** As a new leader does, or one of an earlier release. */
  @Test
  void a_longer_request_is_refused_while_the_first_is_being_written() {
    AppendEntriesRequestProto first = requests.get(0);
    LogEntryProto last = first.getEntries(first.getEntriesCount() - 1);
    byte[] longer =
        first.toBuilder()
            .addEntries(last.toBuilder().setIndex(last.getIndex() + 1))
            .build()
            .toByteArray();

    MemberId sender =
        RaftPeerIds.member(RaftPeerId.valueOf(first.getServerRequest().getRequestorId()));
    slow.log().received(sender, RaftMessage.encode(RaftMessage.Kind.APPEND, -1, longer));

    await().untilAsserted(() -> assertThat(refused).contains(-1L));
  }

  private void note(MemberId from, MemberId to, RaftMessage message) {
    if (from.equals(slow.id) && message.kind() == RaftMessage.Kind.FAILURE) {
      refused.add(message.number());
    } else if (to.equals(slow.id) && message.kind() == RaftMessage.Kind.APPEND) {
      try {
        AppendEntriesRequestProto request = AppendEntriesRequestProto.parseFrom(message.body());
        if (request.getEntriesCount() > 0) {
          requests.add(request);
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}

package grapevine.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import grapevine.protocol.CallId;
import grapevine.protocol.CallOutcome;
import grapevine.protocol.ReplicaReply;
import grapevine.protocol.ReplicaReply.QueryReply;
import grapevine.protocol.ReplicaReply.UpdateReply;
import grapevine.protocol.ReplicaStatus;
import grapevine.protocol.Token;
import grapevine.protocol.UnobservedWrite;
import grapevine.protocol.VectorTimestamp;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A whole replica manager whose disk is full for a while, or nearly. */
class FullDiskTest {
  private static final CallId BEFORE = new CallId(11, 12);
  private static final CallId CAUGHT = new CallId(13, 14);
  private static final CallId REFUSED = new CallId(15, 16);
  private static final Token AHEAD = new Token(VectorTimestamp.ZERO.withForced(99), List.of(), 0);

  @TempDir private Path directory;

  @Test
  void a_full_disk_refuses_updates_answers_queries_and_goes_on_by_itself() {
    try (TestCluster cluster = new TestCluster(directory, "rm1")) {
      TestFrontEnd link = cluster.link("rm1");
      UpdateReply before = link.place(BEFORE, Token.EMPTY);
      Token seen = tokenOf(BEFORE, before);
      assertThat(TestFrontEnd.isFound(link.read(BEFORE, seen))).isTrue();

      assertThat(link.hasHeardOfFullDisk()).isFalse();

      fillDiskUnderAnUpdate(cluster, link);

      link.await(link::hasHeardOfFullDisk);
      assertThat(link.place(REFUSED, Token.EMPTY).outcome()).isEqualTo(CallOutcome.DISK_FULL);
      link.awaitStatus(ReplicaStatus.OVERLOADED);
      QueryReply read = link.read(BEFORE, seen);
      assertThat(read.outcome()).isEqualTo(CallOutcome.DONE);
      assertThat(TestFrontEnd.isFound(read)).isTrue();
      assertThat(link.replies()).doesNotContainKey(900L);
      assertThat(cluster.get("rm1", "/status").statusCode()).isEqualTo(200);

      cluster.replica("rm1").pretendFull(false);
      link.await(() -> link.replies().containsKey(900L));
      UpdateReply late = (UpdateReply) link.replies().get(900L);
      assertThat(late.outcome()).isEqualTo(CallOutcome.DONE);
      assertThat(TestFrontEnd.isFound(link.read(CAUGHT, tokenOf(CAUGHT, late)))).isTrue();
      await().until(() -> !isShort(cluster));
      UpdateReply again = link.place(REFUSED, Token.EMPTY);
      assertThat(again.outcome()).isEqualTo(CallOutcome.DONE);
      assertThat(again.known()).isFalse();
    }
  }

  @Test
  void below_the_reserve_updates_are_refused_and_gossip_goes_on() {
    try (TestCluster cluster = new TestCluster(directory, "rm1", "rm2")) {
      cluster.stop("rm2");
      cluster.withDiskReserve(Long.MAX_VALUE / 2).restart("rm2");
      await().until(() -> isShortOf(cluster, "rm2"));

      UpdateReply placed = cluster.link("rm1").place(BEFORE, Token.EMPTY);
      assertThat(placed.outcome()).isEqualTo(CallOutcome.DONE);
      TestFrontEnd rm2 = cluster.link("rm2");
      assertThat(rm2.place(REFUSED, Token.EMPTY).outcome()).isEqualTo(CallOutcome.DISK_FULL);
      QueryReply read = rm2.read(BEFORE, tokenOf(BEFORE, placed));
      assertThat(TestFrontEnd.isFound(read)).isTrue();
    }
  }

  /**
   * Afterwards call 900 waits in the commit that has found the disk full. The replica manager also
   * commits for itself, such as its first level. If that comes first, the call is refused instead.
   */
  private static void fillDiskUnderAnUpdate(TestCluster cluster, TestFrontEnd link) {
    do {
      cluster.replica("rm1").pretendFull(false);
      await().until(() -> !isShort(cluster));
      cluster.replica("rm1").pretendFull(true);
      link.send(TestFrontEnd.placing(900, CAUGHT, Token.EMPTY));
      await().until(() -> isShort(cluster));
      // This waits in the same queue, so a refusal of call 900 has arrived before its own.
      assertThat(link.read(BEFORE, AHEAD).outcome()).isEqualTo(CallOutcome.BUSY);
    } while (isRefused(link.replies().remove(900L)));
  }

  private static boolean isRefused(ReplicaReply reply) {
    assertThat(reply == null || reply.outcome() == CallOutcome.DISK_FULL).as("%s", reply).isTrue();
    return reply != null;
  }

  private static boolean isShort(TestCluster cluster) {
    return isShortOf(cluster, "rm1");
  }

  private static boolean isShortOf(TestCluster cluster, String name) {
    return cluster.get(name, "/metrics").body().contains("grapevine_disk_full 1.0");
  }

  private static Token tokenOf(CallId callId, UpdateReply reply) {
    UnobservedWrite write = new UnobservedWrite(callId, List.of(reply.dot()));
    return Token.EMPTY.afterUpdate(write, reply.lamport());
  }
}

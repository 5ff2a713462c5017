package grapevine.replica.forced;

import static grapevine.replica.forced.TestGroup.await;
import static grapevine.replica.forced.TestNetwork.carries;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.ByteSearch;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower counts towards the majority for all that it has synced, and for nothing else. */
@NullMarked
class CountedFollowerTest {
  private static final String UNSYNCED = "unsynced";

  /** Two commands with this do not fit into one file of the log. */
  private static final String PADDING = "x".repeat(6_000);

  @TempDir private Path root;
  private TestGroup group;
  private TestMember leader;
  private TestMember follower;
  private TestMember other;
  private final StalledDisk disk = new StalledDisk();

  @BeforeEach
  void start() {
    group = new TestGroup(3, TestGroup.quick(10_000, 5_000).withLogEntries(100), root);
    leader = group.awaitLeader(group.all());
    group.network.dropAndFavour(leader.id, (from, to, message) -> false);
    follower = group.allBut(leader).get(0);
    other = group.allBut(leader).get(1);
    group.commit(leader, "before");
    TestGroup.awaitCommand(group.all(), "before");
  }

  @AfterEach
  void close() {
    disk.resume();
    group.close();
  }

  @Test
  void a_follower_still_counts_after_sending_to_it_has_thrown_and_that_is_logged_once() {
    PrintStream usual = System.err;
    ByteArrayOutputStream logged = new ByteArrayOutputStream();
    AtomicInteger throwsLeft = new AtomicInteger(3);
    System.setErr(new PrintStream(logged, true, StandardCharsets.UTF_8));
    try {
      group.network.tap(
          (from, to, message) -> {
            if (to.equals(follower.id)
                && carries(message, "thrown")
                && throwsLeft.getAndDecrement() > 0) {
              throw new IllegalStateException("a seeded bug");
            }
          });
      leader.propose("thrown");
      TestGroup.awaitCommand(group.all(), "thrown");
    } finally {
      System.setErr(usual);
    }

    other.close();

    group.commit(leader, "with two");
    assertThat(logged.toString(StandardCharsets.UTF_8)).containsOnlyOnce("a seeded bug");
  }

  @Test
  void a_stalled_follower_is_not_counted_when_the_leader_purges_what_it_is_writing() {
    // A retry adds no entries. So the follower gets "first" alone, and then the rest at once.
    group.network.dropAndFavour(
        leader.id,
        (from, to, message) ->
            carries(message, UNSYNCED) || (to.equals(follower.id) && carries(message, "first")));
    awaitSent(
        1,
        (from, to, message) -> to.equals(follower.id) && carries(message, "first"),
        () -> leader.propose("first"));
    group.commit(leader, "purged" + PADDING);
    long purged = leader.lastIndex();
    group.commit(leader, "kept" + PADDING);
    leader.propose(UNSYNCED);
    awaitWritten(leader);
    awaitSent(
        1,
        (from, to, message) -> to.equals(follower.id) && carries(message, UNSYNCED),
        () ->
            group.network.dropAndFavour(
                leader.id, (from, to, message) -> carries(message, UNSYNCED)));
    disk.stall(group, follower);
    awaitSent(
        1,
        (from, to, message) -> from.equals(follower.id) && carries(message, "being written"),
        () ->
            group.network.dropAndFavour(
                leader.id,
                (from, to, message) -> to.equals(other.id) && carries(message, UNSYNCED)));

    leader.log().applied(leader.lastIndex());
    await().until(() -> leader.log().forget(purged));

    assertCommittedOnlyAfterTheSync(leader, RaftMessage.Kind.ANSWER);
  }

  @Test
  void a_stalled_follower_is_not_counted_by_a_new_leader() {
    disk.stall(group, follower);
    group.network.dropAndFavour(
        leader.id, (from, to, message) -> to.equals(other.id) && carries(message, UNSYNCED));
    awaitSent(
        1,
        (from, to, message) -> from.equals(follower.id) && carries(message, "being written"),
        () -> leader.propose(UNSYNCED));
    // The next leader gets the entry too, but the old one never learns that.
    AtomicBoolean isSent = new AtomicBoolean();
    group.network.dropAndFavour(
        leader.id,
        (from, to, message) -> {
          isSent.compareAndSet(false, to.equals(other.id) && carries(message, UNSYNCED));
          return isSent.get() && from.equals(other.id);
        });
    awaitWritten(other);

    // The stalled follower does not vote, so the old leader does. It neither sends nor gets
    // entries.
    group.network.dropAndFavour(
        other.id,
        (from, to, message) ->
            message.kind() == RaftMessage.Kind.APPEND
                && (from.equals(leader.id) || to.equals(leader.id)));
    awaitSent(
        1,
        (from, to, message) -> from.equals(other.id) && message.kind() == RaftMessage.Kind.APPEND,
        () -> {});

    assertCommittedOnlyAfterTheSync(other, RaftMessage.Kind.FAILURE);
  }

  @Test
  void a_former_leader_drops_uncommitted_entries_that_reach_beyond_a_purged_log() {
    group.network.cut(leader.id);
    for (int i = 0; i < 60; i++) {
      leader.propose("lost" + i);
    }
    leader.propose(UNSYNCED);
    awaitWritten(leader);
    leader.close();
    group.network.drop((from, to, message) -> false);
    TestMember next = group.awaitLeader(List.of(follower, other));
    group.network.dropAndFavour(next.id, (from, to, message) -> false);
    group.commit(next, "purged" + PADDING);
    long purged = next.lastIndex();
    group.commit(next, "kept" + PADDING);
    next.log().applied(next.lastIndex());
    await().until(() -> next.log().forget(purged));
    group.commit(next, "last");

    leader.restore(next);
    leader.open(group.founders);
    group.network.heal(leader.id);
    await().until(() -> leader.failure() != null || !hasWritten(leader));

    assertThat(leader.failure()).isNull();
    leader.install(next);
    group.commit(leader, "after");
    leader.close();
    leader.open(group.founders);
    group.commit(leader, "after a restart");
    TestGroup.assertOneOrder(group.all());
  }

  private static boolean hasWritten(TestMember member) {
    return !ByteSearch.filesWith(member.directory(), UNSYNCED).isEmpty();
  }

  /**
   * @param reply what the follower says to this leader's heartbeats meanwhile
   */
  private void assertCommittedOnlyAfterTheSync(TestMember at, RaftMessage.Kind reply) {
    awaitSent(
        10, (from, to, message) -> from.equals(follower.id) && message.kind() == reply, () -> {});
    assertThat(at.has(UNSYNCED)).as("committed with one copy").isFalse();

    disk.resume();

    TestGroup.awaitCommand(List.of(at, follower), UNSYNCED);
    TestGroup.assertOneOrder(group.all());
  }

  private static void awaitWritten(TestMember member) {
    await().until(() -> hasWritten(member));
  }

  private void awaitSent(int count, TestNetwork.Filter filter, Runnable cause) {
    AtomicInteger seen = new AtomicInteger();
    group.network.tap(
        (from, to, message) -> seen.addAndGet(filter.matches(from, to, message) ? 1 : 0));
    cause.run();
    await().until(() -> seen.get() >= count);
  }
}

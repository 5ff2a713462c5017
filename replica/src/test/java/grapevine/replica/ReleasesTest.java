package grapevine.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import grapevine.common.link.LinkMessage;
import grapevine.common.release.FeatureLevel;
import grapevine.common.release.ProcessRelease;
import grapevine.common.time.Scheduler;
import grapevine.common.time.TestClock;
import grapevine.common.time.VirtualTime;
import grapevine.protocol.CallId;
import grapevine.protocol.CallOutcome;
import grapevine.protocol.ReplicaStatus;
import grapevine.protocol.Token;
import grapevine.protocol.VectorTimestamp;
import grapevine.replica.member.MemberListResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** R26 with real replica managers: releases side by side, and the step to the next level. */
@Timeout(120)
class ReleasesTest {
  private static final String[] NAMES = {"rm1", "rm2", "rm3"};
  private static final CallId ORDER = new CallId(1, 1);

  @TempDir private Path directory;
  private final VirtualTime time = new VirtualTime();

  @Test
  void r26_a_new_cluster_takes_its_first_call_at_the_newest_level() {
    try (TestCluster cluster = new TestCluster(directory).stepping("releases", time)) {
      cluster.listen(NAMES);
      List.of(NAMES).forEach(cluster::run);
      List<TestFrontEnd> links = List.of(NAMES).stream().map(cluster::link).toList();
      for (TestFrontEnd link : links) {
        assertThat(link.place(ORDER, Token.EMPTY).outcome()).isEqualTo(CallOutcome.OFFLINE);
      }
      assertThat(cluster.get("rm1", "/readyz").statusCode()).isEqualTo(503);

      cluster.awaitMajority("rm1");
      stepUntil(
          () -> links.stream().allMatch(link -> link.status().status() != ReplicaStatus.OFFLINE));

      assertThat(links).extracting(TestFrontEnd::awaitFirstLevel).containsOnly(FeatureLevel.KNOWN);
      assertThat(cluster.link("rm2").awaitFirstLevel()).isEqualTo(FeatureLevel.KNOWN);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {FeatureLevel.FIRST, 5})
  void r26_a_founder_that_knows_less_holds_a_new_cluster_at_its_level(int level) {
    try (TestCluster cluster =
        new TestCluster(directory).withLevel("rm2", level).start("rm1", "rm2")) {
      assertThat(cluster.link("rm1").awaitFirstLevel()).isEqualTo(level);
      RecoveryTest.place(cluster, "rm2", 1);
      cluster.awaitEqual(1);
    }
  }

  @Test
  @Tag("slow")
  void r26_the_level_rises_when_the_last_member_and_the_last_front_end_know_it() {
    try (TestCluster cluster = new TestCluster(directory).withLevel("rm3", 1).start(NAMES);
        Scheduler scheduler = TestClock.scheduler("test")) {
      TestFrontEnd watcher = cluster.link("rm1");
      TestFrontEnd older = new TestFrontEnd(cluster.address("rm2"), TestCluster.KEY, 1);
      TestFrontEnd newer = cluster.link("rm2");
      AtomicReference<TestFrontEnd> running = new AtomicReference<>(older);
      // Like a real front end it reports again and again, because a silent one is forgotten.
      var report = new LinkMessage.FrontEndReport("test", "http://test", VectorTimestamp.ZERO);
      scheduler.repeat(
          "report", Duration.ZERO, Duration.ofMillis(200), () -> running.get().report(report));
      newer.await(() -> !newer.releases().frontEnds().isEmpty());

      cluster.replace("rm3", FeatureLevel.KNOWN);
      assertThat(newer.releases().frontEnds()).containsExactly(ProcessRelease.first("test"));
      assertThat(watcher.releases().agreed()).isEqualTo(FeatureLevel.FIRST);

      running.set(newer);
      older.close();
      awaitLevel(watcher, FeatureLevel.KNOWN);
      awaitLevel(cluster.link("rm3"), FeatureLevel.KNOWN);
    }
  }

  @Test
  void r26_one_with_data_takes_calls_at_its_old_level_before_it_rises() {
    try (TestCluster cluster = new TestCluster(directory).withLevel("rm1", 5).start("rm1")) {
      cluster.stepping("releases", time).replace("rm1", FeatureLevel.KNOWN);

      TestFrontEnd link = cluster.link("rm1");

      assertThat(link.place(ORDER, Token.EMPTY).outcome()).isEqualTo(CallOutcome.DONE);
      assertThat(link.awaitFirstLevel()).isEqualTo(5);
    }
  }

  @Test
  void r26_after_the_rise_an_older_process_is_refused_by_all_and_a_newer_one_comes_back() {
    try (TestCluster cluster = new TestCluster(directory, "rm1", "rm2", "rm3")) {
      awaitLevel(cluster.link("rm1"), FeatureLevel.KNOWN);
      assertThat(cluster.get("rm1", "/internal/link").body())
          .contains("RELEASE_TOO_OLD")
          .contains("start a newer release");

      cluster.replace("rm3", 1);
      await().until(() -> heardMillis(cluster, "rm3").filter(millis -> millis < 2_000).isEmpty());

      cluster.replace("rm3", FeatureLevel.KNOWN);
      await().until(() -> heardMillis(cluster, "rm3").filter(millis -> millis < 2_000).isPresent());
    }
  }

  private static Optional<Long> heardMillis(TestCluster cluster, String name) {
    return cluster.members("rm1").live(name).map(MemberListResponse.Entry::lastHeardMillis);
  }

  private static void awaitLevel(TestFrontEnd link, int level) {
    link.await(() -> link.releases().agreed() == level);
  }

  /** The messages between the steps take real time. */
  private void stepUntil(BooleanSupplier condition) {
    await()
        .until(
            () -> {
              time.jump(Duration.ofSeconds(1));
              return condition.getAsBoolean();
            });
  }
}

package grapevine.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import grapevine.common.link.LinkMessage;
import grapevine.common.region.Region;
import grapevine.common.release.FeatureLevel;
import grapevine.common.release.ProcessRelease;
import grapevine.common.time.Scheduler;
import grapevine.common.time.TestClock;
import grapevine.common.time.VirtualTime;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.ordering.cluster.Settings;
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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** R26 with real replica managers: releases side by side, and the step to the next level. */
@Timeout(120)
class ReleasesTest {
  private static final String[] NAMES = {"rm1", "rm2", "rm3"};
  private static final RaiseFeatureLevel OLD = new RaiseFeatureLevel(FeatureLevel.FLOOR - 1);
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

  @Test
  void r26_a_founder_that_knows_less_holds_a_new_cluster_at_its_level() {
    int level = FeatureLevel.FLOOR;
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
    try (TestCluster cluster =
            new TestCluster(directory).withLevel("rm3", FeatureLevel.FLOOR).start(NAMES);
        Scheduler scheduler = TestClock.scheduler("test")) {
      TestFrontEnd watcher = cluster.link("rm1");
      TestFrontEnd older =
          new TestFrontEnd(cluster.address("rm2"), TestCluster.KEY, FeatureLevel.FLOOR);
      TestFrontEnd newer = cluster.link("rm2");
      AtomicReference<TestFrontEnd> running = new AtomicReference<>(older);
      // Like a real front end it reports again and again, because a silent one is forgotten.
      var report = new LinkMessage.FrontEndReport("test", "http://test", VectorTimestamp.ZERO);
      scheduler.repeat(
          "report", Duration.ZERO, Duration.ofMillis(200), () -> running.get().report(report));
      newer.await(() -> !newer.releases().frontEnds().isEmpty());

      cluster.replace("rm3", FeatureLevel.KNOWN);
      assertThat(newer.releases().frontEnds())
          .containsExactly(new ProcessRelease("test", "", FeatureLevel.FLOOR));
      assertThat(watcher.releases().agreed()).isEqualTo(FeatureLevel.FLOOR);

      running.set(newer);
      older.close();
      awaitLevel(watcher, FeatureLevel.KNOWN);
      awaitLevel(cluster.link("rm3"), FeatureLevel.KNOWN);
    }
  }

  @Test
  void r26_one_with_data_takes_calls_at_the_floor_before_it_rises() {
    try (TestCluster cluster =
        new TestCluster(directory).withLevel("rm1", FeatureLevel.FLOOR).start("rm1")) {
      cluster.stepping("releases", time).replace("rm1", FeatureLevel.KNOWN);
      cluster.awaitReady();

      TestFrontEnd link = cluster.link("rm1");

      assertThat(link.place(ORDER, Token.EMPTY).outcome()).isEqualTo(CallOutcome.DONE);
      assertThat(link.awaitFirstLevel()).isEqualTo(FeatureLevel.FLOOR);
    }
  }

  @Test
  void r26_after_the_rise_an_older_process_is_refused_by_all_and_a_newer_one_comes_back() {
    try (TestCluster cluster = new TestCluster(directory, "rm1", "rm2", "rm3")) {
      awaitLevel(cluster.link("rm1"), FeatureLevel.KNOWN);
      assertThat(cluster.get("rm1", "/internal/link").body())
          .contains("RELEASE_TOO_OLD")
          .contains("start a newer release");

      cluster.replace("rm3", FeatureLevel.FLOOR);
      await().until(() -> heardMillis(cluster, "rm3").filter(millis -> millis < 2_000).isEmpty());

      cluster.replace("rm3", FeatureLevel.KNOWN);
      await().until(() -> heardMillis(cluster, "rm3").filter(millis -> millis < 2_000).isPresent());
    }
  }

  @Test
  void r26_older_data_serves_nothing_until_a_majority_has_raised_it_to_the_floor() {
    try (TestCluster cluster = new TestCluster(directory).startBelowFloor(OLD, NAMES)) {
      cluster.stop("rm1");
      cluster.stop("rm2");
      cluster.logBelowFloor("rm3", TestFrontEnd.placing(1, ORDER, Token.EMPTY));
      cluster.stop("rm3");

      cluster.restart("rm2");
      cluster.put("rm2", "/admin/status", "{\"status\": \"ACTIVE\"}");
      TestFrontEnd link = cluster.link("rm2");
      CallId next = new CallId(2, 2);
      assertThat(link.place(next, Token.EMPTY).outcome()).isEqualTo(CallOutcome.OFFLINE);
      assertThat(link.read(next, Token.EMPTY).outcome()).isEqualTo(CallOutcome.OFFLINE);
      assertThat(cluster.level("rm2")).isEqualTo(OLD.to());

      cluster.restart("rm1");
      cluster.awaitReady();
      await().until(() -> link.place(next, Token.EMPTY).outcome() == CallOutcome.DONE);
      assertThat(cluster.level("rm2")).as("rm3 is silent").isEqualTo(FeatureLevel.FLOOR);

      cluster.restart("rm3");
      await().until(() -> TestFrontEnd.isFound(link.read(ORDER, Token.EMPTY)));
      cluster.awaitEqual(2);
      awaitLevel(link, FeatureLevel.KNOWN);
    }
  }

  @Test
  @Tag("slow")
  void r26_a_founder_that_returns_late_leaves_the_settings_alone() {
    Region dutch = Region.of("NL", null);
    try (TestCluster cluster = new TestCluster(directory).withOptions(false, Optional.of(dutch))) {
      AtomicBoolean isRaftCut = new AtomicBoolean(true);
      cluster.dropRaftMessagesWhile(isRaftCut::get);
      cluster.listen(NAMES);
      List.of(NAMES).forEach(cluster::run);
      for (String name : NAMES) {
        await().until(() -> cluster.members(name).members().size() == NAMES.length);
      }
      cluster.stop("rm3");
      isRaftCut.set(false);
      cluster.awaitReady();
      assertThat(cluster.level("rm1")).isEqualTo(FeatureLevel.FLOOR);

      cluster.withOptions(false, Optional.empty()).restart("rm3");

      TestFrontEnd link = cluster.link("rm1");
      awaitLevel(link, FeatureLevel.KNOWN);
      var found = (Settings.FoundSettings) link.ask(new Settings.GetSettings());
      assertThat(found.settings().region()).isEqualTo(dutch);
    }
  }

  @Test
  void r26_a_release_below_the_floor_gets_no_link_although_the_data_suits_it() {
    try (TestCluster cluster = new TestCluster(directory).startBelowFloor(OLD, "rm1")) {
      var request =
          cluster
              .request("rm1", "/internal/link")
              .header("Authorization", TestCluster.KEY.linkAuthorization())
              .header(FeatureLevel.HEADER, Integer.toString(OLD.to()));
      assertThat(cluster.send(request.GET()).body()).contains("RELEASE_TOO_OLD");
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

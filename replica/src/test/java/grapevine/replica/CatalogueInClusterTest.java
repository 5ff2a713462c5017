package grapevine.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import grapevine.common.migration.ReleasedLevel;
import grapevine.common.region.Region;
import grapevine.common.release.FeatureLevel;
import grapevine.common.snapshot.SnapshotDownload;
import grapevine.common.tls.ClusterTls;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.ordering.cluster.ServiceFee;
import grapevine.ordering.cluster.Settings;
import grapevine.ordering.erasure.ErasureQuery;
import grapevine.ordering.places.OpenDataMode;
import grapevine.ordering.restaurants.BuiltInCatalogueSearch;
import grapevine.ordering.restaurants.CatalogueFact;
import grapevine.ordering.restaurants.RestaurantQuery;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.replica.process.CatalogueFlags;
import grapevine.replica.start.StoppedCatalogue;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whether a cluster is the demo is in its data, and no start has to repeat it. */
@NullMarked
class CatalogueInClusterTest {
  private static final CatalogueFlags NONE = flags(false);
  private static final CatalogueFlags DEMO = flags(true);
  private static final String INVENTED =
      BuiltInCatalogueSearch.builtIn().catalogue().restaurantIds().get(0);

  /** How a release that stored no catalogue began a cluster. */
  private static final RaiseFeatureLevel OLD_DEMO =
      RaiseFeatureLevel.ofNewCluster(ReleasedLevel.LEVEL_7.number(), true);

  private static final RaiseFeatureLevel OLD_SHOP =
      RaiseFeatureLevel.ofNewCluster(ReleasedLevel.LEVEL_7.number(), false);

  private final Path directory;
  private final StringWriter said = new StringWriter();

  CatalogueInClusterTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("slow")
  void a_restored_shop_does_not_become_the_demo(boolean isOld) throws Exception {
    TestCluster shop = cluster("old").withCatalogue(NONE);
    backUp(isOld ? shop.startBelowFloor(OLD_SHOP, "rm1") : shop.start("rm1"));
    assertThat(restore("new")).isZero();
    assertThat(said.toString())
        .contains(
            isOld
                ? "Inferred: This is a real shop, because it was created without the demo."
                : "This is a real shop, because its data says so.",
            isOld ? "after this backup is back" : "after the newest backup is back",
            "--tls-certificate");
    try (TestCluster restored = cluster("new").start("rm1")) {
      assertShows(restored, "rm1", false);
    }
  }

  @Test
  void the_operator_can_overrule_a_restore_and_machines_agree_only_with_the_same_options()
      throws Exception {
    backUp(cluster("old").startBelowFloor(OLD_DEMO, "rm1"));
    String demo = stateOf("a", "--name", "rm1");
    assertThat(said.toString()).contains("Inferred: This is the demo", "--catalogue none");

    // Only one machine has the old settings, so they must not decide.
    Path key = keyWithSettings("demo=0\nlive=1\n");
    assertThat(stateOf("b", "--name", "rm2", "--cluster-key", key.toString())).isEqualTo(demo);
    assertThat(said.toString()).contains("cluster.conf says that this is a real shop");

    assertThat(stateOf("c", "--name", "rm1", "--catalogue", "none")).isNotEqualTo(demo);
    try (TestCluster restored = cluster("c").start("rm1")) {
      assertShows(restored, "rm1", false);
    }
  }

  @Test
  void on_one_machine_the_settings_of_the_launcher_tell_what_the_data_does_not() throws Exception {
    backUp(cluster("old").startBelowFloor(OLD_DEMO, "rm1"));
    Path key = keyWithSettings("demo=0\nlive=1\n");
    assertThat(restore("new", "--cluster-key", key.toString())).isZero();
    assertThat(said.toString())
        .contains("real shop, because " + key.resolveSibling("cluster.conf"));
    assertThat(StoppedCatalogue.ofDirectory(directory.resolve("new/rm1"), "rm1").orElseThrow())
        .extracting(
            StoppedCatalogue::isStored, StoppedCatalogue::isDemo, StoppedCatalogue::providers)
        .containsExactly(true, false, OpenDataMode.AUTO);
  }

  @Test
  void a_shop_of_another_country_cannot_be_restored_as_the_demo() throws Exception {
    backUp(cluster("old").withOptions(false, Optional.of(Region.of("NL", null))).start("rm1"));
    assertThat(restore("new", "--catalogue", "demo")).isEqualTo(2);
    assertThat(said.toString()).contains("country is NL");
    assertThat(directory.resolve("new")).isEmptyDirectory();
  }

  @Test
  @Tag("slow")
  void a_member_that_joins_without_the_option_prices_like_the_others() {
    try (TestCluster cluster = cluster("all").withCatalogue(NONE).start("rm1")) {
      cluster.withCatalogue(CatalogueFlags.ABSENT).join("rm2", "rm1");
      cluster.awaitReady();
      assertShows(cluster, "rm2", false);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("slow")
  void an_upgraded_cluster_stays_as_it_was_and_stores_that(boolean isDemo) {
    try (TestCluster cluster = cluster("all").startBelowFloor(OLD_DEMO, "rm1")) {
      cluster.withCatalogue(isDemo ? CatalogueFlags.ABSENT : NONE);
      cluster.replace("rm1", FeatureLevel.KNOWN);
      await().until(() -> stored(cluster, "rm1").isPresent());
      assertThat(stored(cluster, "rm1"))
          .contains(new CatalogueFact(1, isDemo, OpenDataMode.OFFLINE));
      restart(cluster, "rm1", CatalogueFlags.ABSENT);
      assertThat(settings(cluster, "rm1").demo()).isEqualTo(isDemo);
    }
  }

  @Test
  @Tag("slow")
  void an_option_that_is_given_changes_all_members_and_what_they_have_cached() {
    try (TestCluster cluster = cluster("all").start("rm1", "rm2", "rm3")) {
      for (CatalogueFlags flags : List.of(NONE, DEMO, NONE)) {
        boolean isDemo = flags.demo().orElseThrow();
        assertShows(cluster, "rm1", !isDemo);
        restart(cluster, "rm3", flags);
        assertShows(cluster, "rm3", isDemo);
        await().until(() -> stored(cluster, "rm1").equals(stored(cluster, "rm3")));
        assertShows(cluster, "rm1", isDemo);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_new_cluster_is_a_real_shop_unless_the_launcher_asks_for_the_demo(boolean isLaunched)
      throws Exception {
    if (isLaunched) {
      Files.writeString(
          Files.createDirectories(directory.resolve("all")).resolve("cluster.conf"), "demo=1\n");
    }
    try (TestCluster cluster = cluster("all").withCatalogue(CatalogueFlags.ABSENT).start("rm1")) {
      assertShows(cluster, "rm1", isLaunched);
      assertThat(settings(cluster, "rm1").retentionMonths() != null).isEqualTo(!isLaunched);
      Files.deleteIfExists(directory.resolve("all/cluster.conf"));
      restart(cluster, "rm1", CatalogueFlags.ABSENT);
      assertShows(cluster, "rm1", isLaunched);
    }
  }

  @Test
  void the_stored_providers_apply_without_the_option() {
    CatalogueFlags live = new CatalogueFlags(Optional.empty(), Optional.of(OpenDataMode.LIVE));
    try (TestCluster cluster = cluster("all").withCatalogue(live).start("rm1")) {
      restart(cluster, "rm1", CatalogueFlags.ABSENT);
      var privacy =
          (ErasureQuery.FoundPrivacy) cluster.link("rm1").ask(new ErasureQuery.GetPrivacy());
      assertThat(privacy.providers()).isEqualTo(OpenDataMode.LIVE);
    }
  }

  @Test
  void a_stopped_directory_tells_whether_it_is_the_demo() {
    Path data = directory.resolve("all/rm1");
    assertThat(StoppedCatalogue.ofDirectory(data, "rm1")).isEmpty();
    assertThat(data).doesNotExist();
    cluster("all").start("rm1").close();
    assertThat(StoppedCatalogue.ofDirectory(data, "rm1").map(StoppedCatalogue::sentence))
        .contains("This is the demo, because its data says so.");
  }

  private static void assertShows(TestCluster cluster, String name, boolean isDemo) {
    Settings settings = settings(cluster, name);
    assertThat(settings.serviceFee()).isEqualTo(isDemo ? ServiceFee.FIRST : ServiceFee.NONE);
    assertThat(settings.openToCouriers()).isEqualTo(isDemo);
    var menu = cluster.link(name).ask(new RestaurantQuery.GetMenu(INVENTED, 0));
    assertThat(menu instanceof RestaurantQuery.FoundMenu).isEqualTo(isDemo);
  }

  private static Settings settings(TestCluster cluster, String name) {
    return ((Settings.FoundSettings) cluster.link(name).ask(new Settings.GetSettings())).settings();
  }

  private static Optional<CatalogueFact> stored(TestCluster cluster, String name) {
    try (CommittedStateSource states = cluster.replica(name).newReader()) {
      return states.newest(CatalogueFact::in);
    }
  }

  private static void restart(TestCluster cluster, String name, CatalogueFlags flags) {
    cluster.stop(name);
    cluster.withCatalogue(flags).restart(name);
    cluster.awaitReady();
  }

  private static CatalogueFlags flags(boolean isDemo) {
    return new CatalogueFlags(Optional.of(isDemo), Optional.empty());
  }

  private TestCluster cluster(String folder) {
    return new TestCluster(directory.resolve(folder));
  }

  private Path keyWithSettings(String settings) throws IOException {
    Files.writeString(directory.resolve("old/cluster.conf"), settings);
    return Files.writeString(
        directory.resolve("old/cluster.key"), "00112233445566778899aabbccddeeff");
  }

  private void backUp(TestCluster started) throws Exception {
    try (TestCluster cluster = started) {
      SnapshotDownload.fetch(
          URI.create("http://" + cluster.address("rm1")),
          ClusterTls.ofOperator(TestCluster.KEY),
          directory.resolve("backup.db"),
          SnapshotDownload.Progress.NONE);
    }
  }

  private String stateOf(String folder, String... options) {
    assertThat(restore(folder, options)).isZero();
    return said.toString()
        .lines()
        .filter(line -> line.startsWith("State "))
        .findAny()
        .orElseThrow();
  }

  private int restore(String folder, String... options) {
    List<String> arguments = new ArrayList<>(List.of(options));
    arguments.add(directory.resolve("backup.db").toString());
    arguments.add("--data=" + directory.resolve(folder));
    arguments.addAll(List.of("--no-erasure-list", "--restore-id=monday"));
    said.getBuffer().setLength(0);
    PrintWriter out = new PrintWriter(said, true);
    return ReplicaMain.commandLine(new RestoreMain())
        .setOut(out)
        .setErr(out)
        .execute(arguments.toArray(String[]::new));
  }
}

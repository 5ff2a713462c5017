package grapevine.client.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.common.security.ClusterKey;
import grapevine.common.time.TestClock;
import grapevine.common.tls.ProcessIdentity;
import grapevine.database.ReplicaDatabase;
import grapevine.ordering.cluster.RetiredProcesses;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.http.HttpRequest;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * This program must read all the data that earlier releases stored: each user gets the same answers
 * as then. {@code scripts/keep-released-data.sh} makes the folders in {@code released}.
 */
@Tag("slow")
class ReleasedDataTest {
  @TempDir private Path folder;

  static List<String> archives() throws Exception {
    try (Stream<Path> files = Files.walk(released())) {
      return files
          .filter(file -> file.toString().endsWith(".zip"))
          .map(file -> released().relativize(file).toString())
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("archives")
  void all_users_find_the_data_that_a_release_has_stored(String archive) throws Exception {
    Path data = folder.resolve("data");
    unzip(released().resolve(archive), data);
    JsonNode people =
        Json.mapper().readTree(released().resolve(archive).resolveSibling("people.json").toFile());
    assertThat(losses(data, people, noonAfter(archive))).isEmpty();
    Path retired = released().resolve(archive).resolveSibling("retired.txt");
    if (Files.exists(retired)) {
      assertThat(retiredIn(data.resolve("rm1")))
          .containsKey(ProcessIdentity.frontEnd(Files.readString(retired).strip()));
    }
  }

  @Test
  void an_operator_from_before_grants_were_recorded_is_listed_after_the_upgrade() throws Exception {
    String archive = "5558f39/stopped.zip";
    Path data = folder.resolve("data");
    unzip(released().resolve(archive), data);
    try (RunningCluster cluster = RunningCluster.ofData(data, 3, 1, noonAfter(archive))) {
      cluster.atLevel(FeatureLevel.KNOWN).started();
      HttpRequest.Builder list =
          PlainHttp.request(cluster.frontEnd(1) + "/v1/access")
              .header(
                  "Grapevine-Credential",
                  ClusterKey.read(data.resolve("cluster.key")).linkCredential());

      await()
          .untilAsserted(
              () -> assertThat(PlainHttp.send(list).body()).contains("OPERATOR", "boss"));
    }
  }

  /** Otherwise nobody would notice before the next release that the town has stopped working. */
  @Test
  void this_program_fills_the_town_and_finds_it_again() throws Exception {
    Path data = folder.resolve("data");
    JsonNode people;
    try (RunningCluster cluster = new RunningCluster(data, 3, 1)) {
      SampleData town =
          new SampleData(
              cluster.frontEnd(1), folder, RunningCluster.KEY.linkCredential(), cluster.clock());
      town.live();
      people = Json.mapper().readTree(town.kept().toString());
    }
    Files.writeString(data.resolve("cluster.key"), RunningCluster.KEY_TEXT);

    assertThat(photosIn(people)).hasSize(2);
    assertThat(losses(data, people, TestClock.now())).isEmpty();
  }

  private List<String> losses(Path data, JsonNode people, Instant now) throws Exception {
    List<String> losses = new ArrayList<>();
    try (RunningCluster cluster = RunningCluster.ofData(data, 3, 1, now)) {
      if (people.toString().contains("\"ONLINE\"")) {
        // That shop was a playground, which offers online payments. Without Stripe, none moves on.
        cluster.asPlayground();
      }
      cluster.started();
      String frontEnd = cluster.frontEnd(1);
      // The feature level has to rise, and some replica managers may have been behind.
      cluster.awaitConvergence();
      for (Map.Entry<String, JsonNode> person : people.properties()) {
        OldReleaseUser resident =
            OldReleaseUser.of(person.getKey(), person.getValue(), frontEnd, folder);
        assertThat(resident.saw()).isNotEmpty();
        resident
            .saw()
            .forEach(
                (path, seen) ->
                    losses.addAll(
                        DataLossFinder.between(
                            seen, resident.get(path), now, person.getKey() + ": " + path)));
      }
      for (String photo : photosIn(people)) {
        if (PlainHttp.get(frontEnd + photo + "/small").statusCode() != 200) {
          losses.add(photo + " is gone");
        }
      }
    }
    return losses;
  }

  private static List<String> photosIn(JsonNode people) {
    return Pattern.compile("/photos/[0-9a-f]{64}")
        .matcher(people.toString())
        .results()
        .map(MatchResult::group)
        .distinct()
        .toList();
  }

  private static Map<ProcessIdentity, Long> retiredIn(Path replica) {
    try (ReplicaDatabase database =
            ReplicaDatabase.open(replica, replica.getFileName().toString(), () -> 1);
        RetiredProcesses retired = new RetiredProcesses(database.newReader())) {
      return retired.now();
    }
  }

  /**
   * Noon on the day after the archive was made. Later, its sessions and pauses would have ended.
   */
  static Instant noonAfter(String archive) throws IOException {
    try (ZipFile zip = new ZipFile(released().resolve(archive).toFile())) {
      LocalDate made = zip.entries().nextElement().getTimeLocal().toLocalDate();
      return made.plusDays(1).atTime(LocalTime.NOON).toInstant(ZoneOffset.UTC);
    }
  }

  static Path released() {
    try {
      return Path.of(ReleasedDataTest.class.getResource("/released").toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  static void unzip(Path archive, Path target) throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(archive);
        Stream<Path> files = Files.walk(zip.getPath("/"))) {
      for (Path file : (Iterable<Path>) files::iterator) {
        Files.copy(file, target.resolve(zip.getPath("/").relativize(file).toString()));
      }
    }
  }
}

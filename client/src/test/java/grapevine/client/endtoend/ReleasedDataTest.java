package grapevine.client.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.common.tls.ProcessIdentity;
import grapevine.database.ReplicaDatabase;
import grapevine.ordering.cluster.RetiredProcesses;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * This program must read all the data that earlier releases stored: each user gets the same answers
 * as then. {@code scripts/keep-released-data.sh} makes the folders in {@code released}.
 */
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
    List<String> losses = new ArrayList<>();
    try (RunningCluster cluster = RunningCluster.reopened(data, 3, 1)) {
      String frontEnd = cluster.frontEnd(1);
      // Some replica managers may have been behind when the cluster was stopped.
      new Customer(folder.resolve("operator.json")).awaitConvergence(frontEnd);
      for (Map.Entry<String, JsonNode> person : people.properties()) {
        Resident resident = Resident.of(person.getKey(), person.getValue(), frontEnd, folder);
        assertThat(resident.saw()).isNotEmpty();
        resident
            .saw()
            .forEach(
                (path, seen) ->
                    losses.addAll(
                        Losses.between(seen, resident.get(path), person.getKey() + ": " + path)));
      }
    }
    assertThat(losses).isEmpty();
    Path retired = released().resolve(archive).resolveSibling("retired.txt");
    if (Files.exists(retired)) {
      assertThat(retiredIn(data.resolve("rm1")))
          .containsKey(ProcessIdentity.frontEnd(Files.readString(retired).strip()));
    }
  }

  private static Map<ProcessIdentity, Long> retiredIn(Path replica) {
    try (ReplicaDatabase database =
            ReplicaDatabase.open(replica, replica.getFileName().toString(), () -> 1);
        RetiredProcesses retired = new RetiredProcesses(database.newReader())) {
      return retired.now();
    }
  }

  private static Path released() {
    try {
      return Path.of(ReleasedDataTest.class.getResource("/released").toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void unzip(Path archive, Path target) throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(archive);
        Stream<Path> files = Files.walk(zip.getPath("/"))) {
      for (Path file : (Iterable<Path>) files::iterator) {
        Files.copy(file, target.resolve(zip.getPath("/").relativize(file).toString()));
      }
    }
  }
}

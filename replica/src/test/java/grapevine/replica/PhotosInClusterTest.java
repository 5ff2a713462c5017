package grapevine.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import grapevine.common.Json;
import grapevine.common.photo.BackupPhotos;
import grapevine.common.photo.PhotoBlob;
import grapevine.common.photo.PhotoClient;
import grapevine.common.release.ClusterFeatureLevel;
import grapevine.common.release.FeatureLevel;
import grapevine.common.snapshot.SnapshotDownload;
import grapevine.common.time.VirtualTime;
import grapevine.common.tls.ClusterTls;
import grapevine.common.tls.ProcessIdentity;
import grapevine.database.DatabaseCopy;
import grapevine.ordering.Operation;
import grapevine.ordering.shops.SetShopBranding;
import grapevine.protocol.CallId;
import grapevine.protocol.CallOutcome;
import grapevine.protocol.Member;
import grapevine.protocol.Payload;
import grapevine.protocol.ReplicaCall;
import grapevine.protocol.Token;
import grapevine.protocol.Update;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Photos at real replica managers: who may store them, how they spread, and when they go. */
@Timeout(120)
class PhotosInClusterTest {
  private static final String[] ALL = {"rm1", "rm2", "rm3"};
  private static final byte[] PIZZA = "a pizza".getBytes(StandardCharsets.UTF_8);
  private static final byte[] SOUP = "a soup".getBytes(StandardCharsets.UTF_8);
  private static final PhotoClient FRONT_END =
      new PhotoClient(
          new ClusterTls(
              TestCluster.KEY,
              ProcessIdentity.frontEnd("fe1"),
              new ClusterFeatureLevel(FeatureLevel.KNOWN)));

  @TempDir private Path directory;
  private TestCluster cluster;
  private int updates;

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void a_used_photo_spreads_at_once_and_a_damaged_one_is_replaced() throws Exception {
    VirtualTime time = new VirtualTime();
    start(new TestCluster(directory).stepping("photos", time), ALL);
    time.runDue();
    FRONT_END.put(url("rm1"), PIZZA);
    FRONT_END.put(url("rm1"), SOUP);

    use(PIZZA);
    time.runDue();
    assertThat(file("rm2", PIZZA)).hasBinaryContent(PIZZA);
    assertThat(file("rm3", PIZZA)).hasBinaryContent(PIZZA);
    assertThat(file("rm3", SOUP)).doesNotExist();

    Files.write(file("rm3", PIZZA), SOUP);
    assertThat(cluster.get("rm3", path(PIZZA)).statusCode()).isEqualTo(404);
    assertThat(metrics("rm3"))
        .contains("grapevine_photos_missing 1.0", "grapevine_photos_stored 0.0");
    time.runDue();
    assertThat(file("rm3", PIZZA)).hasBinaryContent(PIZZA);
    assertThat(metrics("rm3"))
        .contains("grapevine_photos_missing 0.0", "grapevine_photos_stored 1.0");

    // Nobody has it at first, so a later round must ask again.
    byte[] cake = "a cake".getBytes(StandardCharsets.UTF_8);
    use(cake);
    time.advance(Duration.ofSeconds(1));
    FRONT_END.put(url("rm2"), cake);
    time.advance(Duration.ofSeconds(15));
    assertThat(file("rm3", cake)).hasBinaryContent(cake);
  }

  @Test
  @Tag("slow")
  void unused_photos_go_after_a_week_but_not_while_a_member_is_away() throws Exception {
    // The sweep compares its clock with the times of files.
    VirtualTime time = new VirtualTime(Files.getLastModifiedTime(directory).toInstant());
    start(new TestCluster(directory).stepping("photo-sweep", time), "rm1", "rm2");
    FRONT_END.put(url("rm1"), SOUP);
    FRONT_END.put(url("rm1"), PIZZA);
    use(SOUP);
    use(PIZZA);

    time.advance(Duration.ofDays(7).minusHours(1));
    cluster.stop("rm2");
    await().until(() -> metrics("rm1").contains("grapevine_peer_link_up{peer=\"rm2\"} 0.0"));
    time.advance(Duration.ofDays(1));
    assertThat(file("rm1", SOUP)).exists();

    cluster.restart("rm2");
    await()
        .until(
            () -> {
              time.advance(Duration.ofHours(1));
              return Files.notExists(file("rm1", SOUP));
            });
    assertThat(file("rm1", PIZZA)).exists();
  }

  @Test
  @Tag("slow")
  void a_member_leaves_only_when_the_others_have_its_photos() throws Exception {
    start(new TestCluster(directory), ALL);
    FRONT_END.put(url("rm3"), PIZZA);
    Path obstacle = Files.createFile(cluster.directory("rm2").resolve("photos"));

    HttpResponse<String> refused = cluster.postWithMajority("rm3", "/admin/leave", "{}");
    assertThat(refused.body()).contains("NOT_DRAINED", "photos");
    FRONT_END.put(url("rm3"), SOUP);

    Files.delete(obstacle);
    assertThat(cluster.postWithMajority("rm3", "/admin/leave", "{}").statusCode()).isEqualTo(200);
    for (String name : List.of("rm1", "rm2")) {
      assertThat(file(name, PIZZA)).hasBinaryContent(PIZZA);
      assertThat(file(name, SOUP)).hasBinaryContent(SOUP);
    }
    cluster.awaitState("rm1", "rm3", Member.State.RETIRED);
    assertThat(cluster.put("rm1", path(SOUP), "a soup").body()).contains("\"members\":2");
  }

  @Test
  void only_whole_photos_of_the_cluster_s_processes_are_taken() throws Exception {
    start(new TestCluster(directory), "rm1");
    HttpRequest.Builder stranger =
        cluster.request("rm1", path(PIZZA)).PUT(HttpRequest.BodyPublishers.ofByteArray(PIZZA));

    assertThat(cluster.send(stranger).statusCode()).isEqualTo(401);
    assertThat(cluster.put("rm1", path(PIZZA), "a soup").statusCode()).isEqualTo(400);
    assertThat(cluster.put("rm1", PhotoBlob.PATH + "replica.db", "x").statusCode()).isEqualTo(404);
    assertThatThrownBy(() -> FRONT_END.put(url("rm1"), new byte[PhotoBlob.BYTES_MAX + 1]))
        .isInstanceOf(IOException.class);
    assertThatThrownBy(() -> FRONT_END.list(url("rm1"))).hasMessageContaining("403");
    assertThat(cluster.directory("rm1").resolve("photos")).doesNotExist();

    byte[] largest = new byte[PhotoBlob.BYTES_MAX];
    FRONT_END.put(url("rm1"), largest);
    assertThat(FRONT_END.get(url("rm1"), PhotoBlob.hash(largest))).contains(largest);
  }

  @Test
  void photos_are_refused_while_there_is_still_room_for_orders() throws Exception {
    long usable = Files.getFileStore(directory).getUsableSpace();
    start(new TestCluster(directory).withDiskReserve(usable / 3 * 2), "rm1");

    assertThat(cluster.put("rm1", path(PIZZA), "a pizza").statusCode()).isEqualTo(507);
    assertThat(cluster.link("rm1").place(new CallId(1, 1), Token.EMPTY).outcome())
        .isEqualTo(CallOutcome.DONE);
  }

  @Test
  void a_restore_says_when_the_backup_has_only_the_database() throws Exception {
    start(new TestCluster(directory), "rm1");
    FRONT_END.put(url("rm1"), PIZZA);
    use(PIZZA);
    Path backup = directory.resolve("backup.db");
    SnapshotDownload.fetch(
        url("rm1"), ClusterTls.ofOperator(TestCluster.KEY), backup, SnapshotDownload.Progress.NONE);
    long databaseBytes = Files.size(backup);

    assertThat(restore(backup, "without")).contains("Photos that the backup lacks: 1");

    try (BackupPhotos photos = new BackupPhotos(backup)) {
      photos.add(PhotoBlob.hash(PIZZA), PIZZA);
      photos.add(PhotoBlob.hash(SOUP), SOUP);
    }
    assertThat(DatabaseCopy.databaseBytes(backup)).isEqualTo(databaseBytes);
    assertThat(restore(backup, "with")).contains("Photos restored: 1").doesNotContain("lacks");
    assertThat(file("with/rm3", PIZZA)).hasBinaryContent(PIZZA);
  }

  private String restore(Path backup, String folder) {
    StringWriter said = new StringWriter();
    CommandLine command = ReplicaMain.commandLine(new RestoreMain());
    command.setOut(new PrintWriter(said, true));
    assertThat(
            command.execute(
                backup.toString(),
                "--no-erasure-list",
                "--data",
                directory.resolve(folder).toString()))
        .isZero();
    return said.toString();
  }

  private void start(TestCluster made, String... names) {
    cluster = made;
    cluster.start(names);
    for (String name : names) {
      TestFrontEnd link = cluster.link(name);
      link.await(() -> link.releases().agreed() == FeatureLevel.KNOWN);
    }
  }

  /** Makes it the logo of one shop, and waits until all members have executed that. */
  private void use(byte[] blob) {
    updates++;
    Operation look = new SetShopBranding("r1", null, PhotoBlob.hash(blob), null, updates);
    Update update =
        new Update(
            new CallId(updates, 1), Token.EMPTY, 1000L * updates, 7, Payload.of(Json.bytes(look)));
    ReplicaCall call = new ReplicaCall.UpdateCall(1, update, TestFrontEnd.DEADLINE_TICKS);
    assertThat(cluster.link("rm1").call(call).outcome()).isEqualTo(CallOutcome.DONE);
    cluster.awaitEqual(updates);
  }

  private String metrics(String name) {
    return cluster.get(name, "/metrics").body();
  }

  private URI url(String name) {
    return cluster.address(name).uri("http", "/");
  }

  private Path file(String name, byte[] blob) {
    String hash = PhotoBlob.hash(blob);
    return cluster.directory(name).resolve("photos").resolve(hash.substring(0, 2)).resolve(hash);
  }

  private static String path(byte[] blob) {
    return PhotoBlob.PATH + PhotoBlob.hash(blob);
  }
}

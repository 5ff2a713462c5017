package grapevine.launcher;

import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code launch.sh} with real processes. {@code LaunchTest} in the client runs the real parts. */
@Tag("slow")
class LauncherTest {
  @TempDir private Path folder;
  private Release release;
  private Path data;
  private Processes processes;
  private int port;

  @BeforeEach
  void unpack() throws IOException {
    release = Release.in(folder.resolve("a release"));
    data = release.root().resolve("data");
    processes = new Processes(data, Path.of("/proc"), System.err::println);
    // The system gives other tests higher ports, so none takes these before the cluster does.
    port =
        IntStream.generate(() -> ThreadLocalRandom.current().nextInt(10_000, 13_800))
            .filter(
                base ->
                    IntStream.of(0, 1, 99, 100, 101, 102)
                        .noneMatch(n -> LocalHttp.isListening(base + n)))
            .findFirst()
            .orElseThrow();
  }

  @AfterEach
  void stop() throws IOException {
    processes.stop(processes.known());
  }

  @Test
  void a_second_start_starts_only_what_is_missing() throws Exception {
    assertThat(start(1, 2)).contains("Starting rm1 rm2 fe1 ...", "  stop    ./launch.sh --stop\n");
    assertThat(data.resolve("cluster.key")).content().matches("encrypted-[0-9a-f]{64}\n");
    assertThat(
            PosixFilePermissions.toString(
                Files.getPosixFilePermissions(data.resolve("cluster.key"))))
        .isEqualTo("rw-------");
    assertThat(launch(1, "--detach")).contains("is already running at http://127.0.0.1:" + port);
    assertThat(launch(1, "--detach", 2)).contains("is running with different settings");
    assertThat(launch(1, "--fresh")).contains("is running; stop it first");
    for (String option :
        List.of("--mail-server=smtp://mail.example", "--trusted-proxy=127.0.0.1", "--no-demo")) {
      assertThat(launch(1, "--detach", option)).contains("nothing was changed; stop it first");
    }
    assertThat(data.resolve("cluster.conf")).content().doesNotContain("mail.example");

    processes.stop(List.of("rm2"));
    assertThat(launch(0, "--status", "--json"))
        .contains(
            "{\"name\":\"rm2\",\"kind\":\"replica\",\"pid\":null,\"url\":\"http://127.0.0.1:"
                + (port + 101)
                + "\",\"status\":\"OFFLINE\"}");
    assertThat(launch(0, "--status"))
        .contains("Not running: rm2")
        .containsPattern("rm1 +replica +\\d+ +ACTIVE");
    assertThat(launch(1, "--add-replica")).contains("rm2 is not running");
    assertThat(launch(0, "--detach", "--chaos"))
        .contains("keep their old options", "Starting rm2 ...");
    assertThat(data.resolve("logs/rm2.log.1")).exists();

    List<ProcessHandle> all =
        processes.known().stream().flatMap(name -> processes.find(name).stream()).toList();
    assertThat(all).hasSize(3);
    assertThat(launch(0, "--stop")).startsWith("Stopped fe1 rm1 rm2;");
    assertThat(all).allMatch(process -> process.info().commandLine().isEmpty());
  }

  @Test
  void a_playground_pays_through_a_stand_in_that_is_one_more_process() throws Exception {
    String url = "http://127.0.0.1:" + (port + 99);
    assertThat(launch(0, "--detach", "--playground", "--port", port, 1, 1))
        .contains(
            "Starting rm1 fe1 standin ...", "stand-in for Stripe at " + url + "; no money moves");
    String key = Files.readString(data.resolve("standin/key"));
    assertThat(key).startsWith("sk_live_standin_");
    assertThat(processes.log("rm1"))
        .content()
        .contains("--stripe-key-file " + data + "/standin/key --stripe-url " + url);
    assertThat(processes.log("fe1"))
        .content()
        .contains("--stripe-webhook-secret-file " + data + "/standin/webhook-secret");
    assertThat(launch(0, "--status")).containsPattern("standin +standin +\\d+ +ACTIVE +" + url);

    processes.stop(List.of("standin"));
    assertThat(launch(0, "--detach")).contains("Starting standin ...");
    assertThat(data.resolve("standin/key")).hasContent(key);

    processes.stop(List.of("standin"));
    Files.writeString(data.resolve("standin/key"), "sk_test_of_an_older_playground");
    launch(0, "--detach");
    // The replica manager still runs with this key.
    assertThat(data.resolve("standin/key")).hasContent("sk_test_of_an_older_playground");
    launch(0, "--stop");
    launch(0, "--detach");
    assertThat(data.resolve("standin/key")).content().startsWith("sk_live_standin_");

    long before = processes.find("standin").orElseThrow().pid();
    release.writeJar("frontend", StandIn.class.getName());
    launch(0, "--upgrade");
    assertThat(processes.find("standin").orElseThrow().pid()).isNotEqualTo(before);
    assertThat(launch(0, "--stop")).startsWith("Stopped fe1 rm1 standin;");

    assertThat(launch(2, "--detach", "--stripe-key-file", "real.key"))
        .contains("does not accept Stripe secrets");
    assertThat(launch(2, "--detach", "--no-chaos", "--stripe-key-file", "sk_live_hidden"))
        .contains("not the secret")
        .doesNotContain("hidden");
  }

  @Test
  void leaving_the_client_stops_the_cluster_with_the_clients_exit_code() throws Exception {
    assertThat(launch(StandIn.CLIENT_EXIT_CODE, "--port", port, 1, 1, 2))
        .containsSubsequence(
            "to open client 2 in another terminal",
            "started with order --front-end",
            "Stopping rm1 fe1 ...");
    assertThat(processes.known()).isEmpty();
  }

  @Test
  void every_client_gets_the_trace_option() throws Exception {
    assertThat(launch(StandIn.CLIENT_EXIT_CODE, "--trace", "--port", port, 1, 1, 2))
        .containsPattern("to open client 2 .* --trace")
        .containsPattern("started with order .* --trace");
  }

  @Test
  void a_cluster_without_clients_runs_until_a_signal() throws Exception {
    Process launcher = release.command("./launch.sh", "--port", port, 1, 1, 0).start();
    try {
      Iterator<String> lines = launcher.inputReader(StandardCharsets.UTF_8).lines().iterator();
      skipTo("Ctrl-C", lines);
      processes.stop(List.of("rm1"));
      skipTo("rm1 has stopped", lines);
      // The hint suggests this command.
      assertThat(launch(0, "--detach")).contains("Starting rm1 ...");
      launcher.toHandle().destroy();
      skipTo("Stopping rm1 fe1 ...", lines);
      assertThat(launcher.waitFor()).isZero();
      assertThat(processes.known()).isEmpty();
    } finally {
      launcher.destroyForcibly();
    }
  }

  @Test
  void the_launcher_also_stops_what_was_added_to_its_cluster() throws Exception {
    Process launcher = release.command("./launch.sh", "--port", port, 1, 1, 0).start();
    try {
      Iterator<String> lines = launcher.inputReader(StandardCharsets.UTF_8).lines().iterator();
      skipTo("Ctrl-C", lines);
      launch(0, "--add-frontend");
      assertThat(processes.isRunning("fe2")).isTrue();
      launcher.toHandle().destroy();
      assertThat(launcher.waitFor()).isZero();
      assertThat(processes.known()).isEmpty();
    } finally {
      launcher.destroyForcibly();
    }
  }

  @Test
  void the_launcher_does_not_stop_a_cluster_that_was_started_after_its_own() throws Exception {
    Process launcher = release.command("./launch.sh", "--port", port, 1, 1, 0).start();
    try {
      skipTo("Ctrl-C", launcher.inputReader(StandardCharsets.UTF_8).lines().iterator());
      launch(0, "--stop");
      launch(0, "--detach");
      launcher.toHandle().destroy();
      assertThat(launcher.waitFor()).isZero();
      assertThat(processes.running(processes.known())).containsExactly("fe1", "rm1");
    } finally {
      launcher.destroyForcibly();
    }
  }

  @Test
  void the_launcher_stops_nothing_while_another_command_changes_the_cluster() throws Exception {
    Process launcher = release.command("./launch.sh", "--port", port, 1, 1, 0).start();
    try {
      Iterator<String> lines = launcher.inputReader(StandardCharsets.UTF_8).lines().iterator();
      skipTo("Ctrl-C", lines);
      try (FileChannel lock = FileChannel.open(data.resolve("run/lock"), WRITE)) {
        lock.lock();
        launcher.toHandle().destroy();
        skipTo("Waiting for another", lines);
        assertThat(processes.running(processes.known())).containsExactly("fe1", "rm1");
      }
      assertThat(launcher.waitFor()).isZero();
      assertThat(processes.known()).isEmpty();
    } finally {
      launcher.destroyForcibly();
    }
  }

  @Test
  void leaving_a_client_leaves_the_processes_of_a_detached_cluster_alone() throws Exception {
    start(1, 2);
    processes.stop(List.of("rm2"));
    assertThat(launch(StandIn.CLIENT_EXIT_CODE)).contains("stops only rm2", "Stopping rm2 ...");
    assertThat(processes.running(processes.known())).containsExactly("fe1", "rm1");
  }

  @Test
  void a_process_that_ends_while_starting_shows_its_log() throws Exception {
    release.writeJar("replica", "Missing");
    assertThat(launch(1, "--port", port, 1, 1))
        .containsSubsequence(
            "launch.sh: rm1 exited while starting", "the last lines of", "Missing");
    assertThat(processes.known()).isEmpty();
  }

  @Test
  void a_busy_port_starts_nothing() throws Exception {
    try (ServerSocket other = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      assertThat(launch(1, "--port", other.getLocalPort()))
          .contains("port " + port + ", needed by fe1, is used");
    }
    assertThat(processes.known()).isEmpty();
  }

  @Test
  void fresh_deletes_only_what_belongs_to_a_cluster() throws Exception {
    Path notes = Files.writeString(Files.createDirectory(data).resolve("notes"), "mine");
    assertThat(launch(1, "--fresh")).contains("neither empty nor a Grapevine data directory");

    Files.writeString(data.resolve("cluster.conf"), "format=1\nreplicas=2\n");
    Path database =
        Files.createFile(Files.createDirectory(data.resolve("rm1")).resolve("replica.db"));
    assertThat(launch(1, "--detach", 1, 1)).contains("was created with 2 replica managers");
    launch(0, "--fresh", "--detach", "--port", port, 1, 1);
    assertThat(database).doesNotExist();
    assertThat(notes).hasContent("mine");
  }

  @Test
  void a_member_that_cannot_start_is_forgotten() throws Exception {
    start(1, 1);
    String before = Files.readString(data.resolve("cluster.conf"));
    release.writeJar("replica", "Missing");
    release.writeJar("frontend", "Missing");

    assertThat(launch(1, "--add-replica")).contains("rm2 exited while starting");
    assertThat(launch(1, "--add-frontend")).contains("fe2 was not added");
    assertThat(data.resolve("cluster.conf")).hasContent(before);
  }

  @Test
  void a_dead_replica_manager_is_retired_through_another() throws Exception {
    start(1, 2);
    processes.stop(List.of("rm1"));

    assertThat(launch(0, "--retire", "rm1"))
        .contains("cluster retire rm1 --url http://127.0.0.1:" + (port + 101));
    assertThat(data.resolve("cluster.conf")).content().contains("retired=1\n");
    assertThat(launch(1, "--retire", "rm2")).contains("no other replica manager");
  }

  @Test
  void an_upgrade_replaces_front_ends_first_and_the_leader_last_and_can_go_back() throws Exception {
    start(1, 2);
    Release old = release;
    release = Release.in(folder.resolve("newer"));

    assertThat(launch(0, "--upgrade", "--data", data))
        .containsSubsequence(
            "--release " + ExternalCommandRunner.quoted(old.root()),
            "Replacing fe1 ...",
            "Replacing rm2 ...",
            "Replacing rm1 ...");
    assertThat(launch(0, "--upgrade", "--data", data)).startsWith("Every process already runs");
    assertThat(launch(0, "--upgrade", "--release", old.root(), "--data", data))
        .contains("Replacing rm2 rm1 fe1, one at a time");
  }

  @Test
  void a_cluster_that_is_two_releases_old_is_backed_up_and_restarted() throws Exception {
    Release old = release;
    Files.createFile(old.root().resolve(StandIn.OLD));
    Path noBackup = Files.createFile(old.root().resolve(StandIn.NO_BACKUP));
    start(1, 2);
    release = Release.in(folder.resolve("newer"));

    assertThat(launch(1, "--upgrade", "--data", data))
        .contains("the backup has failed, so nothing was stopped", "--stop", "--detach");
    assertThat(processes.running(processes.known())).hasSize(3);

    Files.delete(noBackup);
    assertThat(launch(0, "--upgrade", "--data", data))
        .containsSubsequence("too old", "The only way back", "Restarting rm1 rm2 fe1 ...")
        .doesNotContain("Replacing", "roll back");
    assertThat(data.resolve("before-upgrade/backup.db")).hasContent(old.root().toString());
    assertThat(launch(0, "--upgrade", "--data", data)).startsWith("Every process already runs");
  }

  @Test
  void a_release_that_does_not_start_is_taken_back() throws Exception {
    start(1, 1);
    Release broken = Release.in(folder.resolve("broken"));
    broken.writeJar("replica", "Missing");

    assertThat(launch(1, "--upgrade", "--release", broken.root()))
        .contains("so it was rolled back")
        .doesNotContain("Replacing fe1 ...");
    assertThat(processes.isRunning("rm1")).isTrue();
  }

  @Test
  void an_upgrade_stops_nothing_while_a_process_is_missing_unless_it_stopped_that_one()
      throws Exception {
    start(1, 2);
    processes.stop(List.of("rm2"));
    assertThat(launch(1, "--upgrade")).contains("rm2 is not running").doesNotContain("rm2 ...");

    Files.writeString(data.resolve("run/replacing"), "rm2\n");
    release.writeJar("frontend", StandIn.class.getName());
    assertThat(launch(0, "--upgrade"))
        .containsSubsequence(
            "Starting rm2, which the last --upgrade had stopped", "Replacing fe1, one at a time");
  }

  @Test
  void a_new_cluster_shows_its_set_up_link_but_writes_it_into_no_file() throws Exception {
    Path isNew = Files.createFile(release.root().resolve(StandIn.NEW));
    String link = "http://127.0.0.1:" + port + "/join#" + StandIn.SECRET;
    assertThat(start(1, 1)).contains("  set up  " + link + " ");
    assertThat(launch(0, "--set-up")).isEqualTo(link + "\n");

    processes.stop(List.of("rm1"));
    Path log = data.resolve("start.log");
    Release.run(0, release.command("./launch.sh", "--detach").redirectOutput(log.toFile()));
    assertThat(log).content().contains("  set up  ./launch.sh --set-up prints the link");
    try (Stream<Path> files = Files.walk(data)) {
      assertThat(files.filter(Files::isRegularFile))
          .allSatisfy(file -> assertThat(file).content().doesNotContain(StandIn.SECRET));
    }

    Files.delete(isNew);
    assertThat(launch(1, "--set-up")).contains("is already set up");
  }

  private String start(int frontEnds, int replicas) throws Exception {
    return launch(0, "--detach", "--port", port, frontEnds, replicas);
  }

  private String launch(int exitCode, Object... arguments) throws Exception {
    return Release.run(exitCode, release.command("./launch.sh", List.of(arguments)));
  }

  /** Fails if the output ends first. */
  private static void skipTo(String text, Iterator<String> lines) {
    for (String line = lines.next(); !line.contains(text); line = lines.next()) {
      System.out.println(line);
    }
  }
}

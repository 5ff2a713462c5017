package grapevine.replica;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Hash128;
import grapevine.common.security.ClusterKey;
import grapevine.common.snapshot.SnapshotDownload;
import grapevine.common.tls.ClusterTls;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.erasure.ErasureList;
import grapevine.ordering.erasure.ErasureListFormat;
import grapevine.ordering.erasure.ErasureScope;
import grapevine.ordering.grants.Removal;
import grapevine.protocol.CallId;
import grapevine.protocol.CallOutcome;
import grapevine.protocol.ReplicaReply.QueryReply;
import grapevine.protocol.ReplicaReply.UpdateReply;
import grapevine.protocol.Token;
import grapevine.protocol.UnobservedWrite;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** From a backup of one cluster to another cluster that serves it. */
class RestoreMainTest {
  private static final int ORDERS = 30;
  private static final String NO_LIST = "--no-erasure-list";
  private static final String KEY = "00112233445566778899aabbccddeeff";
  private static final String CLUSTER = ClusterKey.of(KEY).clusterId();

  @TempDir private static Path before;
  private static byte[] backedUp;
  private static Token seen = Token.EMPTY;

  @TempDir private Path directory;
  private final StringWriter said = new StringWriter();
  private final StringWriter errors = new StringWriter();
  private Path backup;

  @BeforeAll
  static void backUp() throws Exception {
    Path target = before.resolve("backup.db");
    try (TestCluster cluster = new TestCluster(before.resolve("old"), "rm1", "rm2", "rm3")) {
      TestFrontEnd rm1 = cluster.link("rm1");
      for (int n = 1; n <= ORDERS; n++) {
        UpdateReply reply = rm1.place(new CallId(n, n), Token.EMPTY);
        UnobservedWrite write = new UnobservedWrite(new CallId(n, n), List.of(reply.dot()));
        seen = seen.afterUpdate(write, reply.lamport());
      }
      SnapshotDownload.fetch(
          URI.create("http://" + cluster.address("rm1")),
          ClusterTls.ofOperator(TestCluster.KEY),
          target,
          SnapshotDownload.Progress.NONE);
    }
    backedUp = Files.readAllBytes(target);
  }

  @BeforeEach
  void write() throws Exception {
    backup = Files.write(directory.resolve("backup.db"), backedUp);
  }

  @Test
  void a_restored_cluster_of_three_serves_all_orders_and_takes_new_ones() throws Exception {
    Path key = Files.writeString(directory.resolve("key"), KEY);
    assertThat(restore(NO_LIST, "--cluster-key", key.toString())).isZero();
    Path data = directory.resolve("new");
    assertThat(data.resolve("cluster.key")).hasSameBinaryContentAs(key);
    assertThat(data.resolve("cluster.conf")).content().contains("format=1", "replicas=3");
    try (TestCluster cluster = new TestCluster(data, "rm1", "rm2", "rm3")) {
      cluster.awaitEqual(ORDERS);
      for (String name : List.of("rm1", "rm2", "rm3")) {
        TestFrontEnd link = cluster.link(name);
        for (int n = 1; n <= ORDERS; n += 10) {
          QueryReply read = link.read(new CallId(n, n), seen);
          assertThat(read.outcome()).isEqualTo(CallOutcome.DONE);
          assertThat(TestFrontEnd.isFound(read)).isTrue();
        }
      }
      assertThat(cluster.link("rm2").place(new CallId(1, 1), seen).known()).isTrue();
      RecoveryTest.place(cluster, "rm1", 100);
      RecoveryTest.place(cluster, "rm3", 101);
      cluster.awaitEqual(ORDERS + 2);
    }
  }

  @Test
  void a_damaged_backup_is_refused_and_leaves_nothing_that_would_start() throws Exception {
    byte[] bytes = Files.readAllBytes(backup);
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    bytes[text.lastIndexOf(TestFrontEnd.CUSTOMER)] ^= 1;
    Files.write(backup, bytes);
    assertThat(restore(NO_LIST)).isEqualTo(5);
    assertThat(errors.toString()).contains("damaged");
    assertThat(directory.resolve("new").resolve("rm1")).doesNotExist();
  }

  @Test
  void a_list_beside_the_backup_removes_access_again() throws IOException {
    Removal stolen = new Removal(Removal.Kind.TABLET, "tablet-1", "vine", null, null, 1);
    Files.write(
        directory.resolve(ErasureListFormat.NAME),
        new ErasureListFormat("0123abcd", new ErasureList(List.of(), List.of(stolen))).bytes());

    assertThat(restore()).isZero();
    assertThat(said.toString()).contains("removed again:", "tablets: 1", "Settings > Access");
  }

  @Test
  void only_the_named_one_is_made_and_a_used_directory_is_refused() {
    assertThat(restore(NO_LIST, "--name", "rm7", "--restore-id", "monday")).isZero();
    assertThat(directory.resolve("new").resolve("rm7").resolve("replica.db")).exists();
    assertThat(directory.resolve("new").resolve("rm1")).doesNotExist();
    assertThat(said.toString())
        .contains("no cluster key", "./grapevine replica --name rm7 ")
        .doesNotContain("launch.sh");
    assertThat(restore("--name", "rm8")).isEqualTo(2);
    assertThat(errors.toString()).contains("is not empty");
  }

  @Test
  void the_next_command_has_the_old_port_and_the_new_directory() throws Exception {
    Path old = Files.createDirectory(directory.resolve("old"));
    Path key = Files.writeString(old.resolve("cluster.key"), KEY);
    Files.writeString(
        old.resolve("cluster.conf"),
        "# Written\nformat=1\nport=18080\ntrusted_proxy=10.0.0.1\nstripe_key_file=/a key\n");
    Path data = directory.resolve("it's new");
    assertThat(restore(NO_LIST, "--cluster-key", key.toString(), "--data", data.toString()))
        .isZero();
    String shown = "'" + data.toString().replace("'", "'\\''") + "'";
    assertThat(said.toString().lines())
        .last()
        .isEqualTo(
            "Start it: ./launch.sh --detach --data "
                + shown
                + " --port 18080 --trusted-proxy 10.0.0.1 --stripe-key-file '/a key'");
  }

  @Test
  void without_a_list_of_erasures_it_is_refused_unless_a_flag_says_that_there_is_none()
      throws IOException {
    Files.createFile(directory.resolve(ErasureListFormat.NAME));
    assertThat(restore()).isEqualTo(2);
    assertThat(said.toString()).contains("is empty");
    assertThat(errors.toString()).contains("--erasures FILE", NO_LIST);
    assertThat(directory.resolve("new")).doesNotExist();

    assertThat(restore(NO_LIST)).isZero();
    assertThat(said.toString()).contains("erased after the backup are back");
  }

  @Test
  void machines_that_restore_separately_need_an_id_and_each_id_gives_another_state()
      throws IOException {
    assertThat(restore(NO_LIST, "--name", "rm1")).isEqualTo(2);
    assertThat(errors.toString()).contains("such as --restore-id ");
    assertThat(directory.resolve("new")).doesNotExist();

    assertThat(stateOf("rm1", "monday", NO_LIST)).isNotEqualTo(stateOf("rm2", "tuesday", NO_LIST));
  }

  @Test
  void it_merges_the_given_lists_with_those_beside_the_backup_and_the_key() throws Exception {
    Path old = Files.createDirectories(directory.resolve("old/rm2")).getParent();
    Path key = Files.writeString(old.resolve("cluster.key"), KEY);
    Path given = writeList(directory.resolve("mailed"), CLUSTER, 1);
    Path beside =
        writeList(directory.resolve(ErasureListFormat.nameBesideBackups(CLUSTER)), CLUSTER, 2);
    Path ofMember = writeList(old.resolve("rm2").resolve(ErasureListFormat.NAME), CLUSTER, 1, 3);
    Path foreign = writeList(directory.resolve("erasures-ffff0000.txt"), "ffff0000", 4);
    Path empty = Files.createFile(old.resolve(ErasureListFormat.NAME));
    assertThat(restore("--cluster-key", key.toString(), "--erasures", given.toString())).isZero();
    assertThat(said.toString())
        .contains(
            given + " (1, ",
            beside + " (1, ",
            ofMember + " (2, ",
            "WARNING: " + foreign + " belongs to cluster ffff0000",
            "WARNING: " + empty + " is empty",
            "Erasures repeated: 3; orders erased: 3")
        .doesNotContain("Without a list");
  }

  @Test
  void machines_print_the_same_state_only_if_they_have_the_same_erasures() throws Exception {
    String one = writeList(directory.resolve("one"), CLUSTER, 1).toString();
    String two = writeList(directory.resolve("two"), CLUSTER, 2).toString();
    String state = stateOf("rm1", "monday", "--erasures", one, "--erasures", two);
    assertThat(stateOf("rm2", "monday", "--erasures", two, "--erasures", one)).isEqualTo(state);
    assertThat(stateOf("rm3", "monday", "--erasures", one)).isNotEqualTo(state);
  }

  @Test
  void a_list_that_is_cut_off_is_refused_if_named_and_used_with_a_warning_if_found()
      throws Exception {
    Path list = writeList(directory.resolve(ErasureListFormat.NAME), CLUSTER, 1, 2);
    String text = Files.readString(list);
    Files.writeString(list, text.substring(0, text.indexOf("e-2")));
    assertThat(restore("--erasures", list.toString())).isEqualTo(2);
    assertThat(errors.toString()).contains(list + " is cut off");
    assertThat(directory.resolve("new")).doesNotExist();
    assertThat(restore()).isZero();
    assertThat(said.toString())
        .contains("WARNING: " + list + " is cut off", "Erasures repeated: 1;");
  }

  @Test
  void lists_of_two_clusters_need_the_key_and_a_backup_is_no_list() throws Exception {
    assertThat(restore("--erasures", backup.toString())).isEqualTo(2);
    assertThat(errors.toString()).contains(backup + " is not a list of erasures");
    writeList(directory.resolve("erasures-1.txt"), CLUSTER, 1);
    writeList(directory.resolve("erasures-2.txt"), "ffff0000", 2);
    assertThat(restore()).isEqualTo(2);
    assertThat(errors.toString()).contains("ffff0000. Pass --cluster-key");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--replicas 0",
        "--replicas 100",
        "--name rm!",
        "--name rm1 --replicas 2",
        "--cluster-key nowhere",
        "--erasures nowhere",
        "--catalogue real",
        "--providers sometimes",
        "--nonsense"
      })
  void wrong_arguments_are_one_line_and_exit_code_2(String arguments) {
    assertThat(restore((NO_LIST + " " + arguments).split(" "))).isEqualTo(2);
    assertThat(errors.toString().lines()).hasSize(1);
  }

  /** Each erasure has the order with its number. */
  private static Path writeList(Path file, String cluster, int... orders) throws IOException {
    List<ErasureList.Entry> entries = new ArrayList<>();
    for (int n : orders) {
      entries.add(
          new ErasureList.Entry(
              "e-" + n, n, ErasureScope.ofOrders(List.of(DerivedIds.orderId(new Hash128(n, n))))));
    }
    return Files.write(file, new ErasureListFormat(cluster, new ErasureList(entries)).bytes());
  }

  private String stateOf(String member, String id, String... lists) {
    List<String> arguments = new ArrayList<>(List.of(lists));
    arguments.addAll(
        List.of(
            "--restore-id", id, "--name", member, "--data", directory.resolve(member).toString()));
    said.getBuffer().setLength(0);
    assertThat(restore(arguments.toArray(String[]::new))).isZero();
    return said.toString()
        .lines()
        .filter(line -> line.startsWith("State "))
        .findAny()
        .orElseThrow();
  }

  private int restore(String... more) {
    List<String> arguments = new ArrayList<>(List.of(backup.toString()));
    if (!List.of(more).contains("--data")) {
      arguments.addAll(List.of("--data", directory.resolve("new").toString()));
    }
    arguments.addAll(List.of(more));
    CommandLine commandLine = ReplicaMain.commandLine(new RestoreMain());
    commandLine.setOut(new PrintWriter(said, true));
    commandLine.setErr(new PrintWriter(errors, true));
    return commandLine.execute(arguments.toArray(String[]::new));
  }
}

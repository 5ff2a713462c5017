package grapevine.client.endtoend;

import static grapevine.client.endtoend.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.api.internal.RequestFailed;
import grapevine.client.ClientMain;
import grapevine.common.Json;
import grapevine.common.ShortLivedJvm;
import grapevine.frontend.FrontEndMain;
import grapevine.launcher.LauncherMain;
import grapevine.ordering.orders.OrderRequest;
import grapevine.replica.ReplicaMain;
import grapevine.standin.StandInMain;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import okhttp3.tls.HeldCertificate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code launch.sh} and the processes that it starts, from the classes of this build. */
@EnabledOnOs(OS.LINUX)
@Tag("slow")
class LaunchTest {
  private static final int STAND_IN_PORT_OFFSET = 99;
  private static final int REPLICA_PORT_OFFSET = 100;

  private static final String SHORT_LIVED =
      "-Xmx256m -Xms128m " + String.join(" ", ShortLivedJvm.FLAGS);

  @TempDir private Path root;
  private Path data;

  @BeforeEach
  void copyTheScriptsBesideJars() throws IOException {
    data = root.resolve("data");
    Path project = Path.of("..").toAbsolutePath().normalize();
    Files.createDirectory(root.resolve("scripts"));
    try (Stream<Path> scripts = Files.list(project.resolve("scripts"))) {
      Stream<Path> commands = Stream.of("launch.sh", "grapevine").map(project::resolve);
      for (Path script : Stream.concat(commands, scripts).toList()) {
        Path copy = root.resolve(project.relativize(script).toString());
        Files.copy(script, copy, StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
    writeJar("launcher", LauncherMain.class);
    writeJar("replica", ReplicaMain.class);
    writeJar("frontend", FrontEndMain.class);
    writeJar("client", ClientMain.class);
    writeJar("standin", StandInMain.class);
  }

  @AfterEach
  void stop() throws Exception {
    if (Files.exists(data.resolve("cluster.conf"))) {
      launch(0, "--stop");
    }
  }

  /**
   * One story, because each real process takes seconds to start. The certificate is given once, and
   * the front end that is added later has it too.
   */
  @Test
  void an_order_and_a_client_with_https_outlive_the_added_front_end() throws Exception {
    HeldCertificate held =
        new HeldCertificate.Builder().addSubjectAlternativeName("127.0.0.1").build();
    Files.writeString(root.resolve("chain.pem"), held.certificatePem());
    Files.writeString(root.resolve("key.pem"), held.privateKeyPkcs8Pem());
    String[] files = {"--tls-certificate", "chain.pem", "--tls-key", "key.pem"};
    int port = FreePorts.base(0, 1, REPLICA_PORT_OFFSET);
    launch(0, concat(files, "--detach", "--port", "" + port, "2", "1", "0"));
    launch(0, "--retire", "fe1");
    String fe2 = awaitActive("rm1", "fe2").get("fe2");

    launch(0, "--add-frontend");
    String added = awaitActive("rm1", "fe1", "fe2").get("fe1");
    String withHttps = added.replace("http:", "https:");
    Customer customer = new Customer(root.resolve("session.json"));
    OrderRequest basket = repeated(() -> customer.basket(added));
    assertThat(restaurants(withHttps, held)).contains("dh1-3le-burger");
    JsonNode placed =
        repeated(() -> customer.through(added).place(basket, "through-the-added-one")).json();
    assertThat(placed.path("durability").asInt()).isEqualTo(1);
    String order = placed.path("id").asText();

    launch(0, "--retire", "fe1");
    assertThat(repeated(() -> customer.statusOf(fe2, order))).isEqualTo("PLACED");
    assertThat(restaurants(withHttps + "," + fe2, held))
        .as("a client goes on from a front end with HTTPS to one without")
        .contains("dh1-3le-burger");
    assertThat(launch(1, "--retire", "fe2")).contains("only front end", "--add-frontend");
    assertThat(launch(1, "--detach")).contains("is already running at " + fe2 + ";");
  }

  @Test
  void a_playground_holds_money_across_a_killed_stand_in_and_its_secrets_reach_no_other_file()
      throws Exception {
    int port = FreePorts.base(0, STAND_IN_PORT_OFFSET, REPLICA_PORT_OFFSET);
    launch(0, "--detach", "--playground", "--port", "" + port, "1", "1");
    Map<String, String> urls = awaitActive("rm1", "fe1", "standin");
    String frontEnd = urls.get("fe1");
    await().until(() -> RunningCluster.isReady(RunningCluster.view(frontEnd)));
    Customer customer = new Customer(root.resolve("session.json"));
    Calls api = customer.through(frontEnd);
    ObjectNode basket = Json.mapper().valueToTree(repeated(() -> customer.basket(frontEnd)));
    OrderRequest online =
        Json.read(basket.put("paymentMethod", "ONLINE").toString(), OrderRequest.class);
    String order = repeated(() -> api.place(online, "paid-online")).json().path("id").asText();
    String page =
        await()
            .until(
                () -> repeated(() -> api.order(order)).json().at("/payment/url").asText(),
                url -> url.startsWith(urls.get("standin")));

    ProcessHandle standIn =
        ProcessHandle.of(
                Json.read(launch(0, "--status", "--json"), JsonNode.class).at("/2/pid").asLong())
            .orElseThrow();
    standIn.destroyForcibly();
    await().until(() -> launch(0, "--status").contains("Not running: standin"));
    launch(0, "--detach");
    assertThat(PlainHttp.postForm(page, "card=accepted").statusCode()).isEqualTo(303);

    await().until(() -> repeated(() -> customer.statusOf(frontEnd, order)), "PLACED"::equals);
    String key = Files.readString(data.resolve("standin/key")).strip();
    String secret = Files.readString(data.resolve("standin/webhook-secret")).strip();
    await().until(() -> eventsDelivered(urls.get("standin"), key) == 2);
    launch(0, "--stop");
    try (Stream<Path> files = Files.walk(data)) {
      assertThat(files.filter(Files::isRegularFile))
          .filteredOn(
              file -> !file.endsWith("standin/key") && !file.endsWith("standin/webhook-secret"))
          .contains(data.resolve("logs/rm1.log"), data.resolve("rm1/replica.db"))
          .noneMatch(file -> holdsAny(file, key, secret));
    }
  }

  private static int eventsDelivered(String standIn, String key) {
    String status =
        PlainHttp.send(
                PlainHttp.request(standIn + "/control/status")
                    .header("Authorization", "Bearer " + key))
            .body();
    return Json.read(status, JsonNode.class).at("/events/delivered").asInt();
  }

  private static boolean holdsAny(Path file, String... secrets) {
    try {
      String content = Files.readString(file, StandardCharsets.ISO_8859_1);
      return Stream.of(secrets).anyMatch(content::contains);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Asks with the terminal client, which trusts this certificate. */
  private String restaurants(String frontEnds, HeldCertificate trusted) throws Exception {
    String password = "secret";
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setCertificateEntry("front ends", trusted.certificate());
    Path file = root.resolve("trusted.p12");
    try (OutputStream out = Files.newOutputStream(file)) {
      store.store(out, password.toCharArray());
    }
    String options = "-Djavax.net.ssl.trustStore=" + file;
    return run(
        0,
        options + " -Djavax.net.ssl.trustStorePassword=" + password,
        List.of(
            "./grapevine",
            "restaurants",
            "--postcode",
            "DH13LE",
            "--front-end",
            frontEnds,
            "--timeout",
            "" + Polling.PATIENCE.toSeconds()));
  }

  private static String[] concat(String[] one, String... other) {
    return Stream.of(one, other).flatMap(Stream::of).toArray(String[]::new);
  }

  /**
   * Real processes have the shipped timeouts, which a stall can exceed. Then the front end answers
   * 503 or 504, and a client repeats its call.
   */
  private static <T> T repeated(Callable<T> call) {
    return await()
        .ignoreExceptionsMatching(
            e ->
                e instanceof RequestFailed failed
                    && List.of(503, 504).contains(failed.problem().status()))
        .until(call, answer -> true);
  }

  /** Checks that the cluster has just these processes. Returns their URLs when all are active. */
  private Map<String, String> awaitActive(String... names) {
    JsonNode processes =
        await()
            .until(
                () -> Json.read(launch(0, "--status", "--json"), JsonNode.class),
                all -> all.findValuesAsText("status").stream().allMatch("ACTIVE"::equals));
    Map<String, String> urls = new LinkedHashMap<>();
    processes.forEach(each -> urls.put(each.path("name").asText(), each.path("url").asText()));
    assertThat(urls.keySet()).containsExactly(names);
    return urls;
  }

  /** Returns stdout and stderr together. */
  private String launch(int exitCode, String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("./launch.sh", "--data", data.toString()));
    command.addAll(Arrays.asList(arguments));
    return run(exitCode, "", command);
  }

  private String run(int exitCode, String javaOptions, List<String> command) throws Exception {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().put("GRAPEVINE_JAVA_OPTS", SHORT_LIVED + " " + javaOptions);
    // The client keeps its session there.
    builder.environment().put("HOME", root.toString());
    Process process = builder.directory(root.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
    return output;
  }

  /** A jar that only names the classes of this test, because the real ones may not be built yet. */
  private void writeJar(String part, Class<?> main) throws IOException {
    String classes =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(entry -> Path.of(entry).toUri().toString())
            .collect(Collectors.joining(" "));
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, main.getName());
    manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, classes);
    Path jar = root.resolve(part + "/target/grapevine-" + part + ".jar");
    Files.createDirectories(jar.getParent());
    try (OutputStream file = Files.newOutputStream(jar)) {
      new JarOutputStream(file, manifest).close();
    }
  }
}

package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A real nginx on free ports of this machine, with all its files in one folder. */
final class Nginx implements AutoCloseable {
  private static final Duration START_MAX = Duration.ofSeconds(60);
  private static final int TRIES_MAX = 5;

  private final Process process;
  private final Ports ports;

  record Ports(int http, int https) {}

  private Nginx(Process process, Ports ports) {
    this.process = process;
    this.ports = ports;
  }

  /**
   * @param configuration gives the whole configuration, whose pid file must be {@code nginx.pid}
   */
  static Nginx start(Path folder, Function<Ports, String> configuration) throws IOException {
    // If root starts nginx, its workers are another user.
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    Path file = folder.resolve("nginx.conf");
    Path log = folder.resolve("error.log");
    // nginx cannot choose a port itself, and another program may take a free one first.
    for (int i = 0; i < TRIES_MAX; i++) {
      Ports ports = freePorts();
      Files.writeString(file, withOwnFolders(configuration.apply(ports)));
      Process process =
          new ProcessBuilder(program(), "-p", folder + "/", "-c", "" + file, "-g", "daemon off;")
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
              .start();
      Nginx nginx = new Nginx(process, ports);
      if (nginx.awaitListening(folder.resolve("nginx.pid"))) {
        return nginx;
      }
      assertThat(log).content().contains("Address already in use");
    }
    throw new IOException("nginx found no free port");
  }

  /** nginx writes the file once it has all its ports. False if it has ended instead. */
  private boolean awaitListening(Path pidFile) {
    try {
      await().atMost(START_MAX).until(() -> Files.exists(pidFile) || !process.isAlive());
      return process.isAlive();
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  private static Ports freePorts() throws IOException {
    try (ServerSocket http = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        ServerSocket https = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return new Ports(http.getLocalPort(), https.getLocalPort());
    }
  }

  /** Debian's nginx would use /var/lib/nginx. */
  private static String withOwnFolders(String configuration) {
    String folders =
        Stream.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
            .map(kind -> kind + "_temp_path " + kind + ";")
            .collect(Collectors.joining(" "));
    return configuration.replace("http {", "http { " + folders);
  }

  private static String program() {
    String path = System.getenv("PATH") + File.pathSeparator + "/usr/sbin";
    return Stream.of(path.split(File.pathSeparator))
        .map(folder -> Path.of(folder, "nginx"))
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow(() -> new AssertionError("nginx is missing: apt-get install nginx-light"))
        .toString();
  }

  String http() {
    return "http://127.0.0.1:" + ports.http();
  }

  String https() {
    return "https://127.0.0.1:" + ports.https();
  }

  /** Its first process ends the workers before it ends itself. */
  @Override
  public void close() {
    process.destroy();
    process.onExit().join();
  }
}

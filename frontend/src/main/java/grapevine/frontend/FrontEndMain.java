package grapevine.frontend;

import grapevine.common.HostPort;
import grapevine.common.ServerCommand;
import grapevine.common.link.LocalReplica;
import grapevine.common.link.NameLookups;
import grapevine.common.release.VersionText;
import grapevine.common.security.ClusterKey;
import grapevine.common.time.ThreadScheduler;
import grapevine.common.tls.ProcessIdentity;
import grapevine.frontend.cluster.NetworkReplicaLinks;
import grapevine.frontend.http.AccessSettings;
import grapevine.frontend.tls.CertificateRefused;
import grapevine.frontend.tls.ServedCertificate;
import grapevine.frontend.tls.ServerCertificates;
import grapevine.protocol.FrontEndSettings;
import grapevine.protocol.MemberId;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/**
 * The command-line entry point of a front end. The process exits with status 2 and a one-line
 * message if the arguments are wrong, and with status 1 if it cannot listen on its port or has to
 * stop.
 */
@Command(
    name = "frontend",
    description =
        "Runs a front end: the public HTTP API in front of a cluster of replica managers.",
    mixinStandardHelpOptions = true,
    versionProvider = VersionText.class,
    sortOptions = false)
public final class FrontEndMain extends ServerCommand {
  private static final Logger LOG = LoggerFactory.getLogger(FrontEndMain.class);
  private static final String NAME_SHAPE = "[A-Za-z0-9_-]{1," + MemberId.NAME_LENGTH_MAX + "}";
  private static final long STOP_SECONDS_MAX = 5;

  @Option(names = "--name", required = true, description = "name of this front end, such as fe1")
  private String name;

  @Option(
      names = "--listen",
      required = true,
      description = "HOST:PORT for the public API; port 0 picks a free port")
  private String listen;

  @Option(
      names = "--replicas",
      required = true,
      split = ",",
      description =
          "replica managers to connect to: rm1=HOST:PORT,rm2=HOST:PORT,...; the front end discovers the others")
  private List<String> replicas = new ArrayList<>();

  @Option(names = "--cluster-key", required = true, description = "file with the cluster's key")
  private Path clusterKey;

  @Option(
      names = "--fan-out",
      defaultValue = "2",
      description = "number of replica managers that get each call (default: ${DEFAULT-VALUE})")
  private int fanOut;

  @Option(names = "--url", description = "URL for clients (default: the address of --listen)")
  private String url;

  @Option(
      names = "--tls-certificate",
      paramLabel = "FILE",
      description = {
        "certificate for https, with its chain, in PEM. Read again when it changes.",
        "Unencrypted HTTP is then only for this machine and trusted proxies"
      })
  private Path certificate;

  @Option(
      names = "--tls-key",
      paramLabel = "FILE",
      description = "private key of the certificate, in PEM")
  private Path tlsKey;

  @Mixin private AccessOptions accessOptions;

  @Option(
      names = "--playground",
      description = {
        "let anyone inject faults into replica managers that run with --chaos, on the page /cluster.",
        "For teaching, never for production"
      })
  private boolean isPlayground;

  public static void main(String[] args) {
    NameLookups.forgetFailures();
    System.exit(run(args));
  }

  static int run(String... args) {
    return new CommandLine(new FrontEndMain())
        .setParameterExceptionHandler(FrontEndMain::refuseArguments)
        .execute(args);
  }

  private static int refuseArguments(ParameterException e, String[] args) {
    String line = e.getMessage().replace('\n', ' ').replace("\r", "");
    e.getCommandLine().getErr().println("frontend: " + line + " (see --help)");
    return CommandLine.ExitCode.USAGE;
  }

  /**
   * Starts a front end that calls real replica managers. Throws an exception if it cannot listen.
   *
   * @param local the one of the replica managers that runs in this process
   */
  public static FrontEndProcess start(
      FrontEndProcess.Identity identity,
      AccessSettings access,
      Map<String, HostPort> replicas,
      Optional<LocalReplica> local,
      int fanOut,
      ClusterKey key)
      throws Exception {
    FrontEndProcess process =
        FrontEndProcess.start(
            identity,
            access,
            FrontEndSettings.standard(List.copyOf(replicas.keySet()), fanOut)
                .withLocal(local.map(LocalReplica::name)),
            new NetworkReplicaLinks(identity.name(), replicas, key, local),
            key,
            new ThreadScheduler(identity.name()));
    warmUpPages();
    return process;
  }

  @Override
  public Integer call() {
    FrontEndProcess.Identity identity = identity();
    Map<String, HostPort> addresses = addresses();
    ClusterKey key = readKey();
    AccessSettings access = checked(() -> accessOptions.access(certificates(), isPlayground));
    FrontEndProcess process;
    try {
      process = start(identity, access, addresses, Optional.empty(), fanOut, key);
    } catch (Exception e) {
      spec.commandLine()
          .getErr()
          .println("frontend: cannot listen on " + listen + ": " + reason(e));
      LOG.debug("the start failed", e);
      return CommandLine.ExitCode.SOFTWARE;
    }
    stopOnSignal(process);
    sayReady(process);
    // Returns only if the loop has failed. A signal ends the process through the shutdown hook.
    process.ended().join();
    return CommandLine.ExitCode.SOFTWARE;
  }

  private FrontEndProcess.Identity identity() {
    if (!name.matches(NAME_SHAPE)) {
      throw wrong("--name must have 1 to " + MemberId.NAME_LENGTH_MAX + " letters, digits, - or _");
    }
    HostPort address = address("--listen", listen);
    return checked(() -> new FrontEndProcess.Identity(name, address, Optional.ofNullable(url)));
  }

  private Map<String, HostPort> addresses() {
    Map<String, HostPort> addresses = new LinkedHashMap<>();
    for (String entry : replicas) {
      int equals = entry.indexOf('=');
      String replica = equals < 0 ? "" : entry.substring(0, equals);
      if (!replica.matches(NAME_SHAPE)) {
        throw wrong("--replicas: write NAME=HOST:PORT, with commas between, not \"" + entry + "\"");
      }
      if (addresses.put(replica, address("--replicas", entry.substring(equals + 1))) != null) {
        throw wrong("--replicas names " + replica + " twice");
      }
    }
    if (fanOut < 1) {
      throw wrong("--fan-out must be at least 1");
    }
    return addresses;
  }

  private ClusterKey readKey() {
    try {
      return ClusterKey.read(clusterKey).requireFor(ProcessIdentity.frontEnd(name).toString());
    } catch (IOException e) {
      throw wrong("--cluster-key: cannot read " + clusterKey + ": " + reason(e));
    } catch (IllegalArgumentException e) {
      throw wrong("--cluster-key: " + e.getMessage());
    }
  }

  private Optional<ServerCertificates> certificates() {
    if ((certificate == null) != (tlsKey == null)) {
      throw wrong("--tls-certificate and --tls-key need each other; both may name the same file");
    }
    try {
      return certificate == null
          ? Optional.empty()
          : Optional.of(ServedCertificate.read(certificate, tlsKey));
    } catch (CertificateRefused e) {
      throw wrong("--tls-certificate: " + e.getMessage());
    }
  }

  private static String reason(Exception e) {
    Throwable cause = e.getCause() == null ? e : e.getCause();
    return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
  }

  private void sayReady(FrontEndProcess process) {
    long millis = System.currentTimeMillis() - ManagementFactory.getRuntimeMXBean().getStartTime();
    PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    out.println(name + " ready at " + process.url() + " in " + millis + " ms");
  }

  /** In the background, so that neither the start nor the first customer waits for it. */
  private static void warmUpPages() {
    Thread thread = new Thread(PublicApi::warmUp, "warm-up");
    thread.setDaemon(true);
    thread.start();
  }

  // The process ends when the hook returns, so the hook waits a few seconds for the stop.
  private void stopOnSignal(FrontEndProcess process) {
    CountDownLatch stopped = new CountDownLatch(1);
    Runnable stop =
        () -> {
          try {
            process.stop();
          } catch (Exception e) {
            LOG.warn("{} failed to stop cleanly", name, e);
          }
          stopped.countDown();
        };
    Runnable hook =
        () -> {
          new Thread(stop, "stop").start();
          try {
            if (!stopped.await(STOP_SECONDS_MAX, TimeUnit.SECONDS)) {
              LOG.warn("{} did not stop within {} s", name, STOP_SECONDS_MAX);
            }
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        };
    Runtime.getRuntime().addShutdownHook(new Thread(hook, "on-signal"));
  }
}

package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.admin.BackupDownload;
import grapevine.client.admin.ErasureListDownload;
import grapevine.client.json.Cluster;
import grapevine.client.json.JsonCodec;
import grapevine.client.request.Connection;
import grapevine.client.request.ExitCode;
import grapevine.client.text.Screen;
import grapevine.common.security.ClusterKey;
import grapevine.common.tls.ClusterTls;
import grapevine.ordering.erasure.ErasureListFormat;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grapevine backup}: saves all committed data of one replica manager in one file. */
@Command(
    name = "backup",
    description = "Copy all orders and photos of a running cluster into one file.",
    footer = {
      "  grapevine backup /backups/monday.db",
      "  grapevine backup /backups/monday.db --cluster-key data/cluster.key",
      "  grapevine backup monday.db --cluster-key data/cluster.key \\",
      "    --replica http://10.0.0.1:7100",
      "  grapevine backup /backups --erasures-only --cluster-key data/cluster.key",
      "The erasure list is saved next to FILE; a restore repeats those erasures.",
      "Keep the cluster key with the backup. To restore: ./grapevine restore"
    })
final class BackupCommand extends CommandContext implements Callable<Integer> {
  private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final double MEGABYTE = 1e6;

  private record Backup(
      String file,
      String replicaManager,
      long bytes,
      int photos,
      List<String> lackingPhotos,
      Erasures erasures) {}

  private record Erasures(String file, int count) {
    String line() {
      return "Erasure list: %s (%,d)".formatted(file, count);
    }
  }

  @Mixin private ConnectionOptions connection;

  @Parameters(paramLabel = "FILE", description = "File to write the backup to.")
  private Path file;

  @Mixin private ClusterKeyOption clusterKey;

  @Option(
      names = "--replica",
      split = ",",
      splitSynopsisLabel = ",",
      paramLabel = "URL",
      description = "Replica managers, tried in turn. Default: all that the front end knows.")
  private List<String> replicas;

  @Option(names = "--force", description = "Replace FILE if it exists.")
  private boolean isForced;

  @Option(
      names = "--erasures-only",
      description = "Only update the erasure list. FILE is the list or its folder.")
  private boolean isErasuresOnly;

  @Option(names = "--json", description = "Print file, replica manager and size as JSON.")
  private boolean json;

  private long lastProgressNanos = System.nanoTime();

  @Override
  public Integer call() throws InterruptedException {
    Screen screen = screen();
    if (!isErasuresOnly && !isForced && Files.exists(file)) {
      throw new UsageException(
          file + " already exists: choose another FILE, or replace it with --force");
    }
    ClusterKey key = clusterKey.read(terminal());
    clusterKey.machine(terminal()).ifPresent(connection::defaultTo);
    return isErasuresOnly ? fetchErasures(screen, key) : backUp(screen, key);
  }

  private int fetchErasures(Screen screen, ClusterKey key) {
    Path list =
        Files.isDirectory(file)
            ? file.resolve(ErasureListFormat.nameBesideBackups(key.clusterId()))
            : file;
    try {
      Optional<Erasures> erasures = keepErasures(screen, list, key, candidates(key));
      erasures.ifPresent(kept -> screen.line(json ? JsonCodec.write(kept) : kept.line()));
      return (erasures.isPresent() ? ExitCode.DONE : ExitCode.UNREACHABLE).number();
    } catch (IOException e) {
      throw new UsageException(notKept(e) + ". Choose another FILE");
    }
  }

  private int backUp(Screen screen, ClusterKey key) throws InterruptedException {
    ClusterTls tls = ClusterTls.ofOperator(key);
    List<String> problems = new ArrayList<>();
    List<URI> candidates = candidates(key);
    for (URI replica : candidates) {
      try {
        BackupDownload.Contents contents =
            new BackupDownload(file, isForced)
                .fetch(
                    replica,
                    candidates,
                    tls,
                    (done, total) ->
                        showProgress(screen, "%.1f of %.1f MB", done / MEGABYTE, total / MEGABYTE),
                    (done, total) -> showProgress(screen, "%,d of %,d photos", done, total));
        report(screen, replica, contents, keepErasuresBeside(screen, key, candidates));
        return ExitCode.DONE.number();
      } catch (IOException e) {
        screen.notice("No backup from " + replica + ": " + e.getMessage());
        problems.add(e.getMessage());
      }
    }
    screen.notice(
        problems.isEmpty()
            ? "The front end knows no replica manager: give one with --replica"
            : "No replica manager sent a backup, so no file was written");
    return ExitCode.UNREACHABLE.number();
  }

  /** The backup is good without the list, so a failure is only reported. */
  private Optional<Erasures> keepErasuresBeside(
      Screen screen, ClusterKey key, List<URI> candidates) {
    try {
      Path list = file.resolveSibling(ErasureListFormat.nameBesideBackups(key.clusterId()));
      return keepErasures(screen, list, key, candidates);
    } catch (IOException e) {
      screen.notice(notKept(e));
      return Optional.empty();
    }
  }

  private static Optional<Erasures> keepErasures(
      Screen screen, Path list, ClusterKey key, List<URI> candidates) throws IOException {
    ErasureListDownload.Result result =
        new ErasureListDownload(list, key.clusterId())
            .fetch(candidates, ClusterTls.ofOperator(key));
    result.problems().forEach(screen::notice);
    if (result.erasures().isEmpty()) {
      screen.notice("No replica manager sent the erasure list, so " + list + " was not updated");
      return Optional.empty();
    }
    return Optional.of(new Erasures(list.toString(), result.erasures().getAsInt()));
  }

  private static String notKept(IOException e) {
    // The message of a FileSystemException is only a path.
    return "The erasure list was not updated: "
        + (e instanceof FileSystemException ? "cannot write there (" + e + ")" : e.getMessage());
  }

  private void report(
      Screen screen, URI replica, BackupDownload.Contents contents, Optional<Erasures> erasures) {
    List<String> lacking = contents.lackingPhotos();
    String photos = contents.photos() == 0 ? "" : "; photos: %,d".formatted(contents.photos());
    screen.line(
        json
            ? JsonCodec.write(
                new Backup(
                    file.toString(),
                    replica.toString(),
                    contents.bytes(),
                    contents.photos(),
                    lacking,
                    erasures.orElse(null)))
            : "Backed up %s from %s (%,d bytes%s)"
                .formatted(file, replica, contents.bytes(), photos));
    erasures.filter(kept -> !json).ifPresent(kept -> screen.line(kept.line()));
    if (!json) {
      screen.line(
          "Keep a copy of these files away from the shop's machines. A restore also needs the key,"
              + " which serve keeps as cluster.key in its data directory (/var/lib/grapevine).");
    }
    if (!lacking.isEmpty()) {
      screen.notice(
          "Photos missing from the backup: "
              + lacking.size()
              + ". None of the replica managers that responded has them. Back up again when all"
              + " are running; --json lists the photos.");
    }
  }

  private List<URI> candidates(ClusterKey key) {
    if (replicas != null) {
      return replicas.stream().map(this::url).toList();
    }
    try (Connection api = connection.connect(terminal())) {
      return api
          .send(Request.get("/v1/cluster").withCredential(key.linkCredential()))
          .as(Cluster.class)
          .replicaManagers()
          .stream()
          .map(replica -> url(replica.url()))
          .toList();
    }
  }

  private URI url(String text) {
    try {
      URI url = URI.create(text.strip());
      if (url.getHost() != null && "http".equals(url.getScheme())) {
        return url;
      }
    } catch (IllegalArgumentException e) {
      // Handled below, like any other text that is not a URL.
    }
    throw new UsageException(
        "'" + text + "' is not a valid URL: give one such as http://127.0.0.1:8180");
  }

  private void showProgress(Screen screen, String format, Number done, Number total) {
    long nowNanos = System.nanoTime();
    if (nowNanos - lastProgressNanos >= PROGRESS_NANOS) {
      lastProgressNanos = nowNanos;
      screen.notice(format.formatted(done, total));
    }
  }
}

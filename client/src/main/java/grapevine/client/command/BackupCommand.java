package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.admin.BackupFile;
import grapevine.client.json.Cluster;
import grapevine.client.json.Codec;
import grapevine.client.request.Connection;
import grapevine.client.request.ExitCode;
import grapevine.client.text.Screen;
import grapevine.common.tls.ClusterTls;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grapevine backup}: saves all that one replica manager has committed in one file. */
@Command(
    name = "backup",
    description = "Copy all orders and photos of a running cluster into one file.",
    footer = {
      "  grapevine backup /backups/monday.db --cluster-key data/cluster.key",
      "  grapevine backup monday.db --cluster-key data/cluster.key \\",
      "    --replica http://10.0.0.1:7100",
      "Keep the cluster key with it. To restore the backup: ./grapevine restore"
    })
final class BackupCommand extends Invocation implements Callable<Integer> {
  private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final double MEGABYTE = 1e6;

  private record Backup(
      String file, String replicaManager, long bytes, int photos, List<String> lackingPhotos) {}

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

  @Option(names = "--json", description = "Print file, replica manager and size as JSON.")
  private boolean json;

  private long lastProgressNanos = System.nanoTime();

  @Override
  public Integer call() throws InterruptedException {
    Screen screen = screen();
    if (!isForced && Files.exists(file)) {
      throw new UsageException(
          file + " already exists: choose another FILE, or replace it with --force");
    }
    ClusterTls tls = ClusterTls.ofOperator(clusterKey.read());
    List<String> problems = new ArrayList<>();
    List<URI> candidates = candidates();
    for (URI replica : candidates) {
      try {
        BackupFile.Contents contents =
            new BackupFile(file, isForced)
                .fetch(
                    replica,
                    candidates,
                    tls,
                    (done, total) ->
                        showProgress(screen, "%.1f of %.1f MB", done / MEGABYTE, total / MEGABYTE),
                    (done, total) -> showProgress(screen, "%,d of %,d photos", done, total));
        report(screen, replica, contents);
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

  private void report(Screen screen, URI replica, BackupFile.Contents contents) {
    List<String> lacking = contents.lackingPhotos();
    String photos = contents.photos() == 0 ? "" : "; photos: %,d".formatted(contents.photos());
    screen.line(
        json
            ? Codec.write(
                new Backup(
                    file.toString(),
                    replica.toString(),
                    contents.bytes(),
                    contents.photos(),
                    lacking))
            : "Backed up %s from %s (%,d bytes%s)"
                .formatted(file, replica, contents.bytes(), photos));
    if (!lacking.isEmpty()) {
      screen.notice(
          "Photos that the backup lacks: "
              + lacking.size()
              + ". No replica manager that was asked has them. Back up again when all answer;"
              + " --json lists the photos.");
    }
  }

  private List<URI> candidates() {
    if (replicas != null) {
      return replicas.stream().map(this::url).toList();
    }
    try (Connection api = connection.connect(terminal())) {
      return api.send(Request.get("/v1/cluster")).as(Cluster.class).replicaManagers().stream()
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

package grapevine.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Fetches the one-time link for setting up a new cluster in the browser. The first person to open
 * the link becomes the operator, so it is only shown to the user and never saved.
 */
record SetUpLink(LocalCluster cluster) {
  private static final Path OUTPUT = Path.of("/dev/fd/1");

  /** After a start, which does not fail for want of a link. */
  void announce() throws IOException {
    String frontEnd = cluster.settings.frontEnds().get(0);
    if (!isNeeded(frontEnd).orElse(false)) {
      return;
    }
    String command = cluster.command("--set-up");
    String line = command + " prints the link; it is kept out of files and logs";
    if (!isLogged()) {
      line =
          issue(frontEnd)
              .map(link -> link + " (open it in a browser; it works once)")
              .orElse("there is no link yet; try " + command);
    }
    System.out.println("  set up  " + line);
  }

  /** For {@code --set-up}: only the link. */
  void print() throws IOException {
    LauncherException silent =
        new LauncherException(
            "the cluster is not responding; start the missing processes: "
                + cluster.command("--detach"));
    String frontEnd =
        cluster.settings.frontEnds().stream()
            .filter(cluster::isServing)
            .findFirst()
            .orElseThrow(() -> silent);
    if (!isNeeded(frontEnd).orElseThrow(() -> silent)) {
      throw new LauncherException(
          "this cluster is already set up; operators log in at %s/office"
              .formatted(cluster.settings.publicUrl(frontEnd)));
    }
    System.out.println(issue(frontEnd).orElseThrow(() -> silent));
  }

  /** Empty if the cluster does not say. */
  private Optional<Boolean> isNeeded(String frontEnd) {
    return LocalHttp.get(
            cluster.settings.url(frontEnd) + "/v1/settings", LocalHttp.PATIENT_MILLIS, Map.of())
        .map(settings -> settings.contains("\"needsSetUp\":true"));
  }

  private Optional<String> issue(String frontEnd) {
    Optional<String> credential = cluster.credential();
    if (credential.isEmpty()) {
      return Optional.empty();
    }
    return LocalHttp.post(
            cluster.settings.url(frontEnd) + "/v1/links",
            "{\"purpose\":\"SET_UP\"}",
            Map.of(
                "Grapevine-Credential",
                credential.get(),
                "Idempotency-Key",
                UUID.randomUUID().toString()))
        .flatMap(issued -> ClusterView.field("secret", issued))
        .map(secret -> cluster.settings.publicUrl(frontEnd) + "/join#" + secret);
  }

  /** Whether the output goes to a file, or to the journal, whose socket systemd names. */
  private static boolean isLogged() throws IOException {
    String journal = System.getenv("JOURNAL_STREAM");
    return Files.isRegularFile(OUTPUT)
        || (journal != null && journal.endsWith(":" + Files.getAttribute(OUTPUT, "unix:ino")));
  }
}

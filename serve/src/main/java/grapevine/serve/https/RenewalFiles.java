package grapevine.serve.https;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import grapevine.common.upkeep.CertificateRenewal;
import grapevine.common.upkeep.CertificateRenewal.History;
import grapevine.common.upkeep.CertificateRenewal.Lifetime;
import grapevine.common.upkeep.CertificateRenewal.Retry;
import grapevine.database.DurableFiles;
import grapevine.database.StateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the {@link CertificateRenewal} of one host name, and saves every change. The failed
 * attempts have a file of their own, so that deleting it ends the pause. Thread-safe.
 */
final class RenewalFiles {
  private static final Logger LOG = LoggerFactory.getLogger(RenewalFiles.class);
  private static final String ATTEMPTS = ".retry";

  /** Why there is no new certificate. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Obstacle(String cause, Remedy remedy) {
    static final Obstacle INTERRUPTED =
        new Obstacle("The last order was interrupted", Remedy.OTHER);
  }

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Attempts(Retry retry, Obstacle last) {}

  private final Path folder;
  private final StateFile<Attempts> attemptsFile;
  private final StateFile<History> historyFile;
  private final CertificateRenewal renewal;
  private Obstacle last;

  RenewalFiles(Path folder, String host, int machine, @Nullable Lifetime held) {
    this.folder = folder;
    attemptsFile = new StateFile<>(folder.resolve(host + ATTEMPTS), Attempts.class);
    historyFile = new StateFile<>(folder.resolve(host + ".renewal"), History.class);
    Attempts attempts = attemptsFile.read().orElse(new Attempts(Retry.NONE, Obstacle.INTERRUPTED));
    last = attempts.last;
    renewal =
        new CertificateRenewal(
            machine, held, attempts.retry, historyFile.read().orElse(History.NONE));
  }

  static void forgetAttempts(Path folder) throws IOException {
    for (Path file : list(folder, ATTEMPTS)) {
      Files.deleteIfExists(file);
    }
  }

  static void retireAll(Path folder) throws IOException {
    for (Path file : list(folder, CertificateStore.SUFFIX)) {
      String name = file.getFileName().toString();
      String host = name.substring(0, name.length() - CertificateStore.SUFFIX.length());
      new CertificateStore(folder, List.of(host))
          .find(host)
          .map(certificate -> new RenewalFiles(folder, host, 0, certificate.lifetime()))
          .ifPresent(files -> files.change(CertificateRenewal::retire));
    }
  }

  private static List<Path> list(Path folder, String suffix) throws IOException {
    return Files.isDirectory(folder) ? DurableFiles.list(folder, "*" + suffix) : List.of();
  }

  synchronized <T> T ask(Function<CertificateRenewal, T> question) {
    return question.apply(renewal);
  }

  /** Why the last attempt has failed. */
  synchronized Obstacle lastObstacle() {
    return last;
  }

  synchronized void change(Consumer<CertificateRenewal> change) {
    change(last, change);
  }

  synchronized void change(Obstacle obstacle, Consumer<CertificateRenewal> change) {
    last = obstacle;
    change.accept(renewal);
    try {
      Files.createDirectories(folder);
    } catch (IOException e) {
      LOG.debug("the files will report that {} is missing", folder, e);
    }
    attemptsFile.write(new Attempts(renewal.retry(), last));
    historyFile.write(renewal.history());
  }
}

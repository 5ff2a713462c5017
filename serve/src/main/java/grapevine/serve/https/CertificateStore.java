package grapevine.serve.https;

import grapevine.database.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificates of this machine, each in a file named after its host. A start needs nothing else
 * to serve https. Thread-safe.
 */
public final class CertificateStore {
  static final String SUFFIX = ".pem";
  private static final Logger LOG = LoggerFactory.getLogger(CertificateStore.class);

  private final Path folder;
  private final Map<String, SiteCertificate> byHost = new ConcurrentHashMap<>();

  public CertificateStore(Path folder, List<String> hosts) {
    this.folder = folder;
    hosts.forEach(this::load);
  }

  private void load(String host) {
    try {
      byHost.put(host, SiteCertificate.parse(Files.readString(file(host))));
    } catch (NoSuchFileException e) {
      LOG.debug("{} has no certificate yet", host);
    } catch (IOException | GeneralSecurityException e) {
      LOG.warn("{} cannot be used, so it will be replaced: {}", file(host), e.getMessage());
    }
  }

  public Optional<SiteCertificate> find(String host) {
    return Optional.ofNullable(byHost.get(host));
  }

  /** New connections get the certificate even if the disk is full, because the old one ends. */
  void put(String host, SiteCertificate certificate) {
    try {
      Files.createDirectories(folder);
      DurableFiles.write(file(host), certificate.pem());
    } catch (IOException e) {
      LOG.warn("cannot save {}, so a restart will lose it: {}", file(host), e.toString());
    }
    byHost.put(host, certificate);
    LOG.info("{} has a certificate, valid until {}", host, certificate.end());
  }

  Path folder() {
    return folder;
  }

  private Path file(String host) {
    return folder.resolve(host + SUFFIX);
  }
}

package grapevine.common.tls;

import grapevine.common.HostPort;
import grapevine.common.security.ClusterKey;
import grapevine.common.security.ProcessCredentials;
import grapevine.common.time.Scheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews the certificate of an invited process halfway through the certificate's lifetime, and
 * saves the new one in the process's key file. Does nothing in a process that has the cluster key.
 */
public final class CertificateRenewal {
  private static final Duration PAUSE = Duration.ofHours(1);
  private static final Logger LOG = LoggerFactory.getLogger(CertificateRenewal.class);

  private final ClusterTls tls;
  private final Supplier<? extends Collection<HostPort>> replicaManagers;
  private final Path file;

  private CertificateRenewal(
      ClusterKey key, ClusterTls tls, Supplier<? extends Collection<HostPort>> replicaManagers) {
    this.tls = tls;
    this.replicaManagers = replicaManagers;
    this.file = key.file().orElse(null);
  }

  /**
   * @param replicaManagers whom it can ask now
   */
  public static void start(
      Scheduler scheduler,
      ClusterKey key,
      ClusterTls tls,
      Supplier<? extends Collection<HostPort>> replicaManagers) {
    if (key.ofProcess().isPresent()) {
      scheduler.repeat(
          "certificate",
          Duration.ZERO,
          PAUSE,
          new CertificateRenewal(key, tls, replicaManagers)::look);
    }
  }

  private void look() {
    if (tls.isRenewalDue()) {
      renew();
    }
  }

  private void renew() {
    String problem = "no replica manager is known";
    for (HostPort address : replicaManagers.get()) {
      try {
        ProcessCredentials next = CertificateClient.next(address, tls);
        tls.renewed(next);
        keep(next);
        return;
      } catch (IOException | RuntimeException e) {
        problem = address + ": " + e.getMessage();
      }
    }
    LOG.warn("cannot renew the certificate of {}, will retry: {}", tls.me(), problem);
  }

  private void keep(ProcessCredentials next) {
    try {
      if (file != null) {
        next.write(file);
      }
      LOG.info("the certificate of {} was renewed", tls.me());
    } catch (IOException e) {
      LOG.warn(
          "cannot write {}, so this process will use its old certificate after a restart", file, e);
    }
  }
}

package grapevine.serve.https;

import grapevine.common.machine.MachineSettings;
import grapevine.common.security.ClusterKey;
import grapevine.common.time.HostClock;
import grapevine.frontend.tls.ServerCertificates;
import grapevine.serve.https.CertificateKeeper.Copy;
import grapevine.serve.https.CertificateKeeper.Sources;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All that one machine does for https. The shared name and the machine's own name have separate
 * certificates, because one dead machine would fail an order for all names.
 */
public final class SiteHttps implements AutoCloseable {
  public static final String ACME_DIRECTORY = "--acme-directory";
  public static final String HTTP_PORT = "--http-port";
  private static final Logger LOG = LoggerFactory.getLogger(SiteHttps.class);
  private static final int USUAL_HTTP_PORT = 80;

  private final MachineSettings settings;
  private final String site;
  private final String ownHost;
  private final String shop;
  private final BooleanSupplier hasOtherMachines;
  private final CertificateStore store;
  private final AcmeAuthority authority;
  private final HttpPort port;
  private final CertificateKeeper shared;
  private final CertificateKeeper own;
  private volatile @Nullable String portProblem;

  /**
   * @param peers asks the other machines for their copies of the shared certificate
   */
  public SiteHttps(
      MachineSettings settings,
      String site,
      Path folder,
      ClusterKey key,
      BooleanSupplier hasOtherMachines,
      Supplier<List<Copy>> peers) {
    this.settings = settings;
    this.site = site;
    this.hasOtherMachines = hasOtherMachines;
    ownHost = settings.ownHost().orElseThrow();
    store = new CertificateStore(folder, List.of(site, ownHost));
    authority = new AcmeAuthority(URI.create(acmeDirectory(settings)), key);
    port = new HttpPort(settings, key.clusterId(), authority.thumbprint());
    shop = key.clusterId();
    shared = keeper(site, () -> check(site, ""), peers);
    own = keeper(ownHost, this::checkOwnName, List::of);
  }

  private CertificateKeeper keeper(
      String host, Supplier<NameCheck> check, Supplier<List<Copy>> peers) {
    Sources sources = new Sources(authority, check, peers);
    return new CertificateKeeper(host, settings.number(), store, sources, HostClock.SYSTEM);
  }

  public NameCheck checkOwnName() {
    return check(ownHost, settings.label());
  }

  private NameCheck check(String host, String machine) {
    String problem = portProblem;
    return problem == null
        ? NameCheck.of(host, httpPort(settings), shop, machine)
        : new NameCheck(false, false, problem);
  }

  public static String acmeDirectory(MachineSettings settings) {
    return settings.option(ACME_DIRECTORY).orElse(AcmeAuthority.LETS_ENCRYPT);
  }

  public static int httpPort(MachineSettings settings) {
    return settings.option(HTTP_PORT).map(Integer::parseInt).orElse(USUAL_HTTP_PORT);
  }

  public ServerCertificates certificates() {
    return SiteKeyManager.serving(store, site);
  }

  /** Customers need only https, so another program on port 80 is no reason to stay closed. */
  public void listen() {
    try {
      port.start(httpPort(settings));
      portProblem = null;
    } catch (IOException e) {
      if (portProblem == null) {
        portProblem =
            "Port %d is in use by another program, so no certificate can be renewed. Stop that program; 'ss -ltnp sport = :%1$d' names it."
                .formatted(httpPort(settings));
        LOG.warn("{}", portProblem);
      }
    }
  }

  /** Gets and renews certificates. Call it regularly, from one thread. */
  public void look() throws InterruptedException {
    if (portProblem != null) {
      listen();
    }
    for (CertificateKeeper keeper : keepers()) {
      keeper.look();
    }
  }

  /** A shop on one machine needs only one DNS record. */
  private List<CertificateKeeper> keepers() {
    return hasOtherMachines.getAsBoolean() ? List.of(shared, own) : List.of(shared);
  }

  /** Where pages and programs find this machine when they fail over. */
  public String frontEndUrl() {
    boolean hasOwnName = hasOtherMachines.getAsBoolean() && store.find(ownHost).isPresent();
    return settings.httpsUrl(hasOwnName ? ownHost : site);
  }

  public List<CertificateKeeper.State> states() {
    return keepers().stream().map(CertificateKeeper::state).toList();
  }

  public Copy sharedCopy() {
    return shared.copy();
  }

  public Optional<URI> terms() {
    return authority.terms();
  }

  @Override
  public void close() {
    port.close();
  }
}

package grapevine.replica;

import grapevine.common.HostPort;
import grapevine.common.region.Region;
import grapevine.common.release.FeatureLevel;
import grapevine.common.security.ClusterKey;
import grapevine.ordering.payments.PaymentProvider;
import grapevine.replica.link.PeerAddresses;
import grapevine.replica.mail.MailOptions;
import grapevine.replica.mail.SmtpSender;
import grapevine.replica.mail.SmtpServerSettings;
import grapevine.replica.opendata.ProviderOptions;
import grapevine.replica.process.CatalogueFlags;
import grapevine.replica.process.ReplicaConfiguration;
import grapevine.replica.provider.ProviderSettings;
import grapevine.stripe.StripeCredentials;
import grapevine.stripe.StripeProvider;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options of a replica manager that {@code grapevine replica} and {@code grapevine serve} both
 * take. The command adds what it decides itself.
 */
@NullMarked
public final class ReplicaOptions {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaOptions.class);
  private static final int FAN_OUT_MAX = 9;

  @Option(
      names = "--peers",
      split = ",",
      paramLabel = "NAME=HOST:PORT",
      description =
          "the other founding members, comma-separated; omit it for a single member. "
              + "Later members are found automatically; an address given here overrides the "
              + "advertised one")
  private List<String> peers = List.of();

  @Option(
      names = "--fan-out",
      paramLabel = "N",
      description =
          "how many replica managers receive each call from a front end; N-1 can be "
              + "lost permanently at the same time (default: ${DEFAULT-VALUE})")
  private int fanOut = ReplicaConfiguration.Membership.FAN_OUT;

  @Option(
      names = "--disk-reserve",
      paramLabel = "MIB",
      description =
          "refuse updates when less disk space than this is free; 0 for no reserve "
              + "(default: ${DEFAULT-VALUE})")
  private int diskReserve = ReplicaConfiguration.DISK_RESERVE_MEBIBYTES;

  @Option(
      names = "--scrub-rows",
      paramLabel = "N",
      description =
          "how many database rows to check for damage per second; 0 for none (default: "
              + "${DEFAULT-VALUE})")
  private int scrubRows = ReplicaConfiguration.SCRUB_ROWS_PER_SECOND;

  @Option(
      names = "--no-expiry",
      description =
          "orders that no restaurant answers stay PLACED; set it on all replica managers or on none")
  private boolean isNotExpiring;

  @Option(
      names = "--level-max",
      hidden = true,
      paramLabel = "N",
      description =
          "keeps the cluster at this feature level, so that you can go back to the previous release")
  private int levelMax = FeatureLevel.KNOWN;

  @Option(
      names = "--country",
      paramLabel = "CODE",
      description =
          "the country of a new cluster, such as IE; sets its currency and time zone for good. "
              + "Give it to all replica managers")
  private @Nullable String country;

  @Option(
      names = "--time-zone",
      paramLabel = "ZONE",
      description = "with --country, if the country has several time zones, such as Europe/Madrid")
  private @Nullable String timeZone;

  @Mixin private ProviderOptions providers;
  @Mixin private MailOptions mail;

  @Option(
      names = "--stripe-key-file",
      paramLabel = "FILE",
      description = "Stripe's secret key; wins over the office's. Give it to all replica managers")
  private @Nullable Path stripeKeyFile;

  @Option(
      names = "--stripe-url",
      paramLabel = "URL",
      description =
          "calls a stand-in at this address in place of Stripe; never with a real live key")
  private @Nullable String stripeUrl;

  /**
   * Where a replica manager runs, and how it finds its cluster.
   *
   * @param advertised empty if the others reach it where it listens
   * @param join empty for a founder
   */
  public record Place(
      String name, HostPort listen, Optional<HostPort> advertised, Path data, List<URI> join) {}

  /**
   * The demo and the injected faults, which a real shop does without.
   *
   * @param demo empty to keep what the cluster has stored
   */
  public record Teaching(
      Optional<Boolean> demo, double statusProbability, Optional<Runnable> chaos) {
    public static final Teaching NONE = new Teaching(Optional.of(false), 0, Optional.empty());
  }

  public int fanOut() {
    return fanOut;
  }

  /**
   * Starts nothing yet.
   *
   * @param key is asked last, so that a wrong option is reported before a missing key
   * @throws IllegalArgumentException with a message for people, which names the option
   */
  public ReplicaProcess process(Place place, Teaching teaching, Supplier<ClusterKey> key) {
    Map<String, HostPort> targets = peerTargets(place.name);
    checkNumbers();
    ReplicaConfiguration.Membership membership = membership(place);
    ProviderSettings settings = providers.settings();
    Optional<Region> region = region(teaching.demo.orElse(false));
    Optional<StripeCredentials> stripe = stripeAccess();
    Optional<SmtpServerSettings> mailServer = mail.server();
    ReplicaConfiguration configuration =
        new ReplicaConfiguration(
            place.name,
            place.listen,
            place.data,
            key.get(),
            teaching.statusProbability,
            (long) diskReserve << 20,
            scrubRows,
            !isNotExpiring,
            membership,
            settings,
            levelMax,
            teaching.chaos,
            new CatalogueFlags(teaching.demo, providers.givenMode()),
            region);
    stripe.ifPresent(access -> LOG.info("{} takes online payments through {}", place.name, access));
    mailServer.ifPresent(server -> LOG.info("{} sends mail through {}", place.name, server));
    Optional<PaymentProvider> payments =
        stripe.map(access -> new StripeProvider(access, configuration.clusterKey().clusterId()));
    return new ReplicaProcess(
        configuration,
        targets,
        replica -> {
          payments.ifPresent(replica::payThrough);
          Optional.ofNullable(stripeUrl).ifPresent(replica::useStandIn);
          mailServer.map(SmtpSender::new).ifPresent(replica::mailThrough);
        });
  }

  private Map<String, HostPort> peerTargets(String name) {
    Map<String, HostPort> targets = new TreeMap<>();
    for (String peer : peers) {
      String[] parts = peer.split("=", 2);
      require(
          parts.length == 2 && ReplicaConfiguration.NAME.matcher(parts[0]).matches(),
          "--peers takes NAME=HOST:PORT, not '" + peer + "'");
      require(
          !parts[0].equals(name) && !targets.containsKey(parts[0]),
          "--peers names '" + parts[0] + "', which is this replica manager or is listed twice");
      try {
        targets.put(parts[0], HostPort.parse(parts[1]));
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException("--peers: " + e.getMessage(), e);
      }
    }
    return targets;
  }

  private void checkNumbers() {
    require(diskReserve >= 0, "--disk-reserve must be a number of MiB, 0 for none");
    require(
        levelMax >= FeatureLevel.FLOOR && levelMax <= FeatureLevel.KNOWN,
        "--level-max must be "
            + FeatureLevel.FLOOR
            + " or "
            + FeatureLevel.KNOWN
            + ": remove the option (serve: --level-max none)");
    require(scrubRows >= 0, "--scrub-rows must be a number of rows per second, 0 for none");
    require(
        fanOut >= 1 && fanOut <= FAN_OUT_MAX,
        "--fan-out must be a number from 1 to " + FAN_OUT_MAX);
  }

  private ReplicaConfiguration.Membership membership(Place place) {
    place.advertised.ifPresent(
        address ->
            require(
                !PeerAddresses.isWildcard(address),
                "--advertise must be an address that other members can reach, not " + address));
    return new ReplicaConfiguration.Membership(place.advertised, place.join, fanOut);
  }

  private Optional<Region> region(boolean isDemo) {
    if (country == null) {
      require(timeZone == null, "--time-zone needs --country");
      return Optional.empty();
    }
    require(
        !isDemo,
        "--country does not go with --catalogue demo, because the demo has its own region");
    try {
      return Optional.of(Region.of(country, timeZone));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          (Region.isCountry(country) ? "--time-zone: " : "--country: ") + e.getMessage(), e);
    }
  }

  private Optional<StripeCredentials> stripeAccess() {
    if (stripeUrl != null) {
      var unused = StripeCredentials.baseUrl(stripeUrl); // refuses a wrong URL also without a key
    }
    return Optional.ofNullable(stripeKeyFile).map(file -> StripeCredentials.read(file, stripeUrl));
  }

  private static void require(boolean isMet, String message) {
    if (!isMet) {
      throw new IllegalArgumentException(message);
    }
  }
}

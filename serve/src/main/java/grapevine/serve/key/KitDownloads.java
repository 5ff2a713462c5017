package grapevine.serve.key;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import grapevine.common.region.Translator;
import grapevine.common.time.HostClock;
import grapevine.common.upkeep.RetryTimer;
import grapevine.database.StateFile;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.office.RecordKitDownload;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.replica.RunningReplica;
import grapevine.replica.input.InternalUpdateSubmitter;
import grapevine.serve.problems.OperatorAlerts;
import grapevine.serve.problems.ProblemMonitor;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Audits each download of the emergency kit, and tells the other operators. A failing shop needs
 * its kit most, so a download waits for neither. It stays in a file until both are done; the audit
 * log needs a majority. Thread-safe.
 */
public final class KitDownloads {
  private static final int WAITING_MAX = 100;
  private static final Duration PAUSE = Duration.ofSeconds(10);
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm");
  private static final Logger LOG = LoggerFactory.getLogger(KitDownloads.class);

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Download(String id, @Nullable String by, long atMillis) {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Waiting(List<Download> unaudited, List<Download> untold) {}

  private final RunningReplica replica;
  private final BooleanSupplier mayAlert;
  private final String shopUrl;
  private final HostClock clock;
  private final StateFile<Waiting> file;
  private final List<Download> unaudited = new ArrayList<>();
  private final List<Download> untold = new ArrayList<>();
  private final List<Runnable> jobs = new ArrayList<>();

  // Each belongs to one of the two jobs.
  private final InternalUpdateSubmitter updates;
  private final OperatorAlerts operators;
  private final CommittedStateSource states;
  private final RetryTimer retry;

  public KitDownloads(ProblemMonitor.Host host, RunningReplica replica, BooleanSupplier mayAlert) {
    this.replica = replica;
    this.mayAlert = mayAlert;
    shopUrl = host.settings().publicUrl();
    clock = replica.scheduler().clock();
    updates = new InternalUpdateSubmitter(replica.queue());
    operators = new OperatorAlerts(replica, host.key(), shopUrl);
    states = replica.readers().get();
    retry = new RetryTimer(Duration.ofSeconds(30), Duration.ofHours(1));
    file = new StateFile<>(host.data().resolve("kit-downloads.json"), Waiting.class);
    file.read()
        .ifPresent(
            waiting -> {
              unaudited.addAll(waiting.unaudited);
              untold.addAll(waiting.untold);
            });
  }

  public synchronized void start() {
    Duration first = Duration.ofSeconds(2);
    jobs.add(replica.scheduler().pace("kit-audit", first, this::audit));
    jobs.add(replica.scheduler().pace("kit-alerts", first, this::tell));
  }

  /**
   * Call this before the kit is given out.
   *
   * @param by the operator's account; null for the cluster's credential
   */
  public synchronized void note(@Nullable String by) {
    LOG.info("{} has fetched the emergency kit", by == null ? "the cluster's credential" : by);
    Download download = new Download(UUID.randomUUID().toString(), by, clock.millis());
    add(download, unaudited);
    add(download, untold);
    save();
    jobs.forEach(Runnable::run);
  }

  /** A full list takes only new people, so nobody can hide behind many downloads. */
  static void add(Download download, List<Download> waiting) {
    if (waiting.size() < WAITING_MAX
        || waiting.stream().noneMatch(other -> Objects.equals(other.by, download.by))) {
      waiting.add(download);
    }
  }

  private Duration audit() throws InterruptedException {
    for (Download download : copyOf(unaudited)) {
      if (updates
          .force(new RecordKitDownload(download.id, download.by, download.atMillis))
          .isEmpty()) {
        break;
      }
      remove(download, unaudited);
    }
    return PAUSE;
  }

  private Duration tell() {
    for (Download download : copyOf(untold)) {
      if (!retry.isDue(clock.nanos()) || !mayAlert.getAsBoolean()) {
        break;
      }
      if (operators.tellOthers(download.by, translator -> message(download, translator))) {
        retry.reset();
        remove(download, untold);
      } else {
        retry.failed(clock.nanos());
      }
    }
    return PAUSE;
  }

  private OperatorAlerts.Message message(Download download, Translator translator) {
    String by = download.by;
    String who =
        by == null
            ? translator.text("Someone with the cluster credential", Map.of())
            : states
                .newest(state -> new FactReader(state, false).account(by))
                .filter(account -> !account.hasLostName())
                .map(Account::name)
                .orElse(by);
    Map<String, ?> values =
        Map.of(
            "who", who,
            "host", String.valueOf(URI.create(shopUrl).getHost()),
            "time",
                TIME.format(
                    Instant.ofEpochMilli(download.atMillis).atZone(translator.region().zone())));
    String title = translator.text("Emergency kit downloaded at {{host}}", values);
    String text =
        translator.text(
            "{{who}} downloaded the emergency kit on {{time}}. It gives full control of the shop. If that is not right, revoke the kit in the office, under Settings, Backups.",
            values);
    return new OperatorAlerts.Message(
        title,
        text,
        title,
        "%s\n%s/office#/backups\n\n%s\n"
            .formatted(
                text,
                shopUrl,
                translator.text("You get this email because you are an operator of this shop.")));
  }

  private synchronized List<Download> copyOf(List<Download> waiting) {
    return List.copyOf(waiting);
  }

  private synchronized void remove(Download download, List<Download> waiting) {
    waiting.remove(download);
    save();
  }

  private void save() {
    file.write(new Waiting(List.copyOf(unaudited), List.copyOf(untold)));
  }
}

package grapevine.serve;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.machine.OfficeCall;
import grapevine.common.net.OutboundDestination;
import grapevine.common.region.Language;
import grapevine.common.region.Phrase;
import grapevine.common.security.ClusterKey;
import grapevine.common.time.HostClock;
import grapevine.common.upkeep.BackupState;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.connections.Connections;
import grapevine.ordering.connections.Safeguards;
import grapevine.ordering.connections.SetSafeguards;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.ordering.text.TextCleaner;
import grapevine.ordering.webhooks.WebhookStorageSchema;
import grapevine.replica.RunningReplica;
import grapevine.replica.endpoint.MachineEndpoint;
import grapevine.replica.input.InternalUpdateSubmitter;
import grapevine.serve.backup.BackupChoice;
import grapevine.serve.backup.BackupFailure;
import grapevine.serve.backup.BackupJob;
import grapevine.serve.backup.BackupRepository;
import grapevine.serve.backup.EmergencyKit;
import grapevine.serve.key.KeyChanger;
import grapevine.serve.key.KitDownloads;
import grapevine.serve.key.Revocation;
import grapevine.serve.problems.AlertJob;
import grapevine.serve.problems.MachineReport;
import grapevine.serve.problems.OperatorAlerts;
import grapevine.serve.problems.Problem;
import grapevine.serve.problems.ProblemMonitor;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Answers the office and the commands about problems and backups. Thread-safe. */
final class OfficeService {
  private final ProblemMonitor.Host host;
  private final BackupJob backups;
  private final ProblemMonitor monitor;
  private final KeyChanger keys;
  private final KitDownloads downloads;
  private final CommittedStateSource states;
  private final InternalUpdateSubmitter updates;
  private final HostClock clock;

  // A change waits for the destination on a thread of the HTTP server, so only one runs at a time.
  private final ReentrantLock changing = new ReentrantLock();

  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Problems(
      boolean available, List<Problem> problems, AlertJob.Reach alerts, @Nullable String pingUrl) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Backups(
      boolean available,
      boolean declined,
      String sshPublicKey,
      @Nullable Chosen settings,
      @Nullable Progress progress,
      @Nullable Revocation revocation) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Chosen(
      String destination,
      @Nullable String accessKeyId,
      boolean hasSecret,
      @Nullable String region,
      int keepDays,
      boolean kitSaved) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Progress(
      @Nullable String savedAt,
      @Nullable String lastBackupAt,
      long lastBackupBytes,
      long intervalSeconds,
      @Nullable String restoredAt,
      boolean drilling) {}

  record Kit(String text) {}

  record Operators(List<String> names) {}

  OfficeService(
      ProblemMonitor.Host host,
      RunningReplica replica,
      BackupJob backups,
      ProblemMonitor monitor,
      KeyChanger keys,
      KitDownloads downloads) {
    this.keys = keys;
    this.downloads = downloads;
    this.host = host;
    this.backups = backups;
    this.monitor = monitor;
    states = replica.readers().get();
    updates = new InternalUpdateSubmitter(replica.queue());
    clock = replica.scheduler().clock();
  }

  MachineReport report() {
    return monitor.report();
  }

  Object answer(OfficeCall call) throws MachineEndpoint.Refused {
    Language language =
        Optional.ofNullable(call.language()).flatMap(Language::find).orElseGet(Language::english);
    try {
      return switch (call.kind()) {
        case PROBLEMS -> problems(language);
        case BACKUPS -> backups(language);
        case REVOKE_KIT -> backups(keys.replaceKey(call.by()), language);
        case OPERATORS -> operators();
        case OLD_BACKUPS_DELETED ->
            confirmDeleted(Objects.requireNonNull(call.backups()), language);
        case DRILL -> drill(language);
        case SET_PING, SET_BACKUPS, DECLINE_BACKUPS, KIT -> change(call, language);
      };
    } catch (BackupFailure e) {
      throw new MachineEndpoint.Refused(e.phrase().in(language));
    } catch (IllegalArgumentException | IOException e) {
      throw new MachineEndpoint.Refused(Phrase.of(e).in(language));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new MachineEndpoint.Refused("The machine is stopping. Try again.");
    }
  }

  private Object change(OfficeCall call, Language language)
      throws BackupFailure, IOException, InterruptedException {
    if (!changing.tryLock()) {
      throw new IOException("Another change is being checked just now. Try again in a moment.");
    }
    try {
      Safeguards before = stored();
      if (call.kind() == OfficeCall.Kind.KIT) {
        return kit(before, call, language);
      }
      if (call.kind() == OfficeCall.Kind.SET_PING) {
        store(before.withPingUrl(pingUrl(call.pingUrl())), call);
        return problems(language);
      }
      store(
          before.withBackups(call.backups() == null ? null : tried(call.backups(), before)), call);
      backups.lookSoon();
      return backups(language);
    } finally {
      changing.unlock();
    }
  }

  /** Only a destination that works is stored. */
  private Safeguards.Backups tried(OfficeCall.BackupEdit edit, Safeguards before)
      throws BackupFailure, InterruptedException {
    Safeguards.Backups wanted =
        BackupChoice.of(edit, before.backups(), host.key().secretBox(), host.data());
    new BackupRepository(host.data(), EmergencyKit.of(wanted, host.key())).createIfMissing();
    return wanted;
  }

  private @Nullable String pingUrl(@Nullable String typed) {
    String url = TextCleaner.plain(Objects.requireNonNullElse(typed, "")).strip();
    if (url.isEmpty()) {
      return null;
    }
    OutboundDestination.ofUrl(url)
        .requireAllowed(read(state -> WebhookStorageSchema.in(state).exceptions()));
    return url;
  }

  /** The kit is given even if that cannot be noted, because a failing shop needs it most. */
  private Kit kit(Safeguards before, OfficeCall call, Language language)
      throws BackupFailure, IOException, InterruptedException {
    Safeguards.Backups chosen = chosen(before);
    LocalDate today =
        LocalDate.ofInstant(
            clock.instant(), read(state -> new FactReader(state, false).region().zone()));
    Kit kit =
        new Kit(
            EmergencyKit.of(chosen, host.key()).text(host.settings().publicUrl(), today, language));
    downloads.note(call.by());
    // During a change of the key, this kit may be revoked already.
    if (!chosen.kitSaved() && !keys.isChanging()) {
      var unused = isStored(before.withBackups(chosen.withKitSaved(true)), call);
    }
    return kit;
  }

  private Backups confirmDeleted(OfficeCall.BackupEdit edit, Language language) throws IOException {
    String destination = Objects.requireNonNullElse(edit.destination(), "");
    if (!backups.formerDestinationsWithBackups().contains(destination)) {
      throw new IOException(
          "The shop lists no old backups there. Copy the command from 'grapevine doctor'.");
    }
    backups.formerDestinations().update(known -> known.withDeleted(destination));
    return backups(language);
  }

  private Backups drill(Language language) throws IOException {
    chosen(stored());
    backups.drillSoon();
    return backups(language);
  }

  private static Safeguards.Backups chosen(Safeguards stored) throws IOException {
    return Optional.ofNullable(stored.backups())
        .orElseThrow(() -> new IOException("Choose a destination for the backups first."));
  }

  private void store(Safeguards next, OfficeCall call) throws IOException, InterruptedException {
    if (!isStored(next, call)) {
      throw new IOException(
          "The change is not confirmed. It needs more than half of the machines, all on this release. Try again.");
    }
  }

  private boolean isStored(Safeguards next, OfficeCall call) throws InterruptedException {
    return updates
        .forceAudited(new SetSafeguards(next), call.by(), clock.millis())
        .filter(ForcedResult.Done.class::isInstance)
        .isPresent();
  }

  private Problems problems(Language language) {
    return new Problems(
        true,
        monitor.refresh().stream().map(problem -> problem.in(language)).toList(),
        monitor.reach(),
        stored().pingUrl());
  }

  private synchronized Operators operators() {
    return new Operators(OperatorAlerts.operatorsIn(states).stream().map(Account::name).toList());
  }

  private Backups backups(Language language) throws IOException {
    return backups(host.key(), language);
  }

  private Backups backups(ClusterKey key, Language language) throws IOException {
    Connections connections = read(Connections::in);
    Revocation revocation =
        Revocation.of(key, connections, host.settings(), clock.instant(), language).orElse(null);
    Safeguards stored = connections.safeguardsOrNone();
    Safeguards.Backups chosen = stored.backups();
    String publicKey = EmergencyKit.sshPublicKey(EmergencyKit.passwordOf(key));
    if (chosen == null) {
      return new Backups(true, stored.declined(), publicKey, null, null, revocation);
    }
    BackupState state = backups.state().about(chosen.destination());
    return new Backups(
        true,
        false,
        publicKey,
        new Chosen(
            chosen.destination(),
            chosen.accessKeyId(),
            chosen.secret() != null,
            chosen.region(),
            chosen.keepDays(),
            chosen.kitSaved()),
        new Progress(
            time(state.savedMillis()),
            time(state.last().atMillis()),
            state.last().bytes(),
            state.last().intervalSeconds(),
            time(state.drill().passedMillis()),
            backups.isDrillWanted()),
        revocation);
  }

  private static @Nullable String time(long millis) {
    return millis == 0 ? null : Rfc3339.ofMillis(millis);
  }

  private Safeguards stored() {
    return read(Connections::in).safeguardsOrNone();
  }

  private synchronized <T> T read(CommittedStateSource.Reading<T> reading) {
    return states.newest(reading);
  }
}

package grapevine.serve.backup;

import grapevine.common.InvalidJsonException;
import grapevine.common.Json;
import grapevine.common.machine.MachineSettings;
import grapevine.common.region.Translator;
import grapevine.database.ClusterRestore;
import grapevine.database.DamagedRecordException;
import grapevine.database.DatabaseChanges;
import grapevine.database.DatabaseRefusedException;
import grapevine.database.DurableFiles;
import grapevine.database.Folders;
import grapevine.database.ReplicaDatabase;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.erasure.ErasureList;
import grapevine.ordering.erasure.ErasureListFormat;
import grapevine.ordering.payments.Reconciliation;
import grapevine.ordering.payments.StartReconciliation;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.WorkListEntry;
import grapevine.ordering.state.WorkListRange;
import grapevine.protocol.MemberId;
import grapevine.replica.photo.PhotoRestorer;
import grapevine.replica.start.ClusterJoin;
import grapevine.serve.host.ShopDirectory;
import grapevine.serve.host.StoredOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * A data directory that was made from a backup. Nothing in it has been started, so it has sent no
 * mail and called nobody.
 *
 * @param atMillis when the backup was made
 * @param lateRecords how many records the backup held that its machine had not executed yet
 * @param repeatedErasures how many erasures came after the backup
 */
public record RestoredShop(
    ShopDirectory directory,
    MachineSettings settings,
    long atMillis,
    int lateRecords,
    int repeatedErasures,
    PhotoRestorer photos) {
  private static final int ACCOUNTS_MAX = 10_000;

  /**
   * Writes everything but the settings, whose file marks a directory as a shop.
   *
   * @param work for the fetched files; it is deleted afterwards
   * @param erasures those of a newer backup
   */
  static RestoredShop from(
      BackupRepository repository, String id, Path work, ErasureList erasures, ShopDirectory target)
      throws BackupFailure, InterruptedException, IOException {
    try {
      Folders.delete(work);
      repository.fetch(id, work);
      return from(new BackupFiles(work), erasures, target);
    } catch (DamagedRecordException
        | DatabaseRefusedException
        | InvalidJsonException
        | NoSuchFileException e) {
      throw damaged(String.valueOf(e.getMessage()));
    } finally {
      Folders.delete(work);
    }
  }

  private static BackupFailure damaged(String finding) {
    return new BackupFailure(
        BackupFailure.Kind.DAMAGED,
        "The backup has damaged data, or is of a newer release ("
            + finding
            + "). Check that this machine has the newest release.");
  }

  private static RestoredShop from(BackupFiles files, ErasureList erasures, ShopDirectory target)
      throws IOException, BackupFailure {
    BackupFiles.Manifest manifest =
        Json.read(Files.readAllBytes(files.manifest()), BackupFiles.Manifest.class);
    MachineSettings old =
        Json.read(
            Files.readAllBytes(files.root().resolve(MachineSettings.FILE)), MachineSettings.class);
    ErasureList all =
        erasures.plus(ErasureListFormat.read(files.root().resolve(BackupFiles.ERASURES)).list());
    DatabaseChanges.apply(files.changes(), files.snapshot());
    ClusterRestore cluster =
        ClusterRestore.prepare(
            files.snapshot(),
            files.root().resolve("prepared.db"),
            all,
            reconciliations(manifest.atMillis()));
    if (manifest.digest() != null && manifest.digest() != cluster.backupDigest()) {
      throw damaged("its digest differs from the one that the shop had");
    }
    Files.delete(files.snapshot());
    Files.createDirectories(target.path());
    MachineSettings settings =
        old.withNumber(1)
            .with(Map.of(StoredOptions.JOIN, "none"))
            .with(copyOptionFiles(files, old, target));
    cluster.plant(
        target.replica(settings),
        new MemberId(settings.replicaManager(), ClusterJoin.randomIncarnation()));
    PhotoRestorer photos =
        PhotoRestorer.plantFromFiles(
            files.root().resolve(old.replicaManager()), target.path(), settings.replicaManager());
    target.saveKey(Files.readString(files.root().resolve(MachineSettings.KEY_FILE)));
    copyCertificates(
        files.root().resolve(BackupFiles.CERTIFICATES),
        target.path().resolve(BackupFiles.CERTIFICATES));
    return new RestoredShop(
        target,
        settings,
        manifest.atMillis(),
        cluster.executed(),
        cluster.repeated().erasures(),
        photos);
  }

  /** The restored shop then compares its books with Stripe's as soon as it starts. */
  private static ClusterRestore.Steps reconciliations(long atMillis) {
    Set<String> started = new TreeSet<>();
    return state ->
        stripeAccounts(state).stream()
            .filter(started::add)
            .findFirst()
            .map(account -> new StartReconciliation(account, atMillis));
  }

  /** As in {@link CheckoutParameters}; none if the shop has never taken online payments. */
  static Set<String> stripeAccounts(CommittedState state) throws CommittedState.Outdated {
    Set<String> accounts = new TreeSet<>();
    if (Boolean.TRUE.equals(new FactReader(state, false).settings().onlinePayments())) {
      accounts.add("");
    }
    WorkListRange all =
        new WorkListRange(IndexKeys.ofComparisons(), ListCursor.START, Long.MIN_VALUE, true);
    for (WorkListEntry entry : state.listed(all, ACCOUNTS_MAX)) {
      accounts.add(state.fact(entry, Reconciliation.class).account());
    }
    return accounts;
  }

  /** Returns the options with their new paths. */
  private static Map<String, String> copyOptionFiles(
      BackupFiles files, MachineSettings old, ShopDirectory target) throws IOException {
    Map<String, String> options = new TreeMap<>();
    for (String option : old.options().keySet()) {
      if (option.endsWith("-file")) {
        options.put(option, target.keepFileOf(option, files.fileOf(option)).toString());
      }
    }
    return options;
  }

  private static void copyCertificates(Path from, Path to) throws IOException {
    if (Files.isDirectory(from)) {
      Files.createDirectories(to);
      for (Path file : DurableFiles.list(from, "*.pem")) {
        DurableFiles.write(to.resolve(file.getFileName()), Files.readAllBytes(file));
      }
    }
  }

  /** For amounts and times as the shop writes them. */
  public Translator translator() {
    return Translator.english(
        read(states -> states.newest(state -> new FactReader(state, false).region())));
  }

  /** Opens the database, and works on it with a reader. */
  <T> T read(Function<CommittedStateSource, T> work) {
    try (ReplicaDatabase database =
            ReplicaDatabase.open(
                directory.replica(settings), settings.replicaManager(), () -> MemberId.UNMET);
        CommittedStateSource states = database.newReader()) {
      return work.apply(states);
    }
  }
}

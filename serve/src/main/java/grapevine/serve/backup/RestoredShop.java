package grapevine.serve.backup;

import grapevine.common.Json;
import grapevine.common.machine.MachineSettings;
import grapevine.common.region.Region;
import grapevine.common.region.Translator;
import grapevine.common.upkeep.Generation;
import grapevine.database.ClusterRestore;
import grapevine.database.DurableFiles;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.access.RestoredAccess;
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
import grapevine.serve.join.MachineAdmission;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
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
    Generation generation,
    long atMillis,
    int lateRecords,
    int repeatedErasures,
    RestoredAccess access,
    PhotoRestorer photos) {
  private static final int ACCOUNTS_MAX = 10_000;

  /**
   * What a restore takes from newer backups than the one that it restores.
   *
   * @param key the text of the key file; empty to keep the backup's own
   * @param generation the restored data gets this number, or a higher one
   */
  record Updates(ErasureList erasures, Optional<String> key, long generation) {
    static final Updates NONE = new Updates(ErasureList.EMPTY, Optional.empty(), 0);
  }

  /**
   * Writes everything but the settings, whose file marks a directory as a shop.
   *
   * @param work for the fetched files, which are a backup of the restored data afterwards. The
   *     caller deletes them
   */
  static RestoredShop from(
      BackupRepository repository,
      String id,
      BackupFiles work,
      Updates updates,
      ShopDirectory target)
      throws BackupFailure, InterruptedException, IOException {
    return FetchedBackup.open(
        repository, id, "", work, manifest -> from(work, manifest, updates, target));
  }

  private static RestoredShop from(
      BackupFiles files, BackupFiles.Manifest manifest, Updates updates, ShopDirectory target)
      throws IOException, BackupFailure {
    MachineSettings old =
        Json.read(
            Files.readAllBytes(files.root().resolve(MachineSettings.FILE)), MachineSettings.class);
    ErasureListFormat own = ErasureListFormat.read(files.root().resolve(BackupFiles.ERASURES));
    ErasureList erasures = updates.erasures.plus(own.list());
    Path prepared = files.root().resolve("prepared.db");
    ClusterRestore cluster =
        ClusterRestore.prepare(
            files.snapshot(),
            prepared,
            erasures,
            reconciliations(manifest.atMillis()),
            updates.generation,
            UUID.randomUUID().toString());
    if (manifest.digest() != null && manifest.digest() != cluster.backupDigest()) {
      throw FetchedBackup.damaged("its digest differs from the one that the shop had");
    }
    Files.delete(files.snapshot());
    Files.createDirectories(target.path());
    MachineSettings settings = onNewMachine(old).with(copyOptionFiles(files, old, target));
    MemberId founder = new MemberId(settings.replicaManager(), ClusterJoin.randomIncarnation());
    cluster.plant(target.replica(settings), founder);
    files.replaceData(
        prepared,
        manifest.withDigest(cluster.digest()),
        new ErasureListFormat(own.clusterId(), erasures));
    if (updates.key.isPresent()) {
      Files.writeString(files.root().resolve(MachineSettings.KEY_FILE), updates.key.get());
    }
    PhotoRestorer photos =
        PhotoRestorer.plantFromFiles(
            files.root().resolve(old.replicaManager()), target.path(), settings.replicaManager());
    target.saveKey(Files.readString(files.root().resolve(MachineSettings.KEY_FILE)));
    copyCertificates(
        files.root().resolve(BackupFiles.CERTIFICATES),
        target.path().resolve(BackupFiles.CERTIFICATES));
    Path former = files.root().resolve(FormerDestinationsFile.NAME);
    if (Files.exists(former)) {
      DurableFiles.write(
          target.path().resolve(FormerDestinationsFile.NAME), Files.readAllBytes(former));
    }
    return new RestoredShop(
        target,
        settings,
        new Generation(cluster.generation(), founder.toString()),
        manifest.atMillis(),
        cluster.executed(),
        cluster.repeated().erasures(),
        cluster.access(),
        photos);
  }

  /**
   * The old machine's address is gone, and the restored shop does not know which codes were used.
   */
  private static MachineSettings onNewMachine(MachineSettings old) {
    boolean isLocal = old.replicaListen().equals(old.localReplica());
    return old.withNumber(1)
        .with(Map.of(StoredOptions.JOIN, "none"))
        .with(Map.of(MachineAdmission.CODES_FROM, Long.toString(System.currentTimeMillis())))
        .with(isLocal ? Map.of() : Map.of(MachineSettings.ADVERTISE, "none"));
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
    return Translator.english(region());
  }

  Region region() {
    return read(states -> states.newest(state -> new FactReader(state, false).region()));
  }

  /** Opens the database, and works on it with a reader. */
  <T> T read(Function<CommittedStateSource, T> work) {
    return ShopData.read(directory, settings, work);
  }
}

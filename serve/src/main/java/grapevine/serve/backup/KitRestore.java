package grapevine.serve.backup;

import grapevine.common.machine.MachineSettings;
import grapevine.common.security.ClusterKey;
import grapevine.common.upkeep.Backup;
import grapevine.common.upkeep.Lineage;
import grapevine.common.upkeep.RestorePlan;
import grapevine.common.upkeep.RunClock;
import grapevine.database.Folders;
import grapevine.ordering.erasure.ErasureList;
import grapevine.ordering.erasure.ErasureListFormat;
import grapevine.serve.host.ShopDirectory;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Brings a shop back from its emergency kit, as the {@link RestorePlan} says. For one use. */
public final class KitRestore implements AutoCloseable {
  /** In the target; a restore that was interrupted leaves it behind. */
  public static final String WORK = "restoring";

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ssxxx", Locale.ROOT);

  private final EmergencyKit kit;
  private final ShopDirectory target;
  private final @Nullable ShopDirectory localShop;
  private final boolean isTemporary;
  private final Consumer<String> say;
  private final BackupRepository repository;
  private final BackupFiles fetched;
  private List<Backup> backups = List.of();
  private boolean hasFallenBack;
  private boolean isRevoked;

  /**
   * Where the backups are.
   *
   * @param localShop the directory whose own {@link LocalBackups} they are; null for a destination
   */
  public record Source(EmergencyKit kit, @Nullable ShopDirectory localShop) {
    public static Source local(ShopDirectory shop) throws BackupFailure {
      if (!LocalBackups.existIn(shop.path())) {
        throw new BackupFailure(
            shop
                + " has no local backups. The first comes five minutes after the start, and needs the program restic. If the shop has a destination, restore with --kit.");
      }
      return new Source(LocalBackups.kitOf(shop.path()), shop);
    }
  }

  /**
   * @param say prints a line for the operator
   */
  public KitRestore(Source source, ShopDirectory target, Consumer<String> say) throws IOException {
    this(source, target, false, say);
  }

  private KitRestore(Source source, ShopDirectory target, boolean isTemporary, Consumer<String> say)
      throws IOException {
    kit = source.kit;
    localShop = source.localShop;
    this.target = target;
    this.isTemporary = isTemporary;
    this.say = say;
    repository = new BackupRepository(Files.createDirectories(work()), kit);
    fetched = new BackupFiles(work().resolve("fetched"));
  }

  /** Restores into a temporary folder. Closing it deletes the shop. */
  public static KitRestore temporary(Source source, Consumer<String> say) throws IOException {
    Path folder = Files.createTempDirectory("grapevine-restore");
    return new KitRestore(source, new ShopDirectory(folder), true, say);
  }

  public static String describe(Backup backup) {
    String text = TIME.format(backup.time());
    return backup.time().getZone().equals(ZoneOffset.UTC) ? text.replace("+00:00", " UTC") : text;
  }

  /** The latest date first. */
  public List<Backup> list() throws BackupFailure, InterruptedException {
    BackupListing listing = repository.list();
    isRevoked = !listing.notices().isEmpty();
    if (isRevoked) {
      String revoked =
          "This kit was revoked on %s. Later backups need the kit that was saved after that."
              .formatted(describe(listing.notices().get(0)));
      if (listing.backups().isEmpty()) {
        throw new BackupFailure(revoked);
      }
      warnOfFallback(revoked);
    }
    if (!listing.isComplete()) {
      warnOfFallback("A backup is so damaged that its time is unknown. It may be the newest.");
    }
    if (listing.backups().isEmpty()) {
      throw new BackupFailure(
          kit.destination().text()
              + " has no backups yet. If the first backup is still running, try again when it has finished. Otherwise, check that this is the newest kit.");
    }
    return listing.backups();
  }

  /**
   * Falls back to an earlier backup if one is damaged, and says so. It writes nothing to the
   * repository.
   *
   * @param wanted empty for the newest backup
   */
  public RestoredShop run(Optional<RestoreTime> wanted, Instant now)
      throws BackupFailure, InterruptedException, IOException {
    backups = list();
    Map<Backup, BackupFailure> unread = inspect(now);
    RestorePlan plan =
        wanted.isEmpty()
            ? RestorePlan.ofNewest(backups)
            : RestorePlan.at(wanted.get().in(backups.get(0).time().getZone(), now), backups);
    if (plan.backup().isEmpty()) {
      throw new BackupFailure(
          "The oldest backup is of %s. Choose a time from --list, with its seconds."
              .formatted(describe(backups.get(backups.size() - 1))));
    }
    if (wanted.isEmpty()) {
      passOver(unread, plan.backup().get());
    } else {
      backups.stream()
          .filter(later -> wanted.get().namesMinuteOf(later.time(), now))
          .findFirst()
          .ifPresent(
              later ->
                  say.accept(
                      "The backup of %s is seconds too late for this time. If you want that one, restore again with its seconds."
                          .formatted(describe(later))));
    }
    Optional<String> key = newestKey();
    while (true) {
      Backup backup = plan.backup().orElseThrow();
      RestoredShop.Updates updates =
          new RestoredShop.Updates(
              erasuresBeside(backup), key, RestorePlan.nextGeneration(backups));
      say.accept("Restoring the backup of " + describe(backup) + " ...");
      try {
        return RestoredShop.from(repository, backup.id(), fetched, updates, target);
      } catch (BackupFailure e) {
        if (!plan.fallBack(e.forPlan())) {
          throw e;
        }
        warnOfFallback("That backup is damaged, so an earlier one is used. " + e.reason());
      }
    }
  }

  /** Whether the restore has taken earlier data than the operator expects. */
  public boolean hasFallenBack() {
    return hasFallenBack;
  }

  public boolean isRevoked() {
    return isRevoked;
  }

  /** Makes the restored data the first backup of its generation, which stops the old server. */
  public void record(RestoredShop shop) throws BackupFailure, IOException, InterruptedException {
    MachineSettings old = MachineSettings.read(fetched.root()).orElseThrow();
    Backup.Label label = new Backup.Label(shop.generation(), 0, RunClock.after(backups));
    var unused =
        new BackupRepository(fetched.root(), kit)
            .send(
                shop.settings().label(),
                fetched.toSend(old),
                Folders.bytes(fetched.root()),
                BackupListing.tagsOf(label, shop.region().zone(), target.key().revision()));
  }

  @Override
  public void close() throws IOException {
    Folders.delete(isTemporary ? target.path() : work());
  }

  private Path work() {
    return target.path().resolve(WORK);
  }

  private void warnOfFallback(String reason) {
    hasFallenBack = true;
    say.accept("WARNING: " + reason);
  }

  /** Labels the unlabelled backups that may be the newest. Returns the unreadable ones. */
  private Map<Backup, BackupFailure> inspect(Instant now)
      throws BackupFailure, InterruptedException, IOException {
    List<Backup> all = new ArrayList<>(backups);
    Map<Backup, BackupFailure> unread = new LinkedHashMap<>();
    for (Backup backup : RestorePlan.toInspect(backups, now)) {
      try {
        Lineage shop = FetchedBackup.lineage(repository, backup.id(), fetched);
        all.set(all.indexOf(backup), backup.with(shop.labelOf(backup, backups)));
      } catch (BackupFailure e) {
        if (e.forPlan() == RestorePlan.Failure.OTHER) {
          throw e;
        }
        unread.put(backup, e);
      }
    }
    backups = all;
    return unread;
  }

  /** An unreadable backup with a later date may hold newer data than the chosen one. */
  private void passOver(Map<Backup, BackupFailure> unread, Backup chosen) throws BackupFailure {
    for (Map.Entry<Backup, BackupFailure> each : unread.entrySet()) {
      if (each.getKey().time().isAfter(chosen.time())) {
        if (each.getValue().forPlan() == RestorePlan.Failure.NEWER_RELEASE) {
          throw each.getValue();
        }
        warnOfFallback(
            "The backup of %s is damaged, so an earlier one is used. %s"
                .formatted(describe(each.getKey()), each.getValue().reason()));
      }
    }
  }

  /** The backup that is restored brings its own list. */
  private ErasureList erasuresBeside(Backup restored)
      throws BackupFailure, InterruptedException, IOException {
    ErasureList all = localShop == null ? ErasureList.EMPTY : erasuresOf(localShop);
    for (RestorePlan plan : RestorePlan.ofErasureLists(backups)) {
      Backup newest = plan.backup().orElseThrow();
      if (newest.equals(restored)) {
        continue;
      }
      Optional<String> text = fetchText(plan, BackupFiles.ERASURES);
      if (text.isEmpty() || plan.hasFallenBack()) {
        say.accept(
            "WARNING: The erasure list of %s is damaged. If you erased somebody shortly before, erase them again. Do the same for access that you removed."
                .formatted(describe(newest)));
      }
      if (text.isPresent()) {
        byte[] bytes = text.get().getBytes(StandardCharsets.UTF_8);
        all = all.plus(ErasureListFormat.read(new ByteArrayInputStream(bytes)).list());
      }
    }
    return all;
  }

  /** The shop's own list also has what was erased since its last local backup. */
  private ErasureList erasuresOf(ShopDirectory shop) throws IOException {
    Path file = shop.replica(shop.settings().orElseThrow()).resolve(ErasureListFormat.NAME);
    String warning =
        "WARNING: %s %s. If you have lately erased somebody or removed access, do it again.";
    try {
      ErasureListFormat found = ErasureListFormat.read(file);
      found.damage().ifPresent(damage -> say.accept(warning.formatted(file, damage)));
      return found.list();
    } catch (ErasureListFormat.Refused e) {
      say.accept(warning.formatted(file, e.getMessage()));
      return ErasureList.EMPTY;
    }
  }

  /** A backup from before a revocation must not make the revoked kit valid again. */
  private Optional<String> newestKey() throws BackupFailure, InterruptedException, IOException {
    if (localShop != null) {
      return Optional.of(Files.readString(localShop.keyFile()));
    }
    if (!kit.followsRevocation()) {
      return Optional.empty();
    }
    return Optional.of(
        fetchText(RestorePlan.ofNewest(backups), MachineSettings.KEY_FILE)
            .filter(text -> EmergencyKit.passwordOf(ClusterKey.of(text)).equals(kit.password()))
            .orElseThrow(
                () ->
                    new BackupFailure(
                        "No backup that was made since the revocation can be read. Restore with the earlier kit.")));
  }

  /** Empty if it is damaged in all backups of the plan. */
  private Optional<String> fetchText(RestorePlan plan, String path)
      throws BackupFailure, InterruptedException {
    while (true) {
      try {
        return Optional.of(repository.fetchText(plan.backup().orElseThrow().id(), path));
      } catch (BackupFailure e) {
        if (e.forPlan() != RestorePlan.Failure.DAMAGED) {
          throw e;
        }
        if (!plan.fallBack(e.forPlan())) {
          return Optional.empty();
        }
      }
    }
  }
}

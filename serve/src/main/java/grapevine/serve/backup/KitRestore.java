package grapevine.serve.backup;

import grapevine.database.Folders;
import grapevine.ordering.erasure.ErasureList;
import grapevine.ordering.erasure.ErasureListFormat;
import grapevine.serve.host.ShopDirectory;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Brings a shop back from its emergency kit: chooses the backup, and restores it with the newest
 * list of erasures.
 *
 * @param say prints a line for the operator
 */
public record KitRestore(EmergencyKit kit, ShopDirectory target, Consumer<String> say) {
  /** In the target; a restore that was interrupted leaves it behind. */
  public static final String WORK = "restoring";

  private static final int ATTEMPTS_MAX = 5;

  /** The last backup of each day, the newest first. */
  public List<BackupRepository.Backup> days()
      throws BackupFailure, InterruptedException, IOException {
    try {
      return lastOfEachDay(repository().list());
    } finally {
      Folders.delete(work());
    }
  }

  /**
   * Falls back to an earlier backup if one is damaged, and says so.
   *
   * @param day empty for the newest backup
   */
  public RestoredShop run(Optional<LocalDate> day)
      throws BackupFailure, InterruptedException, IOException {
    try {
      BackupRepository repository = repository();
      List<BackupRepository.Backup> all = repository.list();
      List<BackupRepository.Backup> candidates = candidates(all, day);
      ErasureList erasures = newestErasures(repository, all);
      for (int i = 0; ; i++) {
        BackupRepository.Backup backup = candidates.get(i);
        say.accept("Restoring the backup of " + describe(backup) + " ...");
        try {
          return RestoredShop.from(
              repository, backup.id(), work().resolve("fetched"), erasures, target);
        } catch (BackupFailure e) {
          if (i + 1 == candidates.size() || e.kind() != BackupFailure.Kind.DAMAGED) {
            throw e;
          }
          say.accept("WARNING: That backup is damaged, so an earlier one is used. " + e.reason());
        }
      }
    } finally {
      Folders.delete(work());
    }
  }

  /** Deletes what a dry run has restored. */
  public void discard() throws IOException {
    Folders.delete(target.path());
  }

  public static String describe(BackupRepository.Backup backup) {
    return backup
        .time()
        .truncatedTo(ChronoUnit.SECONDS)
        .toString()
        .replace('T', ' ')
        .replace("Z", " UTC");
  }

  private Path work() {
    return target.path().resolve(WORK);
  }

  private BackupRepository repository() throws IOException {
    return new BackupRepository(Files.createDirectories(work()), kit);
  }

  private List<BackupRepository.Backup> candidates(
      List<BackupRepository.Backup> all, Optional<LocalDate> day) throws BackupFailure {
    if (all.isEmpty()) {
      throw new BackupFailure(
          kit.destination().text() + " has no backups. Check that this is the newest kit.");
    }
    List<BackupRepository.Backup> upTo =
        all.stream()
            .filter(backup -> day.isEmpty() || !backup.time().toLocalDate().isAfter(day.get()))
            .toList();
    if (upTo.isEmpty()) {
      throw new BackupFailure(
          "The oldest backup is of "
              + describe(all.get(all.size() - 1))
              + ". Choose a day from --list.");
    }
    // The backups of one day share their snapshot, so one damaged byte can spoil them all.
    return Stream.concat(upTo.stream().limit(2), lastOfEachDay(upTo).stream())
        .distinct()
        .limit(ATTEMPTS_MAX)
        .toList();
  }

  private static List<BackupRepository.Backup> lastOfEachDay(List<BackupRepository.Backup> all) {
    Set<LocalDate> seen = new TreeSet<>();
    return all.stream().filter(backup -> seen.add(backup.time().toLocalDate())).toList();
  }

  /** R30: an earlier backup must not bring back a person who was erased since. */
  private ErasureList newestErasures(BackupRepository repository, List<BackupRepository.Backup> all)
      throws BackupFailure, InterruptedException, IOException {
    List<BackupRepository.Backup> candidates = candidates(all, Optional.empty());
    for (BackupRepository.Backup backup : candidates) {
      try {
        byte[] text =
            repository
                .fetchText(backup.id(), BackupFiles.ERASURES)
                .getBytes(StandardCharsets.UTF_8);
        return ErasureListFormat.read(new ByteArrayInputStream(text)).list();
      } catch (BackupFailure e) {
        say.accept(
            "WARNING: The erasure list of "
                + describe(backup)
                + " cannot be read. If you erased somebody shortly before, erase them again.");
      }
    }
    return ErasureList.EMPTY;
  }
}

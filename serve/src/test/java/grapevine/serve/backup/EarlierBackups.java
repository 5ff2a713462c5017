package grapevine.serve.backup;

import grapevine.common.Json;
import grapevine.common.machine.MachineSettings;
import grapevine.common.upkeep.Backup;
import grapevine.common.upkeep.Generation;
import grapevine.serve.host.ShopDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Makes backups that are dated differently, or are of other releases or generations. */
@NullMarked
public final class EarlierBackups {
  private EarlierBackups() {}

  /** Sends a shop's last backup once more, as that of noon on the given day. */
  public static void repeatLast(Path data, Path kit, LocalDate day) throws Exception {
    send(
        new Restic(data, EmergencyKit.read(kit)),
        day + " 12:00:00",
        new BackupFiles(data).toSend(MachineSettings.read(data).orElseThrow()));
  }

  /**
   * Sends the backup in a folder's "backups" once more, as if another release had made it later.
   */
  public static void repeatAsRelease(Path folder, String release, int level) throws Exception {
    EmergencyKit kit = EmergencyKit.read(folder.resolve("kit.txt"));
    BackupRepository repository = new BackupRepository(folder, kit);
    BackupFiles files = new BackupFiles(folder.resolve("fetched"));
    repository.fetch(repository.list().backups().get(0).id(), "", files.root());
    Files.write(files.manifest(), Json.bytes(new BackupFiles.Manifest(1, null, release, level)));
    new Restic(files.root(), kit)
        .run(Restic.BRIEF, List.of("backup", "--time=2100-01-01 12:00:00", BackupFiles.STAGED));
  }

  /** Adds a backup of a later generation, as a restore on another machine does. */
  public static void recordRestoreElsewhere(Path data, Path repository) throws Exception {
    String password = EmergencyKit.passwordOf(new ShopDirectory(data).key());
    EmergencyKit kit =
        new EmergencyKit(Destination.parse(repository.toString()), null, null, null, password);
    Backup.Label label = new Backup.Label(new Generation(1, "another founder"), 0, 0);
    var unused =
        new BackupRepository(data, kit)
            .send(
                "m1",
                List.of(MachineSettings.FILE),
                0,
                BackupListing.tagsOf(label, ZoneOffset.UTC, 1));
  }

  /** Leaves their data in the repository. */
  public static void forgetAll(Path home, Path kit) throws Exception {
    BackupRepository repository = new BackupRepository(home, EmergencyKit.read(kit));
    repository.forget(repository.list().backups());
  }

  private static void send(Restic restic, String time, List<String> paths) throws Exception {
    restic.run(
        Restic.BRIEF,
        Stream.concat(Stream.of("backup", "--quiet", "--time", time), paths.stream()).toList());
  }
}

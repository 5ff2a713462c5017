package grapevine.serve.backup;

import grapevine.common.Json;
import grapevine.common.machine.MachineSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Makes backups that are dated differently or are of other releases. They have no labels. */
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

  private static void send(Restic restic, String time, List<String> paths) throws Exception {
    restic.run(
        Restic.BRIEF,
        Stream.concat(Stream.of("backup", "--quiet", "--time", time), paths.stream()).toList());
  }
}

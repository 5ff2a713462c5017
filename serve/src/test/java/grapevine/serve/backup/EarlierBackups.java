package grapevine.serve.backup;

import grapevine.common.machine.MachineSettings;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Makes backups that are dated earlier, so that no test has to wait for days. */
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

  static void send(Restic restic, String time, List<String> paths) throws Exception {
    restic.run(
        Restic.BRIEF,
        Stream.concat(Stream.of("backup", "--quiet", "--time", time), paths.stream()).toList());
  }
}

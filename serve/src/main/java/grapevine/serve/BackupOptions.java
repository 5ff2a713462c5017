package grapevine.serve;

import grapevine.common.machine.OfficeCall;
import grapevine.common.tls.ReplicaCaller;
import grapevine.database.DurableFiles;
import grapevine.serve.backup.Destination;
import grapevine.serve.host.ServeFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code serve} that set up backups. The running shop carries them out. */
final class BackupOptions {
  @Option(
      names = "--backup-to",
      paramLabel = "WHERE",
      description =
          "back up to an S3 bucket (with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY), to SFTP (with a key, or GRAPEVINE_SFTP_PASSWORD) or to a folder; 'none' leaves only the local backups")
  private @Nullable String destination;

  @Option(
      names = "--save-kit",
      paramLabel = "FILE",
      description = "write the emergency kit, which a restore needs")
  private @Nullable Path kit;

  @Option(
      names = "--old-backups-deleted",
      paramLabel = "WHERE",
      description = "confirm that you have deleted the backups at a former destination")
  private @Nullable String deletedDestination;

  static final Set<String> NAMES =
      Set.of("--backup-to", "--save-kit", "--old-backups-deleted", "--data");

  boolean isAnyGiven() {
    return destination != null || kit != null || deletedDestination != null;
  }

  /**
   * @throws IllegalArgumentException if the destination cannot be read
   */
  Optional<Destination> destination() {
    return Optional.ofNullable(destination)
        .filter(text -> !text.equals("none"))
        .map(Destination::parse);
  }

  void carryOut(LocalApi api, String dataOption) throws IOException {
    try {
      if (destination != null) {
        choose(api, dataOption);
      }
      if (deletedDestination != null) {
        confirmDeleted(api);
      }
      if (kit != null) {
        requireFolderOf(kit);
        saveKit(
            kit, api.office(OfficeCall.of(OfficeCall.Kind.KIT), OfficeService.Kit.class).text());
      }
    } catch (ReplicaCaller.Refused e) {
      throw new ServeFailure(
          "The shop runs, but its backups are as before. " + e.getMessage() + sshHint(api));
    }
  }

  private void choose(LocalApi api, String dataOption) throws IOException {
    Optional<Destination> wanted = destination();
    if (wanted.isEmpty()) {
      api.office(OfficeCall.of(OfficeCall.Kind.DECLINE_BACKUPS), OfficeService.Backups.class);
      System.out.println(
          "Backups are off, except the local ones on the shop's own disk. Those that were made stay at their destination.");
      return;
    }
    String secret =
        System.getenv(
            wanted.get() instanceof Destination.S3
                ? "AWS_SECRET_ACCESS_KEY"
                : "GRAPEVINE_SFTP_PASSWORD");
    OfficeCall.BackupEdit edit =
        new OfficeCall.BackupEdit(
            destination,
            System.getenv("AWS_ACCESS_KEY_ID"),
            secret,
            System.getenv("AWS_DEFAULT_REGION"),
            null);
    OfficeService.Chosen chosen =
        Objects.requireNonNull(
            api.office(
                    new OfficeCall(OfficeCall.Kind.SET_BACKUPS, null, edit, null, null),
                    OfficeService.Backups.class)
                .settings());
    System.out.println("Backups go to " + chosen.destination() + ".");
    if (kit == null && !chosen.kitSaved()) {
      System.out.println(
          "A restore needs the emergency kit. Save it now: grapevine serve --save-kit kit.txt"
              + dataOption);
    }
  }

  private void confirmDeleted(LocalApi api) throws IOException {
    OfficeCall.BackupEdit where =
        new OfficeCall.BackupEdit(deletedDestination, null, null, null, null);
    api.office(
        new OfficeCall(OfficeCall.Kind.OLD_BACKUPS_DELETED, null, where, null, null),
        OfficeService.Backups.class);
    System.out.println("The shop no longer lists the backups at " + deletedDestination + ".");
  }

  private String sshHint(LocalApi api) throws IOException {
    return destination().filter(Destination.Sftp.class::isInstance).isEmpty()
        ? ""
        : "\nTo log in with a key, add this line to the user's .ssh/authorized_keys:\n"
            + api.office(OfficeCall.of(OfficeCall.Kind.BACKUPS), OfficeService.Backups.class)
                .sshPublicKey();
  }

  /** For a command that has other work to do before it saves the kit. */
  void requireKitPossible(LocalApi api) throws IOException {
    if (kit != null) {
      requireFolderOf(kit);
      OfficeCall call = OfficeCall.of(OfficeCall.Kind.BACKUPS);
      if (api.office(call, OfficeService.Backups.class).settings() == null) {
        throw new ServeFailure(
            "The shop has no destination for backups, so it has no kit. Leave out --save-kit.");
      }
    }
  }

  /** Comes first, because the shop notes that the kit is saved as soon as it gives it out. */
  private static void requireFolderOf(Path kit) {
    Path folder = kit.toAbsolutePath().resolveSibling(".").normalize();
    if (!Files.isDirectory(folder) || !Files.isWritable(folder)) {
      throw new ServeFailure(
          "Cannot write the kit into "
              + folder
              + ". Give --save-kit a file in a folder that exists, and that you can write to.");
    }
  }

  private static void saveKit(Path file, String text) throws IOException {
    DurableFiles.write(file, text);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    System.out.println(
        "The emergency kit is in " + file + ". Move it off this machine, and keep it secret.");
  }
}

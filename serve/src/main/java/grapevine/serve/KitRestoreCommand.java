package grapevine.serve;

import grapevine.common.machine.MachineSettings;
import grapevine.common.net.Http;
import grapevine.database.DurableFiles;
import grapevine.database.StorageFailedException;
import grapevine.protocol.DiskFullException;
import grapevine.serve.StandingOptions.Obstacle;
import grapevine.serve.backup.BackupFailure;
import grapevine.serve.backup.KitRestore;
import grapevine.serve.backup.RestoreTime;
import grapevine.serve.backup.RestoredShop;
import grapevine.serve.backup.Standing;
import grapevine.serve.host.NewDirectory;
import grapevine.serve.host.Programs;
import grapevine.serve.host.ServeFailure;
import grapevine.serve.host.ShopDirectory;
import grapevine.serve.https.NameCheck;
import grapevine.serve.https.SiteHttps;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code grapevine restore --kit}: brings a whole shop back on an empty machine. */
@Command(
    name = "grapevine restore",
    description = {
      "Brings a shop back from its automatic backups, with its name, certificate, settings and logins.",
      "The restored shop replaces the old server, which stops if it ever starts again.",
      "With the Debian package, as root and in /var/lib/grapevine, it also starts the service."
    },
    sortOptions = false,
    footerHeading = "%nExamples:%n",
    footer = {
      "  grapevine restore --kit kit.txt --data /var/lib/grapevine",
      "  grapevine restore --kit kit.txt --copy --at 18:30 --data /root/copy",
      "  grapevine restore --local /var/lib/grapevine --copy --at 18:30 --data /root/copy"
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:restored",
      "1:it has failed; the message says what to do",
      "2:wrong arguments",
      "3:an earlier backup was restored in place of the wanted one; the shop waits for your word"
    })
final class KitRestoreCommand extends ShopCommand {
  private static final Duration PATIENCE = Duration.ofSeconds(3);
  private static final int FALLEN_BACK = 3;

  /** Not the usual port, which a real shop on the same machine may have. */
  private static final String COPY_PORT = "8090";

  @Option(names = "--kit", paramLabel = "FILE", description = "the emergency kit")
  private @Nullable Path kitFile;

  @Option(
      names = "--local",
      paramLabel = "DIR",
      description =
          "instead of a kit, the directory of a shop that has no destination, and so keeps its backups there")
  private @Nullable Path localShop;

  @Option(
      names = "--at",
      arity = "1..3",
      paramLabel = "TIME",
      description =
          "restore the last backup up to this time or day, such as 2027-01-31 18:30, in the shop's time zone (default: the newest backup)")
  private String @Nullable [] at;

  @Option(names = "--list", description = "only list the backups")
  private boolean isList;

  @Option(names = "--json", description = "with --list, print JSON")
  private boolean isJson;

  @Option(
      names = "--copy",
      description =
          "restore a copy into --data, to look at it; it replaces nothing, and calls nobody")
  private boolean isCopy;

  @Option(
      names = "--dry-run",
      description = "only check that the kit works: restore into a temporary folder, and delete it")
  private boolean isDryRun;

  @Override
  int run() throws IOException, InterruptedException {
    if ((kitFile == null) == (localShop == null)) {
      throw wrong("give either --kit FILE or --local DIR");
    }
    Optional<RestoreTime> wanted =
        checked(
            () -> Optional.ofNullable(at).map(words -> RestoreTime.parse(String.join(" ", words))));
    if (isCopy && (data == null || directory().path().equals(SystemdService.USUAL_DIRECTORY))) {
      throw wrong("--copy needs a directory of its own, such as --data /root/copy");
    }
    try {
      KitRestore.Source source = source();
      return isList || isDryRun ? tryOut(source, wanted) : restore(source, wanted);
    } catch (BackupFailure | DiskFullException | StorageFailedException | UncheckedIOException e) {
      return fail(BackupFailure.of(e).reason());
    }
  }

  private KitRestore.Source source() throws IOException, BackupFailure {
    if (localShop == null) {
      return new KitRestore.Source(kitIn(Objects.requireNonNull(kitFile)), null);
    }
    ShopDirectory shop = new ShopDirectory(localShop);
    if (shop.settings().isEmpty()) {
      throw wrong(shop + " holds no shop. Give --local the shop's data directory.");
    }
    return KitRestore.Source.local(shop);
  }

  private int tryOut(KitRestore.Source source, Optional<RestoreTime> wanted)
      throws BackupFailure, IOException, InterruptedException {
    PrintStream messages = isList ? System.err : System.out;
    try (KitRestore restore = KitRestore.temporary(source, messages::println)) {
      if (isList) {
        System.out.print(RestoreReport.list(restore.list(), isJson));
      } else {
        RestoreReport.printData(restore.run(wanted, Instant.now()), false);
        if (restore.isRevoked()) {
          return fail(
              "This kit is revoked, and will soon restore nothing. Use the new one. This was a dry run, so nothing was kept.");
        }
        System.out.println(
            (localShop == null ? "The kit works." : "The backup works.")
                + " This was a dry run, so nothing was kept.");
      }
      return 0;
    }
  }

  @SuppressWarnings("try") // the new directory is only closed, and the lock only held
  private int restore(KitRestore.Source source, Optional<RestoreTime> wanted)
      throws BackupFailure, IOException, InterruptedException {
    ShopDirectory directory = directory();
    requireEmpty(directory);
    ShopDirectory replaced = isCopy ? null : source.localShop();
    if (replaced != null) {
      LocalRestoreSource.requireStopped(replaced);
    }
    String install = !isCopy && SystemdService.needsInstall() ? " --install" : "";
    String start = Programs.grapevine() + " serve" + install + dataOption();
    Consumer<String> progress = System.out::println;
    try (NewDirectory unusedIfRefused = new NewDirectory(directory);
        FileChannel unused =
            directory
                .lock()
                .orElseThrow(
                    () -> new ServeFailure("Another command is using " + directory + "."));
        KitRestore restore = new KitRestore(source, directory, progress)) {
      RestoredShop shop = restore.run(wanted, Instant.now());
      if (isCopy) {
        return keepAsCopy(shop, start);
      }
      Standing standing =
          new Standing(
              restore.hasFallenBack() ? Standing.Kind.UNCONFIRMED : Standing.Kind.REAL,
              0,
              replaced == null ? null : replaced.path().toString(),
              null);
      standing.saveIn(directory.path());
      directory.save(shop.settings());
      RestoreReport.printData(shop, true);
      RestoreReport.printRecovery(shop, dataOption());
      System.out.println(shop.access().requestToCheck());
      RestoreReport.printPayments(shop);
      Optional<Obstacle> obstacle = Obstacle.of(standing, directory.path(), dataOption());
      if (obstacle.isPresent()) {
        System.out.println(obstacle.get().text());
        printDnsStep(shop);
        return FALLEN_BACK;
      }
      if (isOldShopAnswering(shop)) {
        System.out.printf(
            "WARNING: The old shop still answers at %s, so nothing has been replaced yet. Starting this one replaces it, and loses its later orders.%n"
                + "Stop the old one on all its machines, and only then start this one: %s%n"
                + "If you only want to look at the backup, delete %s and restore with --copy.%n",
            shop.settings().publicUrl(), start, directory);
        return 0;
      }
      if (localShop == null) {
        replaceOldShop(restore, shop);
        printDnsStep(shop);
      } else {
        LocalRestoreSource.replaceBy(directory);
        System.out.printf(
            "Never start the old shop again. If it had other machines, erase them. Delete %s once this one works, because erasures do not reach it.%n",
            localShop);
      }
    }
    if (SystemdService.isExpected() && directory.path().equals(SystemdService.USUAL_DIRECTORY)) {
      return ServeMain.serve().execute();
    }
    System.out.println("Start the shop: " + start);
    return 0;
  }

  private int keepAsCopy(RestoredShop shop, String start) throws IOException {
    MachineSettings local = new MachineSettings(1, null, Map.of(MachineSettings.PORT, COPY_PORT));
    new Standing(Standing.Kind.COPY, 0).saveIn(shop.directory().path());
    shop.directory().save(local);
    RestoreReport.printData(shop, false);
    RestoreReport.printRecovery(shop, dataOption());
    System.out.printf(
        "This is a copy. It replaces nothing, makes no backups, and calls neither Stripe nor a mail server.%n"
            + "To look at it at %s, run: %s%n"
            + "It has the logins of that time, unless they were removed since. For a new password, add --reset-password while it runs.%n"
            + "Delete %s afterwards, because erasures do not reach it.%n",
        local.publicUrl(), start, shop.directory());
    return 0;
  }

  /** Storage that can be read but not written, because it is full, must not keep a shop closed. */
  private static void replaceOldShop(KitRestore restore, RestoredShop shop)
      throws IOException, InterruptedException {
    System.out.println("Recording the restore at the backups' destination ...");
    try {
      restore.record(shop);
      System.out.println("If the old server starts again, it will see that, and stop.");
    } catch (BackupFailure e) {
      System.out.println(
          "WARNING: That has failed. "
              + e.reason()
              + " Keep the old server switched off until this one has made a backup.");
    }
  }

  private static void printDnsStep(RestoredShop shop) {
    if (shop.settings().site() != null) {
      System.out.println(
          "Point the DNS record of %s to this machine alone, and those of the shop's other names, such as www."
              .formatted(shop.settings().site()));
    }
  }

  private static void requireEmpty(ShopDirectory directory) throws IOException {
    if (Files.isDirectory(directory.path())
        && DurableFiles.list(directory.path(), "*").stream()
            .anyMatch(
                file ->
                    !file.getFileName()
                        .toString()
                        .matches("serve.lock|lost\\+found|" + KitRestore.WORK))) {
      throw new ServeFailure(
          directory
              + " is not empty, and nothing was overwritten. Choose another --data; or stop the shop in it, and rename the directory.");
    }
  }

  private static boolean isOldShopAnswering(RestoredShop shop) throws IOException {
    MachineSettings settings = shop.settings();
    if (settings.site() != null) {
      return NameCheck.isAnswering(
          settings.site(), SiteHttps.httpPort(settings), shop.directory().key().clusterId());
    }
    OkHttpClient client =
        Http.client(PATIENCE, PATIENCE).followRedirects(true).followSslRedirects(false).build();
    Request health = new Request.Builder().url(settings.publicUrl() + "/healthz").build();
    try (Response answer = client.newCall(health).execute()) {
      return answer.code() == 200;
    } catch (IOException e) {
      return false;
    }
  }
}

package grapevine.serve;

import grapevine.common.machine.MachineSettings;
import grapevine.common.region.Translator;
import grapevine.database.DurableFiles;
import grapevine.database.StorageFailedException;
import grapevine.ordering.orders.OrderNumber;
import grapevine.ordering.payments.ProviderListPage;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.protocol.DiskFullException;
import grapevine.serve.backup.BackupFailure;
import grapevine.serve.backup.EmergencyKit;
import grapevine.serve.backup.KitReader;
import grapevine.serve.backup.KitRestore;
import grapevine.serve.backup.LostPayments;
import grapevine.serve.backup.RestoredShop;
import grapevine.serve.host.ServeFailure;
import grapevine.serve.host.ShopDirectory;
import grapevine.serve.https.NameCheck;
import grapevine.serve.https.SiteHttps;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code grapevine restore --kit}: brings a whole shop back on an empty machine. */
@Command(
    name = "grapevine restore",
    description = {
      "Brings a shop back from its automatic backups, with its name, certificate, settings and logins.",
      "With the Debian package, as root and in /var/lib/grapevine, it also starts the service."
    },
    sortOptions = false,
    footerHeading = "%nExample:%n",
    footer = "  grapevine restore --kit kit.txt --data /var/lib/grapevine",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:restored",
      "1:it has failed; the message says what to do",
      "2:wrong arguments"
    })
final class KitRestoreCommand extends ShopCommand {
  private static final int PATIENCE_MILLIS = 3_000;

  @Option(names = "--kit", required = true, paramLabel = "FILE", description = "the emergency kit")
  private Path kitFile;

  @Option(
      names = "--day",
      paramLabel = "YYYY-MM-DD",
      description = "restore the last backup of this day (default: the newest backup)")
  private @Nullable String day;

  @Option(names = "--list", description = "only list the days that have a backup")
  private boolean isList;

  @Option(
      names = "--dry-run",
      description = "only check that the kit works: restore into a temporary folder, and delete it")
  private boolean isDryRun;

  @Override
  int run() throws IOException, InterruptedException {
    EmergencyKit kit = kit();
    Optional<LocalDate> wanted = day();
    try {
      return isList || isDryRun ? tryOut(kit, wanted) : restore(kit, wanted);
    } catch (BackupFailure | DiskFullException | StorageFailedException | UncheckedIOException e) {
      return fail(BackupFailure.of(e).reason());
    }
  }

  private EmergencyKit kit() throws IOException {
    if (!Files.isRegularFile(kitFile)) {
      throw wrong(kitFile + " is not a file. Copy the emergency kit there.");
    }
    try {
      return KitReader.readAndTry(kitFile);
    } catch (IllegalArgumentException e) {
      throw wrong(kitFile + ": " + e.getMessage());
    }
  }

  private Optional<LocalDate> day() {
    try {
      return Optional.ofNullable(day).map(String::strip).map(LocalDate::parse);
    } catch (DateTimeParseException e) {
      throw wrong("--day takes a date such as 2027-01-31");
    }
  }

  private int tryOut(EmergencyKit kit, Optional<LocalDate> wanted)
      throws BackupFailure, IOException, InterruptedException {
    KitRestore restore =
        new KitRestore(
            kit,
            new ShopDirectory(Files.createTempDirectory("grapevine-restore")),
            System.out::println);
    try {
      if (isList) {
        restore.days().forEach(backup -> System.out.println(KitRestore.describe(backup)));
      } else {
        report(restore.run(wanted));
        System.out.println("The kit works. This was a dry run, so nothing was kept.");
      }
      return 0;
    } finally {
      restore.discard();
    }
  }

  @SuppressWarnings("try") // the lock is only held
  private int restore(EmergencyKit kit, Optional<LocalDate> wanted)
      throws BackupFailure, IOException, InterruptedException {
    ShopDirectory directory = directory();
    requireEmpty(directory);
    RestoredShop shop;
    try (FileChannel unused =
        directory
            .lock()
            .orElseThrow(() -> new ServeFailure("Another command is using " + directory + "."))) {
      shop = new KitRestore(kit, directory, System.out::println).run(wanted);
      directory.save(shop.settings());
      report(shop);
      reportPayments(shop);
    }
    String start = "grapevine serve" + dataOption();
    if (isOldShopAnswering(shop)) {
      System.out.printf(
          "WARNING: The old shop still answers at %s. Two shops would take orders and charge cards without knowing of each other.%n"
              + "Stop the old one on all its machines, and only then start this one: %s%n",
          shop.settings().publicUrl(), start);
      return 0;
    }
    if (shop.settings().site() != null) {
      System.out.println(
          "Point the DNS record of " + shop.settings().site() + " to this machine alone.");
    }
    if (SystemdService.isExpected() && directory.path().equals(SystemdService.USUAL_DIRECTORY)) {
      return ServeMain.serve().execute();
    }
    System.out.println("Start the shop: " + start);
    return 0;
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

  private static void report(RestoredShop shop) {
    Translator english = shop.translator();
    System.out.printf(
        "Restored %s as it was on %s at %s, the shop's time. Later orders are lost.%n",
        shop.settings().publicUrl(),
        english.date(shop.atMillis(), "dMMMMy"),
        english.clock(shop.atMillis()));
    if (shop.repeatedErasures() > 0) {
      System.out.println(
          "Erasures that came after this backup, and were repeated: " + shop.repeatedErasures());
    }
    if (shop.photos().lacking() > 0) {
      System.out.println(
          "Photos that the backup lacks: " + shop.photos().lacking() + ". Upload them again.");
    }
  }

  private static void reportPayments(RestoredShop shop) throws IOException {
    Translator english = shop.translator();
    try {
      List<ProviderListPage.Line> lost = LostPayments.of(shop);
      if (!lost.isEmpty()) {
        System.out.println(
            "Online payments whose orders are lost: "
                + lost.size()
                + ". The office lists them too, under Money.");
        System.out.println(
            "In Stripe's dashboard, capture or keep each one whose food was handed over, and cancel or refund the others.");
      }
      for (ProviderListPage.Line line : lost) {
        System.out.printf(
            "  order %s  %s %s  %s%n",
            OrderNumber.of(line.orderId()),
            english.money(line.pence()),
            line.stage() == ProviderStatus.Stage.HELD ? "held" : "taken",
            line.paymentId());
      }
    } catch (BackupFailure e) {
      System.out.println(
          "WARNING: Payments whose orders are lost cannot be listed now. "
              + e.reason()
              + " The shop keeps trying, and lists them in the office, under Money.");
    }
  }

  private static boolean isOldShopAnswering(RestoredShop shop) throws IOException {
    MachineSettings settings = shop.settings();
    if (settings.site() != null) {
      return NameCheck.isAnswering(
          settings.site(), SiteHttps.httpPort(settings), shop.directory().key().clusterId());
    }
    HttpURLConnection connection =
        (HttpURLConnection)
            URI.create(settings.publicUrl() + "/healthz").toURL().openConnection(Proxy.NO_PROXY);
    try {
      connection.setConnectTimeout(PATIENCE_MILLIS);
      connection.setReadTimeout(PATIENCE_MILLIS);
      return connection.getResponseCode() == HttpURLConnection.HTTP_OK;
    } catch (IOException e) {
      return false;
    } finally {
      connection.disconnect();
    }
  }
}

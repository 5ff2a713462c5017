package grapevine.serve;

import grapevine.common.Json;
import grapevine.common.region.Translator;
import grapevine.common.upkeep.Backup;
import grapevine.common.upkeep.Generation;
import grapevine.ordering.orders.OrderNumber;
import grapevine.ordering.payments.ProviderListPage;
import grapevine.ordering.payments.ProviderStatus;
import grapevine.serve.backup.BackupFailure;
import grapevine.serve.backup.KitRestore;
import grapevine.serve.backup.LostPayments;
import grapevine.serve.backup.MarkedBackup;
import grapevine.serve.backup.RestoredShop;
import grapevine.serve.host.Programs;
import java.io.IOException;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What {@code restore --kit} tells the operator about the backups, and about the restored data. */
final class RestoreReport {
  private RestoreReport() {}

  /**
   * @param replaced whether a restore has replaced the shop that made it
   */
  record Entry(String id, String time, boolean replaced, boolean beforeUpgrade) {}

  static String list(List<Backup> all, boolean isJson) {
    Optional<Generation> current = Backup.currentGeneration(all);
    if (isJson) {
      return Json.text(all.stream().map(backup -> entry(backup, current)).toList()) + "\n";
    }
    return all.stream()
        .map(
            backup ->
                KitRestore.describe(backup)
                    + (isReplaced(backup, current) ? "  from before a restore" : "")
                    + (backup.isMarked() ? "  " + MarkedBackup.TAG : "")
                    + "\n")
        .collect(Collectors.joining());
  }

  private static Entry entry(Backup backup, Optional<Generation> current) {
    String time =
        DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
            backup.time().truncatedTo(ChronoUnit.SECONDS));
    return new Entry(backup.id(), time, isReplaced(backup, current), backup.isMarked());
  }

  private static boolean isReplaced(Backup backup, Optional<Generation> current) {
    return backup.label() != null && !backup.isOf(current.orElseThrow());
  }

  /**
   * @param isReal false for a copy or a dry run, which lose nothing
   */
  static void printData(RestoredShop shop, boolean isReal) {
    Translator english = shop.translator();
    System.out.printf(
        "Restored %s as it was on %s at %s, the shop's time.%s%n",
        shop.settings().publicUrl(),
        english.date(shop.atMillis(), "dMMMMy"),
        english.clock(shop.atMillis()),
        isReal
            ? " Any later orders are lost. Paired tablets send their counter sales again when they are opened."
            : "");
    if (shop.repeatedErasures() > 0) {
      System.out.println(
          "Erasures that came after this backup, and were repeated: " + shop.repeatedErasures());
    }
    shop.access().removalLines().forEach(System.out::println);
    if (shop.photos().lacking() > 0) {
      System.out.println(
          "Photos that the backup lacks: " + shop.photos().lacking() + ". Upload them again.");
    }
  }

  static void printRecovery(RestoredShop shop, String dataOption) {
    String reset = Programs.grapevine() + " serve --reset-password";
    String resetFactor = Programs.grapevine() + " serve --reset-second-factor";
    shop.access()
        .recoveryLines(
            name -> reset + " " + quoted(name) + dataOption,
            name -> resetFactor + " " + quoted(name) + dataOption,
            reset + dataOption)
        .forEach(System.out::println);
  }

  private static String quoted(String name) {
    return "'" + name.replace("'", "'\\''") + "'";
  }

  static void printPayments(RestoredShop shop) throws IOException {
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
}

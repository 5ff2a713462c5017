package grapevine.serve;

import grapevine.common.Json;
import grapevine.common.ShellWord;
import grapevine.common.machine.MachineSettings;
import grapevine.common.region.Translator;
import grapevine.ordering.orders.DeliverTo;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderNumber;
import grapevine.replica.process.ExitCode;
import grapevine.serve.backup.BackupJob;
import grapevine.serve.backup.EmergencyKit;
import grapevine.serve.backup.LostOrders;
import grapevine.serve.backup.Standing;
import grapevine.serve.host.ServeFailure;
import grapevine.serve.host.ShopDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What {@code serve} says and offers for a directory that may not run as the real shop. */
final class StandingOptions {
  @Option(
      names = "--take-over",
      description =
          "make this directory the real shop, although it was replaced, is behind its backups, or was restored from an earlier backup; any other server of the shop stops")
  private boolean isTakeOver;

  @Option(
      names = "--lost-orders",
      description =
          "on a server that was replaced or is behind its backups, list the orders that only it has, or that it lacks")
  boolean isLostOrders;

  @Option(
      names = "--kit",
      paramLabel = "FILE",
      description = "with --lost-orders, the newest emergency kit, if that has changed")
  private @Nullable Path kitFile;

  /** What {@code --json} prints. */
  record Listed(List<Order> items, List<Order> missing) {}

  /** Why the shop does not run, and what to do. */
  record Obstacle(String text, ExitCode exitCode) {
    static Optional<Obstacle> of(Standing standing, Path data, String dataOption) {
      return switch (standing.kind()) {
        case REAL, COPY -> Optional.empty();
        case REPLACED ->
            Optional.of(
                new Obstacle(
                    standing.replacedBy() == null
                        ? "A restore on another machine has replaced this server, so it stays stopped. It calls nobody, and makes no backups. List the orders that only it has with 'grapevine serve --lost-orders%s', and then erase it. If this server should be the shop after all, run 'grapevine serve --take-over%1$s', which loses all changes on the other one, also its erasures."
                            .formatted(dataOption)
                        : "A restore from its local backups into %s has replaced this directory, so it stays stopped. Delete it once the restored shop works. If the restore was a mistake, stop the restored shop, delete its directory, and run 'grapevine serve --take-over%s'."
                            .formatted(standing.replacedBy(), dataOption),
                    ExitCode.RETIRED));
        case BEHIND ->
            Optional.of(
                new Obstacle(
                    """
                    The backups are newer than this server's data, so it stays stopped. Its disk was rolled back, or it is a clone.
                      If the shop runs on another server, erase this one. Otherwise:
                      * To see the orders that it lacks: grapevine serve --lost-orders%s
                      * To get them back: mv %s %2$s.old && grapevine restore --kit kit.txt --data %2$s
                      * To keep this data, and lose all newer changes, also erasures: grapevine serve --take-over%1$s\
                    """
                        .formatted(dataOption, ShellWord.of(data)),
                    ExitCode.RETIRED));
        case REVOKED ->
            Optional.of(
                new Obstacle(
                    """
                    This server's data is from before the kit was revoked, so it stays stopped. Its disk was rolled back, or it is a clone.
                      If the shop runs on another server, erase this one. Otherwise, with the kit that you saved after the revocation:
                      * To see the orders that it lacks: grapevine serve --lost-orders --kit kit.txt%s
                      * To restore the shop: mv %s %2$s.old && grapevine restore --kit kit.txt --data %2$s
                      It cannot take over, because that would make the revoked kit valid again.\
                    """
                        .formatted(dataOption, ShellWord.of(data)),
                    ExitCode.RETIRED));
        case UNCONFIRMED ->
            Optional.of(
                new Obstacle(
                    "This shop was restored from an earlier backup than you asked for, so it has not been started. To accept the loss and open it, run 'grapevine serve --take-over%s'. Otherwise delete its directory, and restore again."
                        .formatted(dataOption),
                    ExitCode.WRONG_ARGUMENTS));
      };
    }
  }

  /** Takes over if asked to, and completes a local restore that has waited for this start. */
  void prepareStart(ShopDirectory directory) throws IOException {
    Standing standing = Standing.of(directory.path());
    if (isTakeOver && standing.kind() == Standing.Kind.COPY) {
      throw new ServeFailure(
          "This is a copy, which cannot become the real shop. Restore again without --copy.");
    }
    if (isTakeOver || standing.kind() == Standing.Kind.REAL) {
      LocalRestoreSource.replaceBy(directory);
    }
    if (isTakeOver
        && standing.kind() != Standing.Kind.REAL
        && standing.kind() != Standing.Kind.REVOKED) {
      // The other server stops only when a backup has recorded this.
      Files.deleteIfExists(directory.path().resolve(BackupJob.FILE));
      new Standing(Standing.Kind.REAL, standing.generation() + 1).saveIn(directory.path());
    }
  }

  int listLostOrders(ShopCommand command, boolean isJson) throws IOException, InterruptedException {
    ShopDirectory directory = command.directory();
    MachineSettings settings = ShopCommand.settingsIn(directory);
    if (directory.isInUse()) {
      throw new ServeFailure(
          "This shop is running. Use --lost-orders on the old server, while that is stopped.");
    }
    Optional<EmergencyKit> kit =
        kitFile == null ? Optional.empty() : Optional.of(command.kitIn(kitFile));
    System.err.println("Comparing this server with the latest backup ...");
    LostOrders lost = LostOrders.of(directory, settings, kit);
    lost.failure()
        .ifPresent(
            reason ->
                System.err.println(
                    "The latest backup cannot be read, so nothing was compared. These are just this server's newest orders. %s If there is a newer kit, add --kit FILE."
                        .formatted(reason)));
    if (isJson) {
      System.out.println(Json.text(new Listed(lost.orders(), lost.missing())));
    } else {
      if (!lost.missing().isEmpty()) {
        System.out.println("Orders that this server lacks: " + lost.missing().size());
        lost.missing().forEach(order -> System.out.print(describe(order, lost.translator())));
        System.out.println();
      }
      if (lost.failure().isEmpty()) {
        System.out.println("Orders that only this server has: " + lost.orders().size());
      }
      lost.orders().forEach(order -> System.out.print(describe(order, lost.translator())));
    }
    return lost.failure().isEmpty() ? 0 : ExitCode.FAILED.number();
  }

  /** For a machine that has just stopped. This goes into the log, so it names no customer. */
  static void nameMissingOrders(ShopDirectory directory, MachineSettings settings)
      throws IOException, InterruptedException {
    if (Standing.of(directory.path()).kind() == Standing.Kind.BEHIND) {
      System.err.println("Comparing this server with the latest backup ...");
      LostOrders lost = LostOrders.of(directory, settings, Optional.empty());
      String numbers =
          lost.missing().stream()
              .map(order -> OrderNumber.of(order.id()))
              .collect(Collectors.joining(", "));
      System.err.println(
          lost.failure()
              .orElse(
                  numbers.isEmpty()
                      ? "This server has all orders, but lacks other changes."
                      : "This server lacks these orders: " + numbers + "."));
    }
  }

  private static String describe(Order order, Translator english) {
    long placedMillis = Instant.parse(order.placedAt()).toEpochMilli();
    StringBuilder text =
        new StringBuilder(
            "%n%s  %s %s  %s  %s, %s%n  %s%n"
                .formatted(
                    OrderNumber.of(order.id()),
                    english.date(placedMillis, "dMMM"),
                    english.clock(placedMillis),
                    order.status(),
                    english.money(order.totalPence()),
                    isPaidOnline(order) ? "online" : "at the door",
                    contactOf(order)));
    order
        .lines()
        .forEach(
            line ->
                text.append(
                    "  %d × %s %s"
                            .formatted(
                                line.quantity(), line.name(), String.join(", ", line.choices()))
                            .stripTrailing()
                        + "\n"));
    return text.toString();
  }

  private static boolean isPaidOnline(Order order) {
    return order.payment() != null && order.payment().online() != null;
  }

  private static String contactOf(Order order) {
    DeliverTo to = order.deliverTo();
    return Stream.of(to.name(), to.phone(), to.line1(), to.line2(), order.note())
        .filter(part -> part != null && !part.isBlank())
        .collect(Collectors.joining(", "));
  }
}

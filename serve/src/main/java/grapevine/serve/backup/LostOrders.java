package grapevine.serve.backup;

import grapevine.common.machine.MachineSettings;
import grapevine.common.region.Translator;
import grapevine.ordering.OperationKind;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.connections.Connections;
import grapevine.ordering.connections.Safeguards;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.ordering.state.OperationRow;
import grapevine.serve.host.ShopDirectory;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * How the orders of a stopped server differ from those of the newest backup.
 *
 * @param orders that only the server has, the newest first
 * @param missing that only the backup has; empty unless the server is behind its backups
 * @param failure why they could not be compared with the new shop; they are then just the newest
 */
public record LostOrders(
    List<Order> orders, List<Order> missing, Optional<String> failure, Translator translator) {
  private static final int UNCOMPARED_MAX = 50;
  private static final int ROWS_AT_ONCE = 5_000;

  /**
   * Compares the directory with the newest backup.
   *
   * @param given empty to use the directory's own kit
   */
  public static LostOrders of(
      ShopDirectory directory, MachineSettings settings, Optional<EmergencyKit> given)
      throws IOException, InterruptedException {
    boolean isBehind = Standing.of(directory.path()).isBehind();
    try (KitRestore restore =
        KitRestore.temporary(
            new KitRestore.Source(
                given.isPresent() ? given.get() : kitOf(directory, settings), null),
            any -> {})) {
      RestoredShop latest = restore.run(Optional.empty(), Instant.now());
      if (restore.hasFallenBack()) {
        throw new BackupFailure("It is damaged, or the kit was revoked.");
      }
      return latest.read(
          other -> ShopData.read(directory, settings, own -> comparedWith(other, own, isBehind)));
    } catch (BackupFailure e) {
      return ShopData.read(
          directory,
          settings,
          own ->
              new LostOrders(
                  newest(own, order -> true, UNCOMPARED_MAX),
                  List.of(),
                  Optional.of(e.reason()),
                  translator(own)));
    }
  }

  private static EmergencyKit kitOf(ShopDirectory directory, MachineSettings settings)
      throws BackupFailure, IOException {
    Safeguards.Backups chosen =
        ShopData.read(directory, settings, own -> own.newest(Connections::in))
            .safeguardsOrNone()
            .backups();
    if (chosen == null) {
      throw new BackupFailure("This server has no destination for backups.");
    }
    return EmergencyKit.of(chosen, directory.key());
  }

  private static LostOrders comparedWith(
      CommittedStateSource backup, CommittedStateSource own, boolean isBehind) {
    return new LostOrders(
        onlyIn(own, backup),
        isBehind ? onlyIn(backup, own) : List.of(),
        Optional.empty(),
        translator(own));
  }

  private static List<Order> onlyIn(CommittedStateSource one, CommittedStateSource other) {
    return newest(
        one,
        order -> other.newest(state -> OrderReader.once(state).find(order.id())).isEmpty(),
        Integer.MAX_VALUE);
  }

  /** Reads backwards, until it meets a run of orders of which none is wanted. */
  private static List<Order> newest(CommittedStateSource own, Predicate<Order> isWanted, int max) {
    List<Order> found = new ArrayList<>();
    long last = own.newest(CommittedState::sequence);
    for (long upTo = last; upTo > 0 && found.size() < max; upTo -= ROWS_AT_ONCE) {
      long end = upTo;
      List<Order> run = own.newest(state -> placedUpTo(end, state));
      if (!found.addAll(run.stream().filter(isWanted).toList()) && !run.isEmpty()) {
        break;
      }
    }
    found.sort(Comparator.comparing((Order order) -> Instant.parse(order.placedAt())).reversed());
    return found.stream().limit(max).toList();
  }

  private static List<Order> placedUpTo(long sequence, CommittedState state)
      throws CommittedState.Outdated {
    List<Order> orders = new ArrayList<>();
    for (OperationRow row :
        state.between(
            Math.max(0, sequence - ROWS_AT_ONCE), sequence, List.of(OperationKind.ORDER))) {
      OrderReader.once(state).of(row, Optional.empty()).ifPresent(it -> orders.add(it.order()));
    }
    return orders;
  }

  private static Translator translator(CommittedStateSource own) {
    return Translator.english(own.newest(state -> new FactReader(state, false).region()));
  }
}

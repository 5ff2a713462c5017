package grapevine.ordering.execution;

import grapevine.ordering.IndexKeys;
import grapevine.ordering.OperationKind;
import grapevine.ordering.erasure.RowsByPerson;
import grapevine.ordering.orders.OrderProgress;
import grapevine.ordering.orders.OrderProgressReader;
import grapevine.ordering.orders.ParsedOrderRow;
import grapevine.ordering.orders.StartNotifications;
import grapevine.ordering.orders.UnpaidList;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.RecentRows;
import grapevine.ordering.state.RowIndex;
import grapevine.ordering.state.RowsOnDisk;
import grapevine.ordering.state.WorkListChanges;
import grapevine.ordering.state.WorkListEntry;
import grapevine.protocol.CallId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Updates the cached state of open orders, and the lists of unfinished work, as operations are
 * executed. The cache and the lists are derived from the rows, so they are not part of the state's
 * digest (checksum). Used only by the event loop's thread.
 *
 * <p>A delivery's list entries depend only on its own rows, because the order stores its pickup
 * location (ADR 22). Old orders that lack it use the restaurant's current location.
 */
public final class WorkListUpdater {
  private final RowsOnDisk disk;
  private LongConsumer listener = list -> {};
  private boolean hasOrphans;

  public WorkListUpdater(RowsOnDisk disk) {
    this.disk = disk;
    this.hasOrphans = disk.hasOrphans();
  }

  /** The listener gets the key of each list in which something changes, perhaps several times. */
  public void observe(LongConsumer newListener) {
    listener = newListener;
  }

  /**
   * Whether an event or a claim was ever executed before its order. That takes a reused key or a
   * restore. Until then, no new order has to be looked up.
   */
  public boolean hasOrphans() {
    return hasOrphans;
  }

  /**
   * @param row the newest of the recent rows
   * @param replaced the row that had its call id before
   */
  public void executed(OperationRow row, Optional<OperationRow> replaced, RecentRows recent) {
    replaced.ifPresent(old -> recent.dependencies().changed(old, row.sequence()));
    relist(
        replaced.map(WorkListUpdater::ownListings).orElse(List.of()),
        ownListings(row),
        row.sequence(),
        recent);
    boolean isVariant = replaced.isPresent() && row.indexEntry().kind() != OperationKind.FACT;
    if (isVariant) {
      // R10: the smaller variant takes back what the other one did, which may have been to finish
      // an order. A join cannot be undone, so the orders of both are read again.
      Set<CallId> orders = new TreeSet<>();
      orderOf(replaced.get()).ifPresent(orders::add);
      orderOf(row).ifPresent(orders::add);
      orders.forEach(order -> readAgain(order, row.sequence(), recent));
    } else if (row.indexEntry().kind() != OperationKind.ORDER) {
      ParsedOrderRow.of(row).ifPresent(change -> advance(change, recent));
    } else if (hasOrphans) {
      readAgain(row.callId(), row.sequence(), recent);
    } else {
      Optional<OrderProgress> placed = OrderProgress.of(row.callId(), List.of(row));
      placed.ifPresent(order -> recent.orders().putNew(row.callId(), order, row.sequence()));
      relist(List.of(), listings(placed), row.sequence(), recent);
      wakeRestaurant(placed);
    }
  }

  /**
   * These rows of operations were replaced by what is left of them. Each listed order is read once.
   */
  public void erased(List<OperationRow> rows, long sequence, RecentRows recent) {
    // Retention erases hundreds of orders in a step, and hardly any of them is in a list.
    Set<CallId> moved = recent.listings().calls();
    Set<Long> unlisted = new HashSet<>();
    for (OperationRow row : rows) {
      if (row.indexEntry().kind() == OperationKind.ORDER
          && !moved.contains(row.callId())
          && !disk.mayBeListed(
              ListCursor.at(row), OrderProgress.listsAtDueTime(row.indexEntry()))) {
        unlisted.add(IndexKeys.ofOrder(row.callId()));
        recent.orders().remove(row.callId());
      }
    }
    Set<CallId> orders = new TreeSet<>();
    for (OperationRow row : rows) {
      recent.dependencies().changed(row, sequence);
      relist(ownListings(row), List.of(), sequence, recent);
      relist(UnpaidList.possibleEntriesOf(row), List.of(), sequence, recent);
      boolean isEvent = row.indexEntry().kind() == OperationKind.ORDER_EVENT;
      if (!unlisted.contains(
          isEvent ? row.indexEntry().subject() : IndexKeys.ofOrder(row.callId()))) {
        orderOf(row).ifPresent(orders::add);
      }
    }
    for (CallId order : orders) {
      // Erasing changes an order's version, but not where it stands.
      List<WorkListEntry> now = listings(read(order, sequence, recent));
      recent.orders().remove(order);
      relist(List.of(), now, sequence, recent);
    }
  }

  /** Where a row stands by itself, and not for its order. */
  public static List<WorkListEntry> ownListings(OperationRow row) {
    List<WorkListEntry> ofFact = WorkListFacts.listingsOf(row);
    List<WorkListEntry> ofPeople = RowsByPerson.listingsOf(row);
    return ofFact.isEmpty() ? ofPeople : Stream.concat(ofFact.stream(), ofPeople.stream()).toList();
  }

  private static Optional<CallId> orderOf(OperationRow row) {
    return row.indexEntry().kind() == OperationKind.ORDER
        ? Optional.of(row.callId())
        : ParsedOrderRow.of(row).map(ParsedOrderRow::order);
  }

  private void advance(ParsedOrderRow change, RecentRows recent) {
    long sequence = change.row().sequence();
    if (change.event() instanceof StartNotifications) {
      readAgain(change.order(), sequence, recent);
      return;
    }
    Optional<OrderProgress> before = find(change.order(), sequence - 1, recent);
    Optional<OrderProgress> after = before.map(progress -> progress.after(change));
    hasOrphans |= before.isEmpty();
    List<WorkListEntry> now = keep(change.order(), after, sequence, recent);
    if (change.announced() == null) {
      relist(listings(before), now, sequence, recent);
      wakeRestaurant(after);
    } else {
      relistUnannounced(listings(before), now, sequence, recent);
    }
  }

  private void readAgain(CallId order, long sequence, RecentRows recent) {
    Optional<OrderProgress> before = find(order, sequence - 1, recent);
    Optional<OrderProgress> after = read(order, sequence, recent);
    hasOrphans |= after.isEmpty();
    relist(listings(before), keep(order, after, sequence, recent), sequence, recent);
    wakeRestaurant(after);
  }

  /** Makes this the order's state for readers, and returns its entries in the lists. */
  private static List<WorkListEntry> keep(
      CallId order, Optional<OrderProgress> progress, long sequence, RecentRows recent) {
    List<WorkListEntry> listings = listings(progress);
    recent.dependencies().changed(IndexKeys.ofOrder(order), 0, sequence);
    if (progress.isPresent()) {
      recent.orders().put(order, progress.get(), sequence, !listings.isEmpty());
    } else {
      recent.orders().remove(order);
    }
    return listings;
  }

  private Optional<OrderProgress> find(CallId order, long upTo, RecentRows recent) {
    return recent
        .orders()
        .find(order, upTo, OrderProgress.class)
        .or(() -> read(order, upTo, recent));
  }

  private Optional<OrderProgress> read(CallId order, long upTo, RecentRows recent) {
    List<CallId> facts = OrderProgressReader.factsOf(order);
    List<OperationRow> rows =
        recent.indexedUnder(
            RowIndex.SUBJECT, IndexKeys.ofOrder(order), OperationKind.ORDER_EVENT, upTo);
    recent.find(order, upTo).ifPresent(rows::add);
    facts.forEach(fact -> recent.find(fact, upTo).ifPresent(rows::add));
    try {
      for (OperationRow written : disk.rowsOfOrder(order, facts)) {
        if (recent.find(written.callId(), upTo).isEmpty()) {
          rows.add(written);
        }
      }
    } catch (RowsOnDisk.Damaged e) {
      // Readers must not get a state that lacks a row. The lists are made again after the repair.
      return Optional.empty();
    }
    return OrderProgress.of(order, rows);
  }

  private static List<WorkListEntry> listings(Optional<OrderProgress> progress) {
    return progress.map(OrderProgress::listings).orElse(List.of());
  }

  /** A finished order is in no work list, but its restaurant's list of all orders shows it. */
  private void wakeRestaurant(Optional<OrderProgress> progress) {
    progress.map(order -> order.placed().indexEntry().audience()).ifPresent(listener::accept);
  }

  private void relist(
      List<WorkListEntry> before, List<WorkListEntry> now, long sequence, RecentRows recent) {
    for (WorkListEntry old : before) {
      if (now.stream().noneMatch(old::hasPlaceOf)) {
        note(new WorkListChanges.Change(sequence, old, false), recent);
      }
    }
    now.forEach(listing -> note(new WorkListChanges.Change(sequence, listing, true), recent));
  }

  /** People see nothing of an announcement, so their lists are neither written nor read again. */
  private void relistUnannounced(
      List<WorkListEntry> before, List<WorkListEntry> now, long sequence, RecentRows recent) {
    for (WorkListEntry old : before) {
      if (!now.contains(old)) {
        Optional<WorkListEntry> next = now.stream().filter(old::hasPlaceOf).findFirst();
        note(new WorkListChanges.Change(sequence, next.orElse(old), next.isPresent()), recent);
      }
    }
  }

  private void note(WorkListChanges.Change change, RecentRows recent) {
    recent.listings().add(change);
    listener.accept(change.listing().list());
  }
}

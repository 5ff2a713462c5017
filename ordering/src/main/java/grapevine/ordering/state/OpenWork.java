package grapevine.ordering.state;

import grapevine.common.Hash128;
import grapevine.common.LastUsed;
import grapevine.ordering.CanonicalHash;
import grapevine.ordering.Subjects;
import grapevine.ordering.orders.OrderChange;
import grapevine.ordering.orders.OrderFacts;
import grapevine.ordering.orders.OrderProgress;
import grapevine.ordering.orders.StartTelling;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.webhooks.WebhookFacts;
import grapevine.protocol.CallId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Keeps the lists of open work as rows are executed. The lists are derived from the rows, so they
 * are no part of the digest. Used by the core's thread.
 */
public final class OpenWork {
  /** A busy evening's open and unannounced orders. The others are read from their rows again. */
  private static final int REMEMBERED = 20_000;

  private final RowsOnDisk disk;
  private final Map<CallId, OrderProgress> remembered = LastUsed.map(REMEMBERED);
  private LongConsumer listener = list -> {};
  private boolean hasOrphans;

  public OpenWork(RowsOnDisk disk) {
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

  /** The call ids of the facts about an order: claim, reservation, book and announcements. */
  public static List<CallId> factsOf(CallId order) {
    String orderId = CanonicalHash.orderId(Hash128.of(order));
    return List.of(
        Fact.callId(OrderFacts.claimKey(orderId)),
        Fact.callId(OrderFacts.reservationKey(orderId)),
        Fact.callId(Payment.key(orderId)),
        Fact.callId(WebhookFacts.announcedKey(orderId)));
  }

  /**
   * @param row the newest of the recent rows
   * @param replaced the row that had its call id before
   */
  public void executed(OperationRow row, Optional<OperationRow> replaced, RecentRows recent) {
    relist(
        replaced.map(OpenWork::ownListings).orElse(List.of()),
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
      orders.forEach(order -> readAgain(order, row.sequence() - 1, row.sequence(), recent));
    } else if (row.indexEntry().kind() != OperationKind.ORDER) {
      OrderChange.of(row).ifPresent(change -> advance(change, recent));
    } else if (hasOrphans) {
      readAgain(row.callId(), row.sequence() - 1, row.sequence(), recent);
    } else {
      relist(Optional.empty(), Optional.of(OrderProgress.ofNew(row)), row.sequence(), recent);
    }
  }

  /**
   * These rows of operations were replaced by what is left of them. Each listed order is read once.
   */
  public void erased(List<OperationRow> rows, long sequence, RecentRows recent) {
    // Retention erases hundreds of orders in a step, and hardly any of them stands in a list.
    Set<CallId> moved = recent.listings().calls();
    Set<Long> unlisted = new HashSet<>();
    for (OperationRow row : rows) {
      if (row.indexEntry().kind() == OperationKind.ORDER
          && !moved.contains(row.callId())
          && !disk.mayBeListed(
              ListCursor.at(row), OrderProgress.listsAtDueTime(row.indexEntry()))) {
        unlisted.add(Subjects.ofOrder(row.callId()));
        remembered.remove(row.callId());
      }
    }
    Set<CallId> orders = new TreeSet<>();
    for (OperationRow row : rows) {
      relist(ownListings(row), List.of(), sequence, recent);
      boolean isEvent = row.indexEntry().kind() == OperationKind.ORDER_EVENT;
      if (!unlisted.contains(
          isEvent ? row.indexEntry().subject() : Subjects.ofOrder(row.callId()))) {
        orderOf(row).ifPresent(orders::add);
      }
    }
    for (CallId order : orders) {
      // Erasing changes an order's version, but not where it stands.
      List<Listing> now =
          read(order, sequence, recent).map(OrderProgress::listings).orElse(List.of());
      remembered.remove(order);
      relist(List.of(), now, sequence, recent);
    }
  }

  /** Where a row stands by itself, and not for its order. */
  public static List<Listing> ownListings(OperationRow row) {
    List<Listing> ofFact = ListedFacts.listingsOf(row);
    List<Listing> ofPeople = Authored.listingsOf(row);
    return ofFact.isEmpty() ? ofPeople : Stream.concat(ofFact.stream(), ofPeople.stream()).toList();
  }

  private static Optional<CallId> orderOf(OperationRow row) {
    return row.indexEntry().kind() == OperationKind.ORDER
        ? Optional.of(row.callId())
        : OrderChange.of(row).map(OrderChange::order);
  }

  private void advance(OrderChange change, RecentRows recent) {
    long sequence = change.row().sequence();
    if (change.event() instanceof StartTelling) {
      readAgain(change.order(), sequence - 1, sequence, recent);
      return;
    }
    Optional<OrderProgress> before = takeProgress(change.order(), sequence - 1, recent);
    Optional<OrderProgress> after = before.map(progress -> progress.after(change));
    hasOrphans |= before.isEmpty();
    after
        .filter(progress -> !progress.status().isFinal() || !progress.news().isEmpty())
        .ifPresent(progress -> remembered.put(change.order(), progress));
    if (change.announced() == null) {
      relist(before, after, sequence, recent);
    } else {
      relistUnannounced(before, after, sequence, recent);
    }
  }

  private void readAgain(CallId order, long since, long sequence, RecentRows recent) {
    Optional<OrderProgress> before = takeProgress(order, since, recent);
    Optional<OrderProgress> after = read(order, sequence, recent);
    hasOrphans |= after.isEmpty();
    relist(before, after, sequence, recent);
  }

  private Optional<OrderProgress> takeProgress(CallId order, long upTo, RecentRows recent) {
    return Optional.ofNullable(remembered.remove(order)).or(() -> read(order, upTo, recent));
  }

  private Optional<OrderProgress> read(CallId order, long upTo, RecentRows recent) {
    List<CallId> facts = factsOf(order);
    List<OperationRow> rows =
        recent.indexedUnder(
            RowIndex.SUBJECT, Subjects.ofOrder(order), OperationKind.ORDER_EVENT, upTo);
    recent.find(order, upTo).ifPresent(rows::add);
    facts.forEach(fact -> recent.find(fact, upTo).ifPresent(rows::add));
    for (OperationRow written : disk.rowsOfOrder(order, facts)) {
      if (recent.find(written.callId(), upTo).isEmpty()) {
        rows.add(written);
      }
    }
    return OrderProgress.of(order, rows);
  }

  private void relist(
      Optional<OrderProgress> before,
      Optional<OrderProgress> after,
      long sequence,
      RecentRows recent) {
    relist(
        before.map(OrderProgress::listings).orElse(List.of()),
        after.map(OrderProgress::listings).orElse(List.of()),
        sequence,
        recent);
    // A finished order stands in no list of open work, but in the list of all of its restaurant.
    after.map(progress -> progress.placed().indexEntry().audience()).ifPresent(listener::accept);
  }

  private void relist(List<Listing> before, List<Listing> now, long sequence, RecentRows recent) {
    for (Listing old : before) {
      if (now.stream().noneMatch(old::hasPlaceOf)) {
        note(new RecentListings.Change(sequence, old, false), recent);
      }
    }
    now.forEach(listing -> note(new RecentListings.Change(sequence, listing, true), recent));
  }

  /** People see nothing of an announcement, so their lists are neither written nor read again. */
  private void relistUnannounced(
      Optional<OrderProgress> before,
      Optional<OrderProgress> after,
      long sequence,
      RecentRows recent) {
    List<Listing> now = after.map(OrderProgress::listings).orElse(List.of());
    for (Listing old : before.map(OrderProgress::listings).orElse(List.of())) {
      if (!now.contains(old)) {
        Optional<Listing> next = now.stream().filter(old::hasPlaceOf).findFirst();
        note(new RecentListings.Change(sequence, next.orElse(old), next.isPresent()), recent);
      }
    }
  }

  private void note(RecentListings.Change change, RecentRows recent) {
    recent.listings().add(change);
    listener.accept(change.listing().list());
  }
}

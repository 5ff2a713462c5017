package grapevine.frontend.watch;

import grapevine.common.link.LinkMessage;
import grapevine.ordering.watch.WatchTarget;
import grapevine.protocol.Token;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks all watched orders and lists at a front end: which streams watch each one, and which must
 * be read from the cluster next.
 */
final class WatchedResourceRegistry {
  private static final long CHECK_NANOS = 10_000_000_000L;

  /** No announcement says that an order for later is due, and it must ring within ten seconds. */
  private static final long BOARD_CHECK_NANOS = 7_000_000_000L;

  /** No further thing of one queue joins a read, once these name so many known orders. */
  private static final int KNOWN_MAX = 4_096;

  // More of these in one read would delay the kitchens in it, and in the next.
  private static final int OTHERS_MAX = 200;
  private static final int CHECKS_MAX = 100;

  private final Map<WatchTarget, WatchedResource> byThing = new LinkedHashMap<>();
  private final Map<Long, Set<WatchedResource>> byKey = new ConcurrentHashMap<>();
  private final Set<WatchedResource> cells = new LinkedHashSet<>();

  // Each in the sequence in which they became due. Sessions, kitchens and customers who are about
  // to pay are read first, because orders wait for them. Mere checks are read last.
  private final Set<WatchedResource> urgent = new LinkedHashSet<>();
  private final Set<WatchedResource> changed = new LinkedHashSet<>();
  private final Set<WatchedResource> toCheck = new LinkedHashSet<>();

  /** A subscription in a read, with the orders that the read need not bring. */
  record PendingRead(WatchedResource subscription, Map<Long, RenderedOrder> known) {}

  void add(WatchProgress watcher, long nowNanos) {
    for (WatchTarget thing : watcher.watch().things()) {
      WatchedResource subscription = byThing.get(thing);
      if (subscription == null) {
        subscription = new WatchedResource(thing, nowNanos);
        byThing.put(thing, subscription);
        listen(subscription, thing.keys());
        await(subscription, watcher.stream().seen());
      }
      if (thing instanceof WatchTarget.AreaOffers) {
        cells.add(subscription);
      }
      subscription.watchers().add(watcher);
      watcher.subscriptions().add(subscription);
    }
  }

  void remove(WatchProgress watcher) {
    for (WatchedResource subscription : watcher.subscriptions()) {
      if (subscription.watchers().remove(watcher) && subscription.watchers().isEmpty()) {
        subscription.end();
        byThing.remove(subscription.thing());
        cells.remove(subscription);
        urgent.remove(subscription);
        changed.remove(subscription);
        toCheck.remove(subscription);
        listen(subscription, List.of());
      }
    }
  }

  /** Any thread. */
  boolean isListeningTo(Long key) {
    return byKey.containsKey(key);
  }

  /** Replaces the keys under which a subscription hears of changes. */
  void listen(WatchedResource subscription, List<Long> keys) {
    for (Long key : keys) {
      byKey.computeIfAbsent(key, first -> new LinkedHashSet<>(2)).add(subscription);
    }
    for (Long key : subscription.keys()) {
      Set<WatchedResource> listeners = byKey.get(key);
      if (!keys.contains(key) && listeners != null && listeners.remove(subscription)) {
        byKey.compute(key, (same, left) -> left.isEmpty() ? null : left);
      }
    }
    subscription.keys(keys);
  }

  void announce(LinkMessage.Changes changes) {
    for (Long key : changes.keys()) {
      for (WatchedResource subscription : byKey.getOrDefault(key, Set.of())) {
        if (subscription.announce(changes.value())) {
          readAgain(subscription);
        }
      }
    }
  }

  void await(WatchedResource subscription, Token seen) {
    subscription.await(seen);
    readAgain(subscription);
  }

  void readAgain(WatchedResource subscription) {
    // An area is shown from cells that are all as new as what its courier has seen.
    if (queueOf(subscription).add(subscription) && cells.contains(subscription)) {
      changed.addAll(cells);
    }
  }

  /**
   * A member has fallen silent or is heard again, so the kitchens may have missed announcements.
   */
  void membersChanged() {
    for (WatchedResource subscription : byThing.values()) {
      if (subscription.isOpenBoard()) {
        subscription.forgetOwed();
        readAgain(subscription);
      }
    }
  }

  /** Returns how many bytes the subscriptions hold, roughly. */
  long check(long nowNanos) {
    long bytes = 0;
    for (WatchedResource subscription : byThing.values()) {
      long periodNanos = subscription.isOpenBoard() ? BOARD_CHECK_NANOS : CHECK_NANOS;
      if (subscription.beginCheck(nowNanos, periodNanos)) {
        toCheck.add(subscription);
      }
      if (subscription.checkOwed()) {
        readAgain(subscription);
      }
      bytes += subscription.snapshot() == null ? 0 : subscription.snapshot().bytes();
    }
    return bytes;
  }

  /** Whether something has to be read, now or after its pause. */
  boolean isAnyDue() {
    return !urgent.isEmpty() || !changed.isEmpty() || !toCheck.isEmpty();
  }

  /**
   * Takes out what is to be read now.
   *
   * @param isUrgentOnly whether all but the urgent subscriptions have to wait
   */
  List<PendingRead> takeDue(long nowNanos, int thingsMax, boolean isUrgentOnly) {
    List<PendingRead> due = new ArrayList<>();
    take(urgent, thingsMax, nowNanos, due);
    if (!isUrgentOnly) {
      take(changed, Math.min(thingsMax, due.size() + OTHERS_MAX), nowNanos, due);
      take(toCheck, Math.min(thingsMax, due.size() + CHECKS_MAX), nowNanos, due);
    }
    return due;
  }

  private void take(Set<WatchedResource> queue, int dueMax, long nowNanos, List<PendingRead> due) {
    int known = 0;
    Iterator<WatchedResource> waiting = queue.iterator();
    while (waiting.hasNext() && due.size() < dueMax && known < KNOWN_MAX) {
      WatchedResource next = waiting.next();
      if (nowNanos - next.pausedUntilNanos() >= 0) {
        waiting.remove();
        toCheck.remove(next);
        PendingRead reading = new PendingRead(next, next.known());
        known += reading.known.size();
        due.add(reading);
      }
    }
  }

  /** Puts back what was not read, ahead of all that has changed since. */
  void putBack(List<PendingRead> unread) {
    if (!unread.isEmpty()) {
      List<WatchedResource> all = new ArrayList<>();
      unread.forEach(reading -> all.add(reading.subscription));
      all.removeIf(subscription -> subscription.watchers().isEmpty());
      all.addAll(urgent);
      all.addAll(changed);
      urgent.clear();
      changed.clear();
      all.forEach(subscription -> queueOf(subscription).add(subscription));
    }
  }

  private Set<WatchedResource> queueOf(WatchedResource subscription) {
    return subscription.isUrgent() ? urgent : changed;
  }
}

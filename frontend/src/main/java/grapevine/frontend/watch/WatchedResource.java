package grapevine.frontend.watch;

import grapevine.ordering.orders.KitchenFilter;
import grapevine.ordering.watch.WatchResult;
import grapevine.ordering.watch.WatchTarget;
import grapevine.protocol.Token;
import grapevine.protocol.VectorTimestamp;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** One watched order or list at this front end: its last known state, and all its watchers. */
final class WatchedResource {
  /** Offers go to so many couriers that each change cannot be sent alone. */
  private static final long OFFERS_PACE_NANOS = 1_000_000_000;

  /** For streams that send the whole page each time. */
  private static final long PAGE_PACE_NANOS = 250_000_000;

  /** So many checks, a second apart, may pass before a kitchen's list counts as behind. */
  private static final int OWED_CHECKS_MAX = 3;

  private final WatchTarget thing;
  private final Set<WatchProgress> watchers = new LinkedHashSet<>();
  private List<Long> keys = List.of();
  private WatchSnapshot snapshot;
  private Token readAt = Token.EMPTY;

  /** The orders that reads have brought so far, of a list that is too long for one. */
  private List<RenderedOrder> gathered = List.of();

  /** What the next read should cover: announced changes, and what watchers have seen. */
  private VectorTimestamp wanted = VectorTimestamp.ZERO;

  /** The token of a watcher that waits for a newer read. */
  private Token awaited;

  // All changes that were announced, and those of them that an earlier check found unread.
  private VectorTimestamp announced = VectorTimestamp.ZERO;
  private VectorTimestamp owed = VectorTimestamp.ZERO;
  private int owedChecks;

  private long pausedUntilNanos;
  private long checkedNanos;
  private boolean isCheckDue;

  private volatile Current current;

  /** A read after which no change was announced. */
  record Current(WatchSnapshot snapshot, Token readAt) {
    boolean has(long version) {
      return snapshot.items().stream().anyMatch(item -> item.version() == version);
    }
  }

  WatchedResource(WatchTarget thing, long nowNanos) {
    this.thing = thing;
    this.pausedUntilNanos = nowNanos;
    this.checkedNanos = nowNanos;
  }

  WatchTarget thing() {
    return thing;
  }

  Set<WatchProgress> watchers() {
    return watchers;
  }

  /** The keys under which it is listening. */
  List<Long> keys() {
    return keys;
  }

  void keys(List<Long> newKeys) {
    keys = newKeys;
  }

  /** Null before the first read. */
  WatchSnapshot snapshot() {
    return snapshot;
  }

  /** The token of the state that the snapshot shows. */
  Token readAt() {
    return readAt;
  }

  /** Null while the snapshot may be out of date. Any thread. */
  Current current() {
    return current;
  }

  /** Nobody watches it any more, so it hears of no changes. */
  void end() {
    current = null;
  }

  boolean covers(Token seen) {
    return snapshot != null && seen.isCoveredBy(readAt.vector());
  }

  VectorTimestamp wanted() {
    return wanted;
  }

  /** Returns false if the snapshot has this change already. */
  boolean announce(VectorTimestamp change) {
    boolean isNews = snapshot == null || !readAt.vector().covers(change);
    if (isNews) {
      wanted = wanted.merge(change);
      announced = isOpenBoard() ? announced.merge(change) : announced;
      current = null;
    }
    return isNews;
  }

  Optional<Token> awaited() {
    return Optional.ofNullable(awaited);
  }

  void await(Token seen) {
    awaited = seen;
    wanted = wanted.merge(seen.vector());
  }

  /** No replica manager covers this token. */
  void giveUp(Token uncovered) {
    awaited = uncovered.equals(awaited) ? null : awaited;
  }

  /** Gives up what cannot be had. The next check finds announced changes, if they ever arrive. */
  void wantNothing() {
    wanted = VectorTimestamp.ZERO;
  }

  /** Returns true once in each period, because announcements can be lost. */
  boolean beginCheck(long nowNanos, long periodNanos) {
    boolean isTime = nowNanos - checkedNanos > periodNanos;
    if (isTime) {
      checkedNanos = nowNanos;
      isCheckDue = true;
    }
    return isTime;
  }

  /** Call it once a second. Returns whether a change is still unread that the last call found. */
  boolean checkOwed() {
    if (readAt.vector().covers(owed)) {
      owed = announced;
      owedChecks = 0;
    } else {
      owedChecks++;
    }
    return owedChecks > 0;
  }

  boolean isBehind() {
    return owedChecks >= OWED_CHECKS_MAX;
  }

  /** What only a member that has fallen silent had announced can no longer be read. */
  void forgetOwed() {
    announced = VectorTimestamp.ZERO;
    owed = VectorTimestamp.ZERO;
  }

  long pausedUntilNanos() {
    return pausedUntilNanos;
  }

  /** The orders that the next read need not bring, by their versions. */
  Map<Long, RenderedOrder> known() {
    Map<Long, RenderedOrder> known = new LinkedHashMap<>();
    boolean needsJson = needsJson();
    for (RenderedOrder item : snapshot == null ? List.<RenderedOrder>of() : snapshot.items()) {
      if ((item.hasJson() || !needsJson) && (item.isSettled() || !isCheckDue)) {
        known.put(item.version(), item);
      }
    }
    gathered.forEach(item -> known.put(item.version(), item));
    return known;
  }

  /** Takes the result of a read. Returns whether another one is needed. */
  boolean take(WatchResult sight, List<RenderedOrder> items, Token token, long nowNanos) {
    if (sight.cut()) {
      gathered = items.stream().filter(RenderedOrder::hasJson).toList();
      return true;
    }
    WatchSnapshot read = new WatchSnapshot(items, sight);
    boolean isSame =
        snapshot != null
            && snapshot.items().equals(items)
            && snapshot.looksLike(read)
            && Objects.equals(snapshot.parties(), read.parties());
    snapshot = isSame ? snapshot : read;
    readAt = token;
    gathered = List.of();
    awaited = null;
    isCheckDue = false;
    // All with the same pace pause until the same moment, so that they are read together.
    long pace = paceNanos();
    pausedUntilNanos = nowNanos - Math.floorMod(nowNanos, pace) + pace;
    boolean isCurrent = token.vector().covers(wanted);
    current = isCurrent ? new Current(snapshot, token) : null;
    return !isCurrent;
  }

  /** Keeps only the versions of orders that every watcher has, because there can be very many. */
  void forgetSent() {
    if (snapshot != null
        && !needsJson()
        && watchers.stream().allMatch(watcher -> watcher.hasSent(snapshot))) {
      snapshot.forgetJson();
    }
  }

  boolean isOpenBoard() {
    return thing instanceof WatchTarget.KitchenBoard board && board.status() != KitchenFilter.ALL;
  }

  /** Whether an order waits for the next read: for its kitchen, or for its payment page. */
  boolean isUrgent() {
    if (thing instanceof WatchTarget.OneOrder) {
      return snapshot == null
          || snapshot.items().stream().anyMatch(RenderedOrder::isAwaitingPayment);
    }
    return thing instanceof WatchTarget.KitchenBoard || thing instanceof WatchTarget.QueryTarget;
  }

  boolean isOffers() {
    return thing instanceof WatchTarget.Offers || thing instanceof WatchTarget.AreaOffers;
  }

  private boolean needsJson() {
    return isOffers() || watchers.stream().anyMatch(WatchProgress::needsWholeList);
  }

  private long paceNanos() {
    if (isOffers()) {
      return OFFERS_PACE_NANOS;
    }
    return watchers.stream().anyMatch(WatchProgress::sendsPages) ? PAGE_PACE_NANOS : 1;
  }
}

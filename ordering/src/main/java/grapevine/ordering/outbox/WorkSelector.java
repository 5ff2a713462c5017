package grapevine.ordering.outbox;

import grapevine.common.LruMaps;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.state.WorkListEntry;
import grapevine.protocol.MemberId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The part of an {@link Outbox} that picks the work list entries that this member should handle.
 * The first member in name order takes all outbox work, and the remaining members take over entries
 * that have waited too long. Sharing outbox work evenly would split each large batch into three
 * small ones, and every process would have to load and compile the code of all performers.
 */
final class WorkSelector {
  /** So many entries of each cause are read in one look. */
  static final int OF_CAUSE_MAX = 128;

  /**
   * Each slow look takes a third off the orders that the next reads for their webhooks, emails and
   * pushes, down to so many. After a larger cut they would fall behind on a machine that has time.
   */
  static final int UNANNOUNCED_OVERLOADED_MAX = 12;

  /** So many more with each look afterwards. All at once would overload it again. */
  private static final int UNANNOUNCED_GROWTH = 6;

  /** An entry that stays listed is read ever more rarely, down to this part of the first rate. */
  private static final int SLOWER_MAX = 10;

  private static final int REMEMBERED = 8_192;

  private static final long UNANNOUNCED = IndexKeys.ofUnannounced();

  private final MemberId me;
  private final OutboxSettings settings;

  /** Since when an entry of a cause is listed here, or since when an action's taker is gone. */
  private final Map<WorkListEntry, Long> sinceMillis = LruMaps.map(REMEMBERED);

  private final Map<WorkListEntry, Long> askedAtMillis = LruMaps.map(REMEMBERED);

  private int unannouncedMax = OF_CAUSE_MAX;
  private long caughtUpMillis;
  private long behindMillis;

  WorkSelector(MemberId me, OutboxSettings settings) {
    this.me = me;
    this.settings = settings;
  }

  void looked(boolean wasSlow) {
    unannouncedMax =
        wasSlow
            ? Math.max(UNANNOUNCED_OVERLOADED_MAX, unannouncedMax * 2 / 3)
            : Math.min(OF_CAUSE_MAX, unannouncedMax + UNANNOUNCED_GROWTH);
  }

  /** For how long every look has left entries of a cause to a later one. */
  long behindMillis() {
    return behindMillis;
  }

  /**
   * It picks the newest, so that old entries with nothing to decide keep no customer waiting.
   *
   * @param mayAdvance whether the cursor of an unannounced order has a use for its entry
   */
  List<WorkListEntry> causes(OutboxInput.Listed listed, Predicate<WorkListEntry> mayAdvance) {
    long now = listed.nowMillis();
    long wait = waitMillis(listed);
    Map<Long, Integer> ofList = new HashMap<>();
    Deque<WorkListEntry> mine = new ArrayDeque<>();
    boolean isBehind = false;
    for (int i = listed.causes().size() - 1; i >= 0; i--) {
      WorkListEntry entry = listed.causes().get(i);
      long waited = waited(entry, now);
      // An order stays listed until its cursor is saved, so the others give its member longer.
      boolean hasCursor = entry.list() == UNANNOUNCED;
      long patience = hasCursor ? 2 * settings.saveMillis() : 0;
      if (isJustAsked(entry, now, waited)
          || Math.max(0, waited - patience) < wait
          || (hasCursor && !mayAdvance.test(entry))) {
        continue;
      }
      int most = hasCursor ? unannouncedMax : OF_CAUSE_MAX;
      if (ofList.merge(entry.list(), 1, Integer::sum) <= most) {
        askedAtMillis.put(entry, now);
        mine.addFirst(entry);
      } else {
        // An entry that was read before is only waiting for something else.
        isBehind |= !askedAtMillis.containsKey(entry);
      }
    }
    caughtUpMillis = isBehind && caughtUpMillis > 0 ? Math.min(caughtUpMillis, now) : now;
    behindMillis = now - caughtUpMillis;
    return List.copyOf(mine);
  }

  private boolean isJustAsked(WorkListEntry entry, long nowMillis, long waitedMillis) {
    Long asked = askedAtMillis.get(entry);
    long least = settings.askAgainMillis();
    long pause = Math.max(least, Math.min(waitedMillis / SLOWER_MAX, SLOWER_MAX * least));
    return asked != null && asked <= nowMillis && nowMillis < asked + pause;
  }

  /**
   * @param mayTake false for kinds without a performer, and for actions that this member is at
   * @param room gets the picked ones
   */
  List<PendingActionSummary> actions(
      OutboxInput.Listed listed,
      Predicate<PendingActionSummary> mayTake,
      ActionConcurrencyLimit room) {
    List<PendingActionSummary> mine = new ArrayList<>();
    for (PendingActionSummary entry : listed.taken()) {
      if (mayTake.test(entry) && isToBeTakenOver(entry, listed) && room.isFreeFor(entry)) {
        room.add(entry);
        mine.add(entry);
      }
    }
    long wait = waitMillis(listed);
    for (PendingActionSummary entry : listed.wanted()) {
      long waited = listed.nowMillis() - entry.dueAtMillis();
      if (mayTake.test(entry) && room.isFreeFor(entry) && waited >= wait) {
        room.add(entry);
        mine.add(entry);
      }
    }
    return mine;
  }

  private boolean isToBeTakenOver(PendingActionSummary entry, OutboxInput.Listed listed) {
    long now = listed.nowMillis();
    long overdue = now - entry.dueAtMillis();
    if (entry.isTakenBy(me.name())) {
      // This member is not at it, so it has restarted, or has heard of its win too late.
      return waited(entry.listing(), now) >= settings.takeOverMillis();
    }
    if (listed.there().stream().anyMatch(member -> entry.isTakenBy(member.name()))) {
      sinceMillis.remove(entry.listing());
    } else {
      overdue = Math.max(overdue, waited(entry.listing(), now) - settings.takeOverMillis());
    }
    return overdue >= 0 && overdue >= waitMillis(listed);
  }

  /** A clock that is set back begins the wait again. */
  private long waited(WorkListEntry entry, long nowMillis) {
    return nowMillis - sinceMillis.merge(entry, nowMillis, Math::min);
  }

  /** How many members have their turn before this one. */
  long rank(OutboxInput.Listed listed) {
    return listed.there().stream().filter(other -> other.name().compareTo(me.name()) < 0).count();
  }

  /** How long this member leaves work to those before it. */
  private long waitMillis(OutboxInput.Listed listed) {
    return rank(listed) * settings.graceMillis();
  }
}

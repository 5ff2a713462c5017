package grapevine.ordering.orders;

import grapevine.ordering.IndexKeys;
import grapevine.ordering.OperationKind;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CursorCodec;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.RowIndex;
import grapevine.ordering.state.WorkListEntry;
import grapevine.ordering.state.WorkListRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Reads the lists of open orders that kitchens and couriers see at a given time, from one committed
 * state.
 */
public record OpenOrderLists(CommittedState committed) {
  public static final long OFFERED_MILLIS = TimeUnit.DAYS.toMillis(1);

  /** The most unpaid orders that one page of all orders passes over. */
  private static final int PASSED_MAX = 200;

  private interface OrderRows {
    List<OperationRow> next(long list, ListCursor after, int limit) throws CommittedState.Outdated;
  }

  /** A restaurant's orders: the newest first, but of those for later the next one first. */
  public List<WorkListEntry> board(
      String restaurantId, KitchenFilter status, long atMillis, ListCursor after, int limit)
      throws CommittedState.Outdated {
    long list = IndexKeys.ofRestaurant(restaurantId);
    return switch (status) {
      case OPEN -> due(list, Long.MIN_VALUE, atMillis, after, limit);
      case LATER -> later(list, atMillis, after, limit);
      case ALL -> all(list, after, limit, this::newest);
    };
  }

  /** Like {@link KitchenFilter#ALL}, but with only the candidates of a search. */
  public List<WorkListEntry> candidates(
      String restaurantId, OrderFinder finder, ListCursor after, int limit)
      throws CommittedState.Outdated {
    return all(IndexKeys.ofRestaurant(restaurantId), after, limit, finder::next);
  }

  /**
   * Deliveries that nobody has claimed, the newest first.
   *
   * @param list the key of all offers, of a restaurant's, a cell's or a district's
   */
  public List<WorkListEntry> offers(long list, long atMillis, ListCursor after, int limit)
      throws CommittedState.Outdated {
    return due(list, atMillis - OFFERED_MILLIS, atMillis, after, limit);
  }

  /** A courier's unfinished deliveries, the newest claim first. */
  public List<WorkListEntry> claimed(String courier, ListCursor after, int limit)
      throws CommittedState.Outdated {
    return committed.listed(
        new WorkListRange(IndexKeys.ofCourier(courier), after, Long.MIN_VALUE, true), limit);
  }

  /**
   * @param listed one more than the limit, if there is a next page
   * @return null on the last page
   */
  public static String nextCursor(List<WorkListEntry> listed, int limit) {
    return listed.size() > limit ? CursorCodec.encode(listed.get(limit - 1).place()) : null;
  }

  private List<WorkListEntry> later(long list, long atMillis, ListCursor after, int limit)
      throws CommittedState.Outdated {
    boolean isFromNow = after.equals(ListCursor.START) || after.atMillis() <= atMillis;
    ListCursor from = isFromNow ? ListCursor.endOf(atMillis) : after;
    return committed.listed(
        new WorkListRange(IndexKeys.forLater(list), from, Long.MAX_VALUE, false), limit);
  }

  /**
   * These come from the rows of the orders, so their versions are not known. Unpaid orders beyond
   * {@link #PASSED_MAX} are listed, and their readers leave them out. So the page is shorter, but
   * its cursor is right.
   */
  private List<WorkListEntry> all(long list, ListCursor after, int limit, OrderRows source)
      throws CommittedState.Outdated {
    List<WorkListEntry> listed = new ArrayList<>();
    ListCursor at = after;
    int passed = 0;
    while (true) {
      List<OperationRow> rows = source.next(list, at, limit);
      for (OperationRow row : rows) {
        at = ListCursor.at(row);
        if (passed < PASSED_MAX && OrderReader.isHidden(row, committed)) {
          passed++;
        } else {
          listed.add(new WorkListEntry(list, at, 0, null));
        }
        if (listed.size() == limit) {
          return listed;
        }
      }
      if (rows.size() < limit) {
        return listed;
      }
    }
  }

  private List<OperationRow> newest(long list, ListCursor after, int limit)
      throws CommittedState.Outdated {
    return committed.newest(RowIndex.AUDIENCE, list, OperationKind.ORDER, after, limit);
  }

  /** An order for now shows even if its time is ahead, because the clocks of front ends differ. */
  private List<WorkListEntry> due(
      long list, long sinceMillis, long atMillis, ListCursor after, int limit)
      throws CommittedState.Outdated {
    WorkListRange forNow = new WorkListRange(list, after, sinceMillis, true);
    ListCursor due = after.atMillis() > atMillis ? ListCursor.endOf(atMillis) : after;
    List<WorkListEntry> both = new ArrayList<>(committed.listed(forNow, limit));
    both.addAll(
        committed.listed(
            new WorkListRange(IndexKeys.forLater(list), due, sinceMillis, true), limit));
    both.sort(Comparator.comparing(WorkListEntry::place, forNow.order()));
    return both.subList(0, Math.min(limit, both.size()));
  }
}

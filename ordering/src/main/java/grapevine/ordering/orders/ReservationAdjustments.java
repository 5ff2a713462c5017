package grapevine.ordering.orders;

import grapevine.ordering.IndexKeys;
import grapevine.ordering.orders.OrderReader.Found;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.WorkListEntry;
import grapevine.ordering.state.WorkListRange;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds orders whose reservation must be released, taken again, moved, or taken for the first time
 * (invariant 31). Not thread-safe.
 *
 * <p>Older orders can have no reservation. Portions are not restocked if the restaurant has set the
 * stock count since the order, because that count is its real stock.
 */
public final class ReservationAdjustments implements AutoCloseable {
  /** While a member is silent, the list grows, and a look at it must stay cheap. */
  private static final int ORDERS_AT_ONCE = 50;

  private static final ListCursor FIRST = ListCursor.endOf(0);
  private static final OrderQuery.FoundAdjustment NONE =
      new OrderQuery.FoundAdjustment(null, false);

  private final CommittedStateSource states;
  private ListCursor position = FIRST;

  public ReservationAdjustments(CommittedStateSource states) {
    this.states = states;
  }

  /** Those that can be made now, among the next orders. After the last it begins anew. */
  public List<AdjustReservation> next() {
    WorkListRange range =
        new WorkListRange(IndexKeys.ofAdjustments(), position, Long.MAX_VALUE, false);
    List<WorkListEntry> listed = states.newest(state -> state.listed(range, ORDERS_AT_ONCE));
    position = listed.size() < ORDERS_AT_ONCE ? FIRST : listed.get(listed.size() - 1).place();
    return listed.stream()
        .map(entry -> states.newest(state -> find(entry.orderId(), state)))
        .filter(OrderQuery.FoundAdjustment::isReady)
        .map(OrderQuery.FoundAdjustment::adjustment)
        .toList();
  }

  /** Whether any order is listed, even if it has to settle first. */
  public boolean isAny() {
    WorkListRange all = new WorkListRange(IndexKeys.ofAdjustments(), FIRST, Long.MAX_VALUE, false);
    return !states.newest(state -> state.listed(all, 1)).isEmpty();
  }

  public static OrderQuery.FoundAdjustment find(String orderId, CommittedState state)
      throws CommittedState.Outdated {
    Optional<Reservation> reservation =
        state.fact(OrderStorageSchema.reservationKey(orderId), Reservation.class);
    Optional<Found> found = OrderReader.once(state).find(orderId);

    if (found.isEmpty() || !found.get().progress().needsAdjustment(reservation.orElse(null))) {
      return NONE;
    }
    ReservedResources right = found.get().progress().rightlyReserved();
    Order order = found.get().order();
    if (reservation.isEmpty()) {
      AdjustReservation.Uncounted needs = AdjustReservation.Uncounted.of(found.get().placed());
      return new OrderQuery.FoundAdjustment(
          new AdjustReservation(
              orderId,
              0,
              right,
              left(order),
              false,
              order.placedAtMillis(),
              needs,
              null,
              null,
              null),
          true);
    }
    OrderStatus status = found.get().exactStatus();
    ReservedResources has = reservation.get().reserved();
    boolean isReopenedInKitchen =
        has != right && !status.isFinal() && status != OrderStatus.OUT_FOR_DELIVERY;
    Long quarter = found.get().progress().newQuarter(reservation.get());
    VoucherCheck check =
        reservation.get().voucherCheck() == null
            ? null
            : VoucherCheck.of(found.get().progress(), found.get().account());
    long lastMillis = order.lastEventMillis();
    AdjustReservation adjustment =
        new AdjustReservation(
            orderId,
            reservation.get().turn(),
            right,
            left(order),
            isReopenedInKitchen,
            lastMillis + 1,
            null,
            quarter,
            found.get().progress().mustTakePromised(reservation.get()) ? true : null,
            check);
    // Until the order has settled, a kitchen beyond a split network may be cooking it.
    boolean isGivingBack = right.compareTo(has) < 0;
    boolean isReturningUses = check != null && !check.areUsed() && reservation.get().holdsUses();
    // A member that lacks one of the order's events would undo a check that changes nothing else.
    boolean isOnlyChecking =
        check != null
            && check.areUsed() == reservation.get().holdsUses()
            && !found.get().progress().needsOtherResources(reservation.get());
    boolean mustSettle = isGivingBack || isReturningUses || isOnlyChecking;
    return new OrderQuery.FoundAdjustment(adjustment, !mustSettle || order.settled());
  }

  /** A dish that was taken off has run out, so only what is left of it can come back. */
  private static SortedMap<String, Long> left(Order order) {
    SortedMap<String, Long> left = new TreeMap<>();
    if (order.wasShortened()) {
      order.lines().forEach(line -> line.addPortionsTo(left));
    }
    return left;
  }

  @Override
  public void close() {
    states.close();
  }
}

package grapevine.ordering.erasure;

import grapevine.common.Hash128;
import grapevine.ordering.OperationKind;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.Redaction;
import grapevine.protocol.CallId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Collects, from one state, the next rows that an erasure has to erase. */
public final class ErasureBatch {
  /** An order that is still open so long after it was due was forgotten, and is not waited for. */
  private static final long ABANDONED_MILLIS = TimeUnit.DAYS.toMillis(7);

  private final CommittedState state;
  private final long nowMillis;
  private final OrderReader.Durability safety;
  private final Set<CallId> rows = new LinkedHashSet<>();

  /** A scope can have an order twice: by its id, and by its customer. */
  private final Set<String> openOrders = new LinkedHashSet<>();

  private int orders;
  private boolean isWhole = true;

  public ErasureBatch(CommittedState state, long nowMillis) {
    this.state = state;
    this.nowMillis = nowMillis;
    this.safety = new OrderReader.Durability(state.timestamps().settled(), 1);
  }

  /** The orders that have to finish first. */
  public List<String> openOrders() {
    return List.copyOf(openOrders);
  }

  /** Whether nothing at all is left: nothing to erase now, and nothing to wait for. */
  public boolean isNone() {
    return rows.isEmpty() && isWhole;
  }

  /** Empty if no row can be erased now. */
  public Optional<EraseRows> toStep(String erasureId, long turn) {
    List<Hash128> ids = rows.stream().map(Hash128::of).toList();
    return ids.isEmpty()
        ? Optional.empty()
        : Optional.of(new EraseRows(erasureId, turn, ids, orders));
  }

  boolean hasRows() {
    return !rows.isEmpty();
  }

  boolean has(OperationRow row) {
    return rows.contains(row.callId());
  }

  /** Notes that the search has not seen all rows. */
  void leaveSome() {
    isWhole = false;
  }

  boolean isFull() {
    return rows.size() == EraseRows.ROWS_MAX;
  }

  /** Returns false if the row has to wait for a later step. */
  boolean add(OperationRow row) {
    if (has(row) || !Redaction.changes(row)) {
      return true;
    }
    // R28: until it has settled, a member may hold another variant of it (R10).
    boolean isReady = row.indexEntry().kind() == OperationKind.FACT || safety.isSettled(row.dot());
    boolean isTaken = isReady && !isFull();
    if (isTaken) {
      rows.add(row.callId());
    }
    isWhole &= isTaken;
    return isTaken;
  }

  /** Adds a row as soon as all the rows that have to go before it are taken. */
  void addAfter(List<OperationRow> first, OperationRow row) {
    boolean isAll = true;
    for (OperationRow each : first) {
      isAll &= add(each);
    }
    if (isAll) {
      add(row);
    }
  }

  boolean addFact(String key) throws CommittedState.Outdated {
    Optional<OperationRow> row = state.operation(Fact.callId(key));
    return row.isEmpty() || add(row.get());
  }

  /** Returns whether the order has to finish first, and notes it if so. */
  boolean awaits(OperationRow order) throws CommittedState.Outdated {
    return awaits(order, order.indexEntry().atMillis());
  }

  private boolean awaits(OperationRow order, long dueMillis) throws CommittedState.Outdated {
    Optional<OrderReader.Found> open =
        dueMillis < nowMillis - ABANDONED_MILLIS
            ? Optional.empty()
            : new OrderReader(state, safety)
                .of(order, Optional.empty())
                .filter(found -> !found.exactStatus().isFinal());
    open.ifPresent(found -> openOrders.add(found.order().id()));
    isWhole &= open.isEmpty();
    return open.isPresent();
  }

  /**
   * Adds an order with its events, messages and facts. Its own row comes last, because the others
   * are found through it. Returns false if any of them has to wait for a later step.
   */
  boolean addOrder(OperationRow order) throws CommittedState.Outdated {
    return addOrder(order, order.indexEntry().atMillis());
  }

  /** The same for an order whose own date may be wrong. */
  boolean addOrder(OperationRow order, long dueMillis) throws CommittedState.Outdated {
    if (has(order)) {
      return true;
    }
    if (awaits(order, dueMillis)) {
      return false;
    }
    boolean isAll = true;
    for (OperationRow row : OrderRowFinder.of(order, state)) {
      isAll &= add(row);
    }
    if (isAll && add(order)) {
      orders += order.isErased() ? 0 : 1;
      return true;
    }
    return false;
  }
}

package grapevine.simulator.history;

import grapevine.ordering.orders.OrderStatus;
import java.util.List;

/** An event that a client sees: a request, an answer, or a token handed to another session. */
public sealed interface HistoryEvent {
  /** How an operation ended for its client. */
  enum Result {
    /** The operation succeeded. */
    OK,
    /** The operation had no effect, and never will. */
    FAIL,
    /** Unknown, for example after a timeout or a lost connection. Answers need not show it. */
    INFO
  }

  /**
   * A write begins: it places an order (with a body) or moves it. Attempts with the same key are
   * one write.
   *
   * @param position number of the operation in this session
   * @param body the order's contents if the write places it, otherwise empty
   */
  record WriteInvoked(
      String session, int position, String write, String order, OrderStatus status, String body)
      implements HistoryEvent {
    public static final String NO_BODY = "";
  }

  /**
   * A read begins.
   *
   * @param orders the requested orders. Only these must be complete in the answer
   */
  record ReadInvoked(String session, int position, List<String> orders) implements HistoryEvent {
    public ReadInvoked {
      orders = List.copyOf(orders);
    }
  }

  /**
   * The session's operation at this position has ended.
   *
   * @param seen the orders in the answer to a read, or to the read that came before a write. Every
   *     attempt of the write depends on all of them, unless they show the write itself
   */
  record Completed(String session, int position, Result result, List<ObservedOrder> seen)
      implements HistoryEvent {
    public Completed {
      seen = List.copyOf(seen);
    }
  }

  /** {@code to} has merged the token that {@code from} has after its last completed operation. */
  record HandedOver(String from, String to) implements HistoryEvent {}

  /** All orders at one replica, some time after the faults. */
  record AtTheEnd(String replica, List<ObservedOrder> orders) implements HistoryEvent {
    public AtTheEnd {
      orders = List.copyOf(orders);
    }
  }
}

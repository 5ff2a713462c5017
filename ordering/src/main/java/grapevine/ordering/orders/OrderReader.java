package grapevine.ordering.orders;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.ordering.CanonicalHash;
import grapevine.ordering.Operation;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.Subjects;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.OperationKind;
import grapevine.ordering.state.OperationRow;
import grapevine.protocol.CallId;
import grapevine.protocol.Dot;
import grapevine.protocol.MemberId;
import grapevine.protocol.VectorTimestamp;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Assembles orders from the rows of one committed state. The status of an order is the join of its
 * events.
 */
public record OrderReader(CommittedState committed, Safety safety) {
  private static final Comparator<Event> BY_TIME =
      Comparator.comparingLong((Event event) -> event.operation.atMillis())
          .thenComparing(event -> event.row.callId());

  /** How safely the shown data is stored. */
  public record Safety(VectorTimestamp settled, int durability) {
    public boolean isSettled(Dot dot) {
      return dot.origin().equals(MemberId.FORCED)
          ? settled.forced() >= dot.n()
          : settled.covers(dot);
    }
  }

  /**
   * An order, with data that clients do not see.
   *
   * @param version as in a {@link grapevine.ordering.state.Listing}
   * @param bytes the size of its rows
   * @param dots of its rows
   * @param byAccount as in {@link Privacy}
   */
  public record Found(
      Order order,
      OrderStatus exactStatus,
      String customerId,
      Hash128 requestHash,
      long version,
      int bytes,
      List<Dot> dots,
      boolean byAccount,
      Paying paying) {
    /**
     * @param claimed the number of the forced command of its claim; 0 without one
     */
    Found withCourier(String courier, String name, long claimed) {
      return new Found(
          order.withCourier(courier, name, order.handedOver() != null),
          exactStatus,
          customerId,
          requestHash,
          version + claimed,
          bytes,
          dots,
          byAccount,
          paying);
    }

    /** The records of its rows, as a timestamp. */
    public VectorTimestamp records() {
      return dots.stream()
          .map(OrderReader::upTo)
          .reduce(VectorTimestamp.ZERO, VectorTimestamp::merge);
    }

    /**
     * @param owner the account that owns the restaurant; null if nobody does, or it does not matter
     */
    public OrderRights rights(String owner) {
      return OrderRights.of(order, owner, customerId, byAccount);
    }

    /** Whether the holder of its customer id may see it, with or without a login. */
    boolean opensFor(Boolean loggedIn) {
      return !byAccount || Boolean.TRUE.equals(loggedIn);
    }

    /** The same rows, when they are stored as safely as this. */
    Found seenWith(Safety safety) {
      Order seen = order.seenAs(dots.stream().allMatch(safety::isSettled), safety.durability());
      return new Found(
          seen, exactStatus, customerId, requestHash, version, bytes, dots, byAccount, paying);
    }
  }

  public static VectorTimestamp upTo(Dot dot) {
    return dot.origin().equals(MemberId.FORCED)
        ? VectorTimestamp.ZERO.withForced(dot.n())
        : VectorTimestamp.of(dot);
  }

  /** Finds an order of this customer. Empty if it belongs to another customer. */
  public Optional<Found> find(String orderId, String customerId) throws CommittedState.Outdated {
    return find(orderId, Optional.of(customerId));
  }

  /** Finds an order of any customer. */
  public Optional<Found> find(String orderId) throws CommittedState.Outdated {
    return find(orderId, Optional.empty());
  }

  private Optional<Found> find(String orderId, Optional<String> customerId)
      throws CommittedState.Outdated {
    Optional<CallId> id = CanonicalHash.callIdOf(orderId);
    if (id.isEmpty()) {
      return Optional.empty();
    }
    CallId callId = id.get();
    List<OperationRow> events = new ArrayList<>();
    Optional<OperationRow> order = Optional.empty();
    for (OperationRow row : committed.orderAndEvents(callId)) {
      if (!row.callId().equals(callId)) {
        events.add(row);
      } else if (row.indexEntry().kind() == OperationKind.ORDER) {
        order = Optional.of(row);
      }
    }
    return order.isEmpty() ? Optional.empty() : assemble(order.get(), customerId, events);
  }

  /** The order that this row placed. Empty if the row is no order, or another customer's order. */
  public Optional<Found> of(OperationRow row, Optional<String> customerId)
      throws CommittedState.Outdated {
    return assemble(
        row,
        customerId,
        committed.ofSubject(Subjects.ofOrder(row.callId()), OperationKind.ORDER_EVENT));
  }

  private record Event(OperationRow row, OrderEvent operation) {}

  private Optional<Found> assemble(
      OperationRow row, Optional<String> customerId, List<OperationRow> eventRows)
      throws CommittedState.Outdated {
    PlaceOrder placed = row.as(PlaceOrder.class).orElse(null);
    // Two customers can have the same fingerprint.
    if (placed == null || !customerId.orElse(placed.customerId()).equals(placed.customerId())) {
      return Optional.empty();
    }
    List<Event> events = events(eventRows, placed.orderId());
    Paying paying = paying(placed, events);
    OrderStatus status = placed.firstStatus().join(paying.status());
    Long readyAt = null;
    long since = Objects.requireNonNullElse(paying.openedAtMillis(), placed.placedAtMillis());
    long version = row.contentHash() + paying.bookHash();
    List<Dot> dots = new ArrayList<>(List.of(row.dot()));
    List<Order.Event> shown = new ArrayList<>(placed.firstEvents());
    paying.event().ifPresent(shown::add);
    Map<Integer, Integer> left = new HashMap<>();
    Map<Integer, Integer> corrected = new HashMap<>();
    List<OrderCommand> completions = new ArrayList<>();
    Event handed = null;
    for (Event event : events) {
      dots.add(event.row.dot());
      version += event.row.contentHash();
      status = status.join(event.operation.target());
      shown.add(event.operation.event());
      if (event.operation instanceof ShortenOrder shorten) {
        Map<Integer, Integer> into = shorten.byOperator() == null ? left : corrected;
        shorten.lines().forEach(line -> into.merge(line.line(), line.quantity(), Math::min));
      } else if (event.operation instanceof HandOver) {
        handed =
            handed == null || HandOver.SEQUENCE.compare(event.row, handed.row) > 0 ? event : handed;
      } else if (event.operation instanceof OrderCommand command) {
        readyAt = command.readyAtMillis() == null ? readyAt : command.readyAtMillis();
        since = command.kind().isMilestone() ? command.atMillis() : since;
        if (command.target() == OrderStatus.COMPLETED) {
          completions.add(command);
        }
      }
    }
    boolean isSettled = dots.stream().allMatch(safety::isSettled);
    Order order =
        Order.of(placed, paying, status, isSettled, safety.durability(), shown).withLeft(left);
    if (!completions.isEmpty()) {
      order = completed(order, status, completions, corrected);
    }
    if (handed != null && handed.operation instanceof HandOver to && to.driver() != null) {
      order = order.withCourier(to.driver(), null, true);
    }
    if (placed.timing() != null) {
      order = order.withArrival(placed.timing().arrival(status, since, readyAt));
    }
    return Optional.of(
        new Found(
            readyAt == null ? order : order.withReadyAt(Rfc3339.ofMillis(readyAt)),
            status,
            placed.customerId(),
            placed.requestHash(),
            version,
            row.body().length() + eventRows.stream().mapToInt(event -> event.body().length()).sum(),
            dots,
            placed.privacyOrNone().byAccount(),
            paying));
  }

  /** If one of those who completed an order saw a sum to collect, it counts as collected. */
  private static Order completed(
      Order order,
      OrderStatus status,
      List<OrderCommand> completions,
      Map<Integer, Integer> corrected) {
    boolean wasShownPaid = completions.stream().allMatch(command -> command.paidOnline() != null);
    Order completed = wasShownPaid ? order.completedAsPaid() : order;
    return corrected.isEmpty() && status == OrderStatus.COMPLETED
        ? completed
        : completed.withCollectedFixed().withLeft(corrected);
  }

  /**
   * As {@link Paying#isHidden}, for the row of an order. Most orders show it without being read.
   */
  public static boolean isHidden(OperationRow row, CommittedState committed)
      throws CommittedState.Outdated {
    return PlaceOrder.mayPayOnline(new String(row.body().bytes(), StandardCharsets.ISO_8859_1))
        && new OrderReader(committed, new Safety(VectorTimestamp.ZERO, 1))
            .of(row, Optional.empty())
            .filter(found -> found.paying().isHidden())
            .isPresent();
  }

  /** Most orders have no book, and that shows without a look. */
  private Paying paying(PlaceOrder placed, List<Event> events) throws CommittedState.Outdated {
    Paying paying = Paying.of(placed);
    for (Event event : events) {
      paying = paying.after(event.operation, event.row);
    }
    if (!placed.paysOnline()
        && events.stream().noneMatch(event -> event.operation instanceof RefundOrder)) {
      return paying;
    }
    String key = Payment.key(placed.orderId());
    Optional<OperationRow> row = committed.operation(Fact.callId(key));
    return row.isEmpty()
        ? paying
        : paying.with(Json.readOwn(Fact.valueIn(row.get(), key), Payment.class), row.get());
  }

  private static List<Event> events(List<OperationRow> rows, String orderId) {
    List<Event> events = new ArrayList<>();
    for (OperationRow row : rows) {
      // Two orders can have the same first half of their call ids.
      if (row.as(Operation.class).orElse(null) instanceof OrderEvent event
          && event.orderId().equals(orderId)) {
        events.add(new Event(row, event));
      }
    }
    events.sort(BY_TIME);
    return events;
  }
}

package grapevine.ordering.orders;

import grapevine.ordering.DerivedIds;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.OperationKind;
import grapevine.ordering.payments.MoneyJournal;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.OperationRow;
import grapevine.protocol.CallId;
import grapevine.protocol.Dot;
import grapevine.protocol.MemberId;
import grapevine.protocol.VectorTimestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads orders from one committed state: live ones from memory, and others from their rows. */
public record OrderReader(CommittedState committed, Durability safety) {
  /**
   * Says which updates have reached all replica managers, and on how many disks the returned data
   * is stored.
   */
  public record Durability(VectorTimestamp settled, int durability) {
    public boolean isSettled(Dot dot) {
      return dot.origin().equals(MemberId.FORCED)
          ? settled.forced() >= dot.n()
          : settled.covers(dot);
    }
  }

  /**
   * An order, with data that clients do not see.
   *
   * @param version as in a {@link grapevine.ordering.state.WorkListEntry}
   */
  public record Found(Order order, OrderProgress progress, OrderAccount account, long version) {
    public OrderStatus exactStatus() {
      return progress.status();
    }

    public String customerId() {
      return placed().customerId();
    }

    /** As {@link AmendOrder#firstAmbiguousLine}. */
    Integer firstAmbiguousLine() {
      return order.amendments().size() < 2
          ? null
          : AmendOrder.firstAmbiguousLine(
              placed().lines().size(), AmendOrder.in(account.operations()));
    }

    /** The operation that placed it. */
    public PlaceOrder placed() {
      return progress.placed().facts();
    }

    public PaymentState paying() {
      return progress.shownPaying();
    }

    public List<Dot> dots() {
      return progress.dots();
    }

    public VectorTimestamp records() {
      return progress.records();
    }

    /**
     * @param owner the account that owns the restaurant; null if nobody does, or it does not matter
     */
    public OrderPermissions rights(String owner) {
      return OrderPermissions.of(order, owner, customerId(), placed().privacyOrNone().byAccount());
    }

    /** Whether the holder of its customer id may see it, with or without a login. */
    boolean opensFor(Boolean loggedIn) {
      return !placed().privacyOrNone().byAccount() || Boolean.TRUE.equals(loggedIn);
    }
  }

  /** All that an order's account, and the order as people see it, are made of. */
  private record OrderInputs(OrderProgress progress, Optional<MoneyJournal> journal) {
    OrderAndAccount compute() {
      OrderAccount account = progress.account(journal);
      return new OrderAndAccount(progress.order(account, false, 1), account);
    }
  }

  private record OrderAndAccount(Order order, OrderAccount account) {}

  /** For callers that show no durability. */
  public static OrderReader once(CommittedState state) {
    return new OrderReader(state, new Durability(state.timestamps().settled(), 1));
  }

  /** Finds an order of this customer. Empty if it belongs to another customer. */
  public Optional<Found> find(String orderId, String customerId) throws CommittedState.Outdated {
    return found(progress(orderId), Optional.of(customerId));
  }

  /** Finds an order of any customer. */
  public Optional<Found> find(String orderId) throws CommittedState.Outdated {
    return found(progress(orderId), Optional.empty());
  }

  /** The order that this row placed. Empty if the row is no order, or another customer's order. */
  public Optional<Found> of(OperationRow row, Optional<String> customerId)
      throws CommittedState.Outdated {
    return found(progress(row, committed), customerId);
  }

  /** For readers that need only the order's money. */
  public Optional<OrderAccount> account(String orderId) throws CommittedState.Outdated {
    return account(progress(orderId));
  }

  /** The same for the order that this row placed. */
  public Optional<OrderAccount> account(OperationRow row) throws CommittedState.Outdated {
    return account(progress(row, committed));
  }

  /** As {@link PaymentState#isHidden}, for the row of an order. */
  public static boolean isHidden(OperationRow row, CommittedState committed)
      throws CommittedState.Outdated {
    // Most orders are not paid online, so their events need not be read.
    boolean mayBeHidden =
        new OrderProgressReader(committed).live(row.callId()).isPresent()
            || row.as(PlaceOrder.class).filter(PlaceOrder::paysOnline).isPresent();
    return mayBeHidden && progress(row, committed).orElseThrow().paying().isHidden();
  }

  private Optional<OrderProgress> progress(String orderId) throws CommittedState.Outdated {
    Optional<CallId> id = DerivedIds.callIdOf(orderId);
    return id.isEmpty()
        ? Optional.empty()
        : new OrderProgressReader(committed).find(id.get(), OrderProgress::shownFacts);
  }

  private static Optional<OrderProgress> progress(OperationRow row, CommittedState committed)
      throws CommittedState.Outdated {
    Optional<OrderProgress> live = new OrderProgressReader(committed).live(row.callId());
    if (live.isPresent()) {
      return live;
    }
    List<OperationRow> rows = new ArrayList<>(List.of(row));
    rows.addAll(committed.ofSubject(IndexKeys.ofOrder(row.callId()), OperationKind.ORDER_EVENT));
    return new OrderProgressReader(committed).fold(row.callId(), rows, OrderProgress::shownFacts);
  }

  private Optional<OrderAccount> account(Optional<OrderProgress> read)
      throws CommittedState.Outdated {
    OrderProgress progress = read.filter(it -> it.placed().facts() != null).orElse(null);
    if (progress == null) {
      return Optional.empty();
    }
    return Optional.of(progress.account(journalOf(progress)));
  }

  private Optional<MoneyJournal> journalOf(OrderProgress progress) throws CommittedState.Outdated {
    return progress.mayHaveJournal()
        ? committed.fact(MoneyJournal.key(progress.placed().facts().orderId()), MoneyJournal.class)
        : Optional.empty();
  }

  private Optional<Found> found(Optional<OrderProgress> read, Optional<String> customerId)
      throws CommittedState.Outdated {
    // Two customers can have the same fingerprint.
    OrderProgress progress = read.filter(it -> isOf(it.placed().facts(), customerId)).orElse(null);
    if (progress == null) {
      return Optional.empty();
    }
    // After each change, the kitchen's screen, the customer's and every webhook ask for the order.
    OrderAndAccount computed =
        committed.computedFrom(
            progress.placed().order(),
            new OrderInputs(progress.withoutJobState(), journalOf(progress)),
            OrderInputs::compute);
    boolean isSettled = progress.dots().stream().allMatch(safety::isSettled);
    Order order = computed.order.seenAs(isSettled, safety.durability());
    return Optional.of(new Found(order, progress, computed.account, progress.version()));
  }

  private static boolean isOf(PlaceOrder placed, Optional<String> customerId) {
    return placed != null && (customerId.isEmpty() || customerId.get().equals(placed.customerId()));
  }
}

package grapevine.ordering.orders;

import static grapevine.ordering.orders.OrderTransition.COURIER_DELIVERS;
import static grapevine.ordering.orders.OrderTransition.CUSTOMER_CANCELS;
import static grapevine.ordering.orders.OrderTransition.KITCHEN_STARTS;
import static grapevine.ordering.orders.OrderTransition.RESTAURANT_CANCELS;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Answer;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.Operation;
import grapevine.ordering.Query;
import grapevine.ordering.answer.QueryCaches;
import grapevine.ordering.answer.QueryEngine;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.ordering.execution.OrderingState;
import grapevine.ordering.orders.OrderStorageSchema.QuartersFact;
import grapevine.ordering.places.OpenDataMode;
import grapevine.ordering.restaurants.BuiltInCatalogueSearch;
import grapevine.ordering.restaurants.SetStock;
import grapevine.ordering.restaurants.StockStorageSchema;
import grapevine.ordering.restaurants.StockStorageSchema.StockFact;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.ReadView;
import grapevine.ordering.state.RowsOnDisk;
import grapevine.ordering.state.TableRowReader;
import grapevine.ordering.state.WorkListEntry;
import grapevine.ordering.state.WorkListRange;
import grapevine.ordering.vouchers.IssueVoucher;
import grapevine.ordering.vouchers.VoucherStorageSchema;
import grapevine.ordering.vouchers.VoucherStorageSchema.VoucherFact;
import grapevine.protocol.CallId;
import grapevine.protocol.Dot;
import grapevine.protocol.DurableState.Timestamps;
import grapevine.protocol.LogRecord;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;
import grapevine.protocol.Token;
import grapevine.protocol.Update;
import grapevine.protocol.VectorTimestamp;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Invariant 31: what an order took, it gives back once when it comes to nothing. */
class ReservationTest {
  private static final MemberId ME = new MemberId("rm1", 1);
  private static final long SEVEN = QuarterHour.of(1_800_000_000_000L);
  private static final String NOTHING_TAKEN = "2 pies left, 0 uses, 0 places";
  private static final String ALL_TAKEN = "0 pies left, 1 uses, 1 places";

  private final OrderingState state = new OrderingState(RowsOnDisk.NONE, 0, 0, row -> {});
  private VectorTimestamp executed = VectorTimestamp.ZERO;
  private boolean isSettled = true;
  private long calls;

  @BeforeEach
  void limit() {
    force(new SetStock("r", "pie", 2));
    force(new IssueVoucher("LUCKY", 100, 1));
    force(new SetSlotCapacity("r", 1));
  }

  @Test
  void a_voucher_that_a_refund_has_returned_is_taken_again_with_the_sale() throws Exception {
    force(new RaiseFeatureLevel(FeatureLevel.KNOWN));
    String order = first();

    checkVoucher(order, 1, false);
    checkVoucher(order, 2, false);
    assertThat(counts()).isEqualTo("0 pies left, 0 uses, 1 places");

    checkVoucher(order, 3, true);
    assertThat(counts()).isEqualTo(ALL_TAKEN);
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "CUSTOMER_CANCELS",
        "RESTAURANT_REJECTS",
        "ORDER_EXPIRES",
        "RESTAURANT_CANCELS",
        "OPERATOR_CANCELS"
      })
  void an_order_that_ends_before_cooking_gives_everything_back_once(OrderTransition end)
      throws Exception {
    String order = first();
    assertThat(counts()).isEqualTo(ALL_TAKEN);
    move(order, end);
    AdjustReservation adjustment = due(order).adjustment();

    force(adjustment);
    force(adjustment);

    assertThat(counts()).isEqualTo(NOTHING_TAKEN);
    assertThat(listed()).isEmpty();
  }

  @Test
  void an_order_that_is_no_longer_in_memory_gives_everything_back_too() throws Exception {
    String order = first();
    move(order, CUSTOMER_CANCELS);
    state.recent().orders().remove(DerivedIds.callIdOf(order).orElseThrow());
    adjustAll();
    assertThat(counts()).isEqualTo(NOTHING_TAKEN);
  }

  @Test
  void an_order_placed_without_a_majority_is_counted_later_even_beyond_the_limits()
      throws Exception {
    first();
    String late = placeWithoutMajority("late");
    assertThat(counts()).isEqualTo(ALL_TAKEN);
    AdjustReservation count = due(late).adjustment();

    force(count);
    force(count);
    assertThat(counts()).isEqualTo("0 pies left, 1 uses, 2 places");
    assertThat(read(late).status()).isEqualTo("PLACED");
    assertThat(listed()).isEmpty();

    move(late, CUSTOMER_CANCELS);
    adjustAll();
    assertThat(counts()).isEqualTo(ALL_TAKEN);
  }

  @Test
  void a_forced_try_that_arrives_after_its_order_was_counted_takes_nothing() throws Exception {
    force(new RaiseFeatureLevel(8));
    force(new SetSlotCapacity("r", 5));
    force(new SetStock("r", "pie", 6));
    placeWithoutMajority("twice");
    adjustAll();
    place("twice");
    assertThat(counts()).isEqualTo("4 pies left, 0 uses, 1 places");
  }

  private String placeWithoutMajority(String key) {
    PlaceOrder order = order(key, new OrderTiming(20, 0, SEVEN).countedLater());
    make(DerivedIds.callIdOf(order.orderId()).orElseThrow(), order);
    return order.orderId();
  }

  @Test
  void portions_that_were_cooked_do_not_come_back() throws Exception {
    String order = first();
    move(order, KITCHEN_STARTS);
    move(order, RESTAURANT_CANCELS);
    adjustAll();
    assertThat(counts()).isEqualTo("0 pies left, 0 uses, 0 places");
  }

  @Test
  void portions_do_not_come_back_after_the_kitchen_has_counted_again() throws Exception {
    String order = first();
    force(new SetStock("r", "pie", 0));
    move(order, OrderTransition.RESTAURANT_REJECTS);
    adjustAll();
    assertThat(counts()).isEqualTo("0 pies left, 0 uses, 0 places");
  }

  @Test
  void portions_that_the_kitchen_took_off_do_not_come_back() throws Exception {
    String order = first();
    make(
        new RemoveOrderItems(
            order, List.of(new RemoveOrderItems.RemainingQuantity(0, 1)), null, 2));
    move(order, CUSTOMER_CANCELS);
    adjustAll();
    assertThat(counts()).isEqualTo("1 pies left, 0 uses, 0 places");
  }

  @Test
  void nothing_comes_back_before_the_order_has_settled() throws Exception {
    String order = first();
    move(order, CUSTOMER_CANCELS);
    isSettled = false;
    adjustAll();
    assertThat(counts()).isEqualTo(ALL_TAKEN);

    move(order, KITCHEN_STARTS);
    assertThat(listed()).isEmpty();
  }

  @Test
  void an_order_that_a_merge_opens_takes_again_at_once() throws Exception {
    String order = givenBack();
    isSettled = false;
    move(order, KITCHEN_STARTS);
    adjustAll();
    assertThat(counts()).isEqualTo(ALL_TAKEN);
    assertThat(read(order).status()).isEqualTo("PREPARING");
  }

  @Test
  void an_order_that_a_merge_opens_is_cancelled_if_another_has_its_things() throws Exception {
    String order = givenBack();
    place("second");
    move(order, KITCHEN_STARTS);
    adjustAll();

    assertThat(read(order).status()).isEqualTo("CANCELLED");
    assertThat(read(order).events()).last().extracting(Order.Event::by).isEqualTo("system");
    assertThat(counts()).isEqualTo(ALL_TAKEN);
    assertThat(listed()).isEmpty();
  }

  @Test
  void food_that_has_left_is_owed_and_not_sold_a_third_time() throws Exception {
    String order = givenBack();
    String second = place("second");
    move(order, COURIER_DELIVERS);
    adjustAll();
    assertThat(counts()).isEqualTo("0 pies left, 2 uses, 2 places");

    move(second, CUSTOMER_CANCELS);
    adjustAll();
    assertThat(counts()).isEqualTo(ALL_TAKEN);
  }

  @Test
  void an_order_from_before_the_limit_is_counted_once_and_gives_its_place_back() throws Exception {
    force(new RaiseFeatureLevel(6));
    PlaceOrder order = order("causal");
    make(DerivedIds.callIdOf(order.orderId()).orElseThrow(), order);
    reservePlace(order.orderId());
    reservePlace(order.orderId());
    assertThat(counts()).isEqualTo("2 pies left, 0 uses, 1 places");

    move(order.orderId(), CUSTOMER_CANCELS);
    adjustAll();
    assertThat(counts()).isEqualTo(NOTHING_TAKEN);
  }

  /** R26: members of an earlier release must reach the same state. */
  @Test
  void an_order_of_a_lower_level_has_no_reservation_and_is_not_counted_again() throws Exception {
    String order = place("old");
    assertThat(committed().fact(OrderStorageSchema.reservationKey(order), Reservation.class))
        .isEmpty();
    assertThat(
            committed()
                .fact(
                    StockStorageSchema.stocktakeKey("r", "pie"),
                    StockStorageSchema.StocktakeFact.class))
        .isEmpty();

    force(new RaiseFeatureLevel(6));
    reservePlace(order);
    move(order, CUSTOMER_CANCELS);
    adjustAll();
    assertThat(counts()).isEqualTo(ALL_TAKEN);
  }

  /** Otherwise every later order would be looked up on the disk. */
  @Test
  void a_reservation_is_no_orphan() {
    first();
    assertThat(state.openWork().hasOrphans()).isFalse();
  }

  @Test
  void a_discount_is_at_most_the_dishes_that_are_left() throws Exception {
    OrderContents order = OrderContents.of(read(first()));
    for (int left = 0; left <= 2; left++) {
      OrderContents shorter = order.withLeft(Map.of(0, left));
      assertThat(shorter.discountPence()).isEqualTo(Math.min(100, 60 * left));
      assertThat(shorter.totalPence())
          .isEqualTo(
              shorter.subtotalPence()
                  - shorter.discountPence()
                  + shorter.deliveryFeePence()
                  + shorter.serviceFeePence()
                  + shorter.tipPence());
    }
    assertThat(order.withLeft(Map.of(0, 1)).totalPence()).isEqualTo(410);
    assertThat(order.withLeft(Map.of(0, 0)).totalPence()).isZero();
  }

  private String first() {
    force(new RaiseFeatureLevel(6));
    return place("first");
  }

  private String givenBack() throws Exception {
    String order = first();
    move(order, CUSTOMER_CANCELS);
    adjustAll();
    assertThat(counts()).isEqualTo(NOTHING_TAKEN);
    return order;
  }

  private String place(String key) {
    PlaceOrder order = order(key);
    assertThat(force(DerivedIds.callIdOf(order.orderId()).orElseThrow(), order))
        .isEqualTo(new ForcedResult.Done());
    return order.orderId();
  }

  private static PlaceOrder order(String key) {
    return order(key, new OrderTiming(20, 0, SEVEN));
  }

  private static PlaceOrder order(String key, OrderTiming timing) {
    Hash128 hash = DerivedIds.callId("c", key);
    return new PlaceOrder(
        DerivedIds.orderId(hash),
        "c",
        hash,
        1,
        "r",
        "R",
        FulfilmentType.DELIVERY,
        null,
        List.of(new QuotedLine("pie", "Pie", 2, 60, 120, List.of())),
        120,
        100,
        250,
        60,
        100,
        430,
        "LUCKY",
        null,
        null,
        null,
        timing,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  private void checkVoucher(String order, int turn, boolean isUsed) {
    VoucherCheck check = new VoucherCheck(turn, isUsed);
    force(
        new AdjustReservation(
            order,
            turn,
            ReservedResources.ALL,
            new TreeMap<>(),
            false,
            1,
            null,
            null,
            null,
            check));
  }

  private void reservePlace(String order) {
    force(new ReserveSlots("r", List.of(new ReserveSlots.OrderSlot(order, SEVEN))));
  }

  private void move(String order, OrderTransition move) {
    make(new OrderCommand(order, "c", move.actor(), move.command(), null, 10 + calls));
  }

  private void make(Operation operation) {
    make(new CallId(0, ++calls), operation);
  }

  private void make(CallId callId, Operation operation) {
    executed = executed.with(ME, executed.get(ME) + 1);
    state.apply(record(new Dot(ME, executed.get(ME)), callId, operation));
  }

  private void force(Operation operation) {
    force(new CallId(0, ++calls), operation);
  }

  private ForcedResult force(CallId callId, Operation operation) {
    executed = executed.withForced(executed.forced() + 1);
    LogRecord record = record(new Dot(MemberId.FORCED, executed.forced()), callId, operation);
    return Json.read(state.decide(record).result().bytes(), ForcedResult.class);
  }

  private static LogRecord record(Dot dot, CallId callId, Operation operation) {
    return new LogRecord(
        dot, new Update(callId, Token.EMPTY, 1, 0, Payload.of(Json.bytes(operation))));
  }

  private void adjustAll() throws Exception {
    for (WorkListEntry listing : listed()) {
      if (due(listing.orderId()).isReady()) {
        force(due(listing.orderId()).adjustment());
      }
    }
  }

  private List<WorkListEntry> listed() throws Exception {
    return committed().listed(WorkListRange.all(IndexKeys.ofAdjustments()), Query.MAX_LIMIT);
  }

  private OrderQuery.FoundAdjustment due(String order) throws Exception {
    return ReservationAdjustments.find(order, committed());
  }

  private Order read(String order) throws Exception {
    Payload query = Payload.of(Json.bytes(new OrderQuery.GetOrder(order, "c")));
    QueryEngine answering =
        new QueryEngine(
            ME, BuiltInCatalogueSearch.builtIn(), new QueryCaches(), OpenDataMode.OFFLINE);
    return ((OrderQuery.FoundOrder)
            Json.read(answering.answer(query, committed()).answer().bytes(), Answer.class))
        .order();
  }

  private String counts() throws Exception {
    CommittedState now = committed();
    return "%d pies left, %d uses, %d places"
        .formatted(
            now.fact(StockStorageSchema.stockKey("r"), StockFact.class).orElseThrow().left("pie"),
            now.fact(VoucherStorageSchema.voucherKey("LUCKY"), VoucherFact.class)
                .orElseThrow()
                .used(),
            now.fact(
                    OrderStorageSchema.quartersKey("r", QuarterHour.dayOf(SEVEN)),
                    QuartersFact.class)
                .orElse(QuartersFact.NONE)
                .taken(SEVEN));
  }

  private CommittedState committed() {
    VectorTimestamp settled = isSettled ? executed : VectorTimestamp.ZERO;
    Timestamps timestamps = new Timestamps(executed, VectorTimestamp.ZERO, settled, 0, 0, 1);
    return new CommittedState(
        TableRowReader.NONE,
        new ReadView(timestamps, List.of(), state.sequence(), 0, state.level(), state.recent()));
  }
}

package grapevine.simulator.check;

import static grapevine.simulator.check.ReplicaScript.assertViolates;
import static grapevine.simulator.check.ReplicaScript.member;
import static org.assertj.core.api.Assertions.assertThatNoException;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Operation;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.payments.CheckoutParameters;
import grapevine.ordering.payments.Refund;
import grapevine.protocol.Dot;
import grapevine.protocol.LogRecord;
import grapevine.protocol.Payload;
import grapevine.protocol.Token;
import grapevine.protocol.Update;
import grapevine.simulator.client.Basket;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The payment page asks for the price of one variant of an order (R10), and another one wins. */
@NullMarked
class SideEffectDurabilityCheckerTest {
  private static final Hash128 PLACING = DerivedIds.callId("ann", "pie");
  private static final String ORDER = DerivedIds.orderId(PLACING);
  private static final long PAGE_PENCE = 500;

  private final SideEffectDurabilityChecker checker = new SideEffectDurabilityChecker(() -> 0);
  private long records;

  SideEffectDurabilityCheckerTest() {
    store(PLACING, order(PAGE_PENCE), "rm1", "rm2");
  }

  @Test
  void a_cheaper_variant_of_a_ready_order_is_a_reason_to_refund() {
    store(PLACING, order(PAGE_PENCE - 10), "rm2", "rm3");
    makeReady();

    assertThatNoException().isThrownBy(this::refund);
  }

  @Test
  void a_cheaper_variant_on_one_disk_is_no_reason() {
    store(PLACING, order(PAGE_PENCE - 10), "rm3");
    makeReady();

    assertViolates("reason-on-two-disks", this::refund);
  }

  @Test
  void a_cheaper_variant_is_no_reason_before_the_order_is_ready() {
    store(PLACING, order(PAGE_PENCE - 10), "rm2", "rm3");

    assertViolates("reason-on-two-disks", this::refund);
  }

  @Test
  void a_dearer_variant_is_no_reason() {
    store(PLACING, order(PAGE_PENCE + 10), "rm2", "rm3");
    makeReady();

    assertViolates("reason-on-two-disks", this::refund);
  }

  private void makeReady() {
    OrderCommand ready =
        new OrderCommand(ORDER, null, ActorRole.RESTAURANT, OrderCommandKind.READY, null, 0);
    store(DerivedIds.callId("cook", "ready"), ready, "rm1", "rm2");
  }

  private void refund() {
    CheckoutParameters page = new CheckoutParameters(ORDER, "", PAGE_PENCE, "Pies", "", 1, 1);
    Refund surplus = new Refund("auto-1", 10, Refund.State.WANTED, null, 0);
    checker.require(
        new PaymentProviderCall(PaymentProviderCall.Kind.REFUND, page, surplus, provider -> page));
  }

  private void store(Hash128 id, Operation operation, String... disks) {
    Update update = new Update(id.toCallId(), Token.EMPTY, 1, 0, Payload.of(Json.bytes(operation)));
    LogRecord record = new LogRecord(new Dot(member(disks[0]), ++records), update);
    for (String disk : disks) {
      new ReplicaScript(checker, disk).append(record).commit();
    }
  }

  private static PlaceOrder order(long pence) {
    return new Basket(
            "pies", "Pies", FulfilmentType.COLLECTION, List.of(Basket.line("pie", "Pie", 1, pence)))
        .order(ORDER, "ann", PLACING, 0, Basket.Extras.NONE);
  }
}

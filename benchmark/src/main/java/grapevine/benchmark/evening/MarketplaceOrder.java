package grapevine.benchmark.evening;

import grapevine.benchmark.evening.OrderHistoryGenerator.Bill;
import grapevine.benchmark.evening.SyntheticCountry.Meal;
import grapevine.common.Hash128;
import grapevine.common.region.Region;
import grapevine.ordering.Operation;
import grapevine.ordering.offers.AppliedOffer;
import grapevine.ordering.offers.Reward;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.HandOver;
import grapevine.ordering.orders.OrderBillingTerms;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.orders.PaymentPart;
import grapevine.ordering.orders.PriceBreakdown;
import grapevine.ordering.orders.RefundOrder;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.takings.HandInCash;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** The money of one generated order that a public courier delivers. */
@NullMarked
record MarketplaceOrder(
    String name,
    Meal meal,
    Bill bill,
    PaymentMethod method,
    boolean isCashHandedIn,
    boolean isRefunded) {
  private static final int CASH_ONE_IN = 4;
  private static final int CASH_KEPT_ONE_IN = 10;
  private static final int VOUCHER_ONE_IN = 10;
  private static final int REFUND_ONE_IN = 30;
  private static final long SERVICE_FEE_PENCE = 50;
  private static final long REFUND_PENCE = 200;
  private static final long REFUND_AFTER_MILLIS = TimeUnit.DAYS.toMillis(1);
  private static final AppliedOffer VOUCHER =
      new AppliedOffer("HELLO", "HELLO", "HELLO", Reward.Type.AMOUNT, null, null, 300, null, null);

  static MarketplaceOrder random(String name, Meal meal, Random random) {
    boolean isCash = random.nextInt(CASH_ONE_IN) == 0;
    PaymentMethod method = isCash ? PaymentMethod.CASH : PaymentMethod.CARD_AT_DOOR;
    List<AppliedOffer> offers = random.nextInt(VOUCHER_ONE_IN) == 0 ? List.of(VOUCHER) : List.of();
    PriceBreakdown breakdown = new PriceBreakdown(Region.byDefault().currency(), offers);
    OrderBillingTerms terms =
        new OrderBillingTerms(
            method, null, null, null, breakdown, null, null, null, null, null, null, null);
    Bill bill =
        new Bill(
            AppliedOffer.totalPence(offers),
            SERVICE_FEE_PENCE,
            terms.withCurrentRules().with(MarketplaceMonth.COURIER_FEE));
    boolean isCashHandedIn = isCash && random.nextInt(CASH_KEPT_ONE_IN) != 0;
    return new MarketplaceOrder(
        name, meal, bill, method, isCashHandedIn, random.nextInt(REFUND_ONE_IN) == 0);
  }

  /** The delivery and the operations after it, in sequence and by their call ids. */
  Map<Hash128, Operation> fromDelivery(long atMillis) {
    String id = SyntheticCountry.orderId(name);
    String restaurantId = meal.restaurant().id();
    String courierId = meal.courier().account().id();
    long paidPence = bill.totalPence(meal);
    HandOver paid = new HandOver(List.of(new PaymentPart(method, paidPence)), true, 0, 0);
    Map<Hash128, Operation> operations = new LinkedHashMap<>();
    operations.put(
        SyntheticCountry.callId(name, OrderStep.DELIVER.word),
        new OrderCommand(
            id,
            null,
            ActorRole.COURIER,
            OrderCommandKind.DELIVER,
            null,
            atMillis,
            null,
            null,
            courierId,
            null,
            null,
            new OrderCommand.Closing(List.of(), null, paid)));
    if (isCashHandedIn) {
      String ownerId = meal.restaurant().owner().id();
      operations.put(
          SyntheticCountry.callId(name, "hand-in"),
          new HandInCash(restaurantId, courierId, paidPence, ownerId, atMillis));
    }
    if (isRefunded) {
      Hash128 callId = SyntheticCountry.callId(name, "refund");
      operations.put(
          callId,
          new RefundOrder(
              id,
              restaurantId,
              callId.hex(),
              REFUND_PENCE,
              paidPence,
              ActorRole.RESTAURANT,
              "The food was cold.",
              atMillis + REFUND_AFTER_MILLIS));
    }
    return operations;
  }
}

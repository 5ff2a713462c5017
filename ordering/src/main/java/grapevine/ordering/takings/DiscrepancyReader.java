package grapevine.ordering.takings;

import grapevine.ordering.Answer;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.orders.HandOver;
import grapevine.ordering.orders.OrderAccount;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderQueryHandler;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.orders.PaymentPart;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.state.CommittedState;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Answers the queries that come before a late tap is recorded, or a discrepancy is settled. */
@NullMarked
public record DiscrepancyReader(FactReader facts, OrderReader orders) {
  public Answer answer(LedgerQuery.GetCashUpTime get) throws CommittedState.Outdated {
    return new LedgerQuery.FoundCashUpTime(cashedUpAt(get.restaurantId(), get.dayMillis()));
  }

  public Answer answer(LedgerQuery.PrepareSettlement prepare) throws CommittedState.Outdated {
    RecordDiscrepancy found =
        facts
            .committed()
            .operation(prepare.id().toCallId())
            .flatMap(row -> row.as(RecordDiscrepancy.class))
            .filter(it -> it.restaurantId().equals(prepare.restaurantId()))
            .orElse(null);
    if (found == null) {
      return new Answer.NotFound("DISCREPANCY_UNKNOWN", "The restaurant has no such discrepancy.");
    }
    Optional<SettleDiscrepancy> earlier = SettleDiscrepancy.of(prepare.id(), facts.committed());
    if (earlier.isPresent()) {
      return new LedgerQuery.PreparedSettlement(earlier.get(), null, null);
    }
    RecordDiscrepancy.SecondHandOver second = found.second();
    HandOver.Ruling happened = prepare.happened();
    if ((second == null) != (happened == null)) {
      return invalid("happened is required for a second hand-over, and not allowed otherwise.");
    }
    return second == null || happened == null || happened == HandOver.Ruling.FIRST
        ? new LedgerQuery.PreparedSettlement(null, null, null)
        : counting(second.given(), happened, prepare.atMillis());
  }

  private Answer counting(OrderCommand second, HandOver.Ruling happened, long nowMillis)
      throws CommittedState.Outdated {
    OrderAccount order = orders.account(second.orderId()).orElse(null);
    if (order == null) {
      return OrderQueryHandler.unknown();
    }
    if (happened == HandOver.Ruling.SECOND && order.isHandOverFinal()) {
      return invalid(
          "This order’s payment has been corrected since. Keep the first, and correct it again if it is wrong.");
    }
    String restaurantId = order.placed().restaurantId();
    OrderLedger ledger = new OrderLedger(order, facts.region().zone());
    Long cashedUpAt = cashedUpAt(restaurantId, ledger.soldAtMillis());
    long latePence = 0;
    // The cash of a delivery is with its driver, and not in the till.
    if (cashedUpAt != null && order.service() == FulfilmentType.COLLECTION) {
      boolean dropsFirst =
          happened == HandOver.Ruling.SECOND && order.handedOverAtMillis() < cashedUpAt;
      latePence += second.atMillis() < cashedUpAt ? cashOf(second.handOver()) : 0;
      latePence -= dropsFirst ? cashOf(order.handOver()) : 0;
    }
    return new LedgerQuery.PreparedSettlement(
        null,
        second.with(second.handOver().ruled(happened)),
        latePence == 0
            ? null
            : new RecordLateCash(restaurantId, latePence, nowMillis, ledger.soldAtMillis()));
  }

  private @Nullable Long cashedUpAt(String restaurantId, long dayMillis)
      throws CommittedState.Outdated {
    String day = BusinessDay.at(dayMillis, facts.region().zone()).date().toString();
    return facts
        .find(CashUp.key(restaurantId, day), CashUp.class)
        .map(CashUp::atMillis)
        .orElse(null);
  }

  private static long cashOf(@Nullable HandOver handOver) {
    return handOver == null ? 0 : PaymentPart.sum(handOver.payments(), PaymentMethod.CASH);
  }

  private static Answer invalid(String detail) {
    return new Answer.Invalid("FIELD_INVALID", "/happened", detail);
  }
}

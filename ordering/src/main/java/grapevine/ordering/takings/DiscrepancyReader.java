package grapevine.ordering.takings;

import grapevine.common.Hash128;
import grapevine.ordering.Answer;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.orders.CorrectPayments;
import grapevine.ordering.orders.Correction;
import grapevine.ordering.orders.CorrectionRules;
import grapevine.ordering.orders.HandOver;
import grapevine.ordering.orders.OrderAccount;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderEvent;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderQueryHandler;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.orders.PaymentPart;
import grapevine.ordering.orders.RemoveOrderItems;
import grapevine.ordering.orders.VoidTap;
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
      return new LedgerQuery.PreparedSettlement(earlier.get(), null, null, null);
    }
    LedgerQuery.DecidedVoid decided = prepare.decided();
    if (found.kind().needsDecision() != (decided != null)) {
      return invalidDecision(
          "decision is required for a void that waits for a manager, and not allowed otherwise.");
    }
    RecordDiscrepancy.SecondHandOver second = found.second();
    HandOver.Ruling happened = prepare.happened();
    if ((second == null) != (happened == null)) {
      return invalid("happened is required for a second hand-over, and not allowed otherwise.");
    }
    if (decided != null) {
      return found.kind() == TillLog.Kind.REMOVAL_FROM_OTHERS_SALE
          ? decidingRemoval(found, prepare, decided)
          : deciding(found, prepare, decided);
    }
    return second == null || happened == null || happened == HandOver.Ruling.FIRST
        ? LedgerQuery.PreparedSettlement.NO_EFFECT
        : counting(second.given(), happened, prepare.atMillis());
  }

  private Answer counting(OrderCommand second, HandOver.Ruling happened, long nowMillis)
      throws CommittedState.Outdated {
    OrderAccount order = orders.account(second.orderId()).orElse(null);
    if (order == null) {
      return OrderQueryHandler.unknown();
    }
    if (happened == HandOver.Ruling.SECOND && order.handOvers().isFinal()) {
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
          happened == HandOver.Ruling.SECOND && order.handOvers().atMillis() < cashedUpAt;
      latePence += second.atMillis() < cashedUpAt ? cashOf(second.handOver()) : 0;
      latePence -= dropsFirst ? cashOf(order.handOvers().standing()) : 0;
    }
    return new LedgerQuery.PreparedSettlement(
        null,
        second.with(second.handOver().ruled(happened)),
        latePence == 0
            ? null
            : new RecordLateCash(restaurantId, latePence, nowMillis, ledger.soldAtMillis()),
        null);
  }

  /** T9. An allowed void takes two rounds: first the void, and then the till that its cash left. */
  private Answer deciding(
      RecordDiscrepancy waiting,
      LedgerQuery.PrepareSettlement prepare,
      LedgerQuery.DecidedVoid decided)
      throws CommittedState.Outdated {
    OrderReader.Found sale = orders.find(waiting.order()).orElse(null);
    if (sale == null) {
      return OrderQueryHandler.unknown();
    }
    CorrectPayments made = voidFor(prepare.id(), sale.account());
    if (decided.decision() == VoidDecision.SALE_STANDS) {
      return made == null
          ? LedgerQuery.PreparedSettlement.NO_EFFECT
          : invalidDecision("A manager has already allowed this void, so the sale cannot stand.");
    }
    long soldAtMillis = sale.order().soldAtMillis();
    if (made == null) {
      return voiding(
          waiting,
          prepare,
          decided.manager(),
          sale,
          cashedUpAt(waiting.restaurantId(), soldAtMillis) != null);
    }
    // Even if the tap came before the cash-up, only the manager knows when the cash was paid out.
    boolean isBeforeCashUp = decided.decision() == VoidDecision.VOIDED_BEFORE_CASH_UP;
    long cashPence = PaymentPart.sum(made.before(), PaymentMethod.CASH);
    return made.late() == null || !isBeforeCashUp || cashPence == 0
        ? LedgerQuery.PreparedSettlement.NO_EFFECT
        : new LedgerQuery.PreparedSettlement(
            null,
            null,
            new RecordLateCash(
                waiting.restaurantId(), -cashPence, prepare.atMillis(), soldAtMillis),
            null);
  }

  /**
   * T9. An allowed removal is made again, now with its postings. The order is then overpaid, and
   * the manager refunds that as after any removal.
   */
  private Answer decidingRemoval(
      RecordDiscrepancy waiting,
      LedgerQuery.PrepareSettlement prepare,
      LedgerQuery.DecidedVoid decided)
      throws CommittedState.Outdated {
    OrderAccount sale = orders.account(waiting.order()).orElse(null);
    if (sale == null) {
      return OrderQueryHandler.unknown();
    }
    String id = prepare.id().base32();
    boolean isAllowed =
        sale.operations().stream()
            .map(VoidTap::of)
            .anyMatch(
                tap -> tap != null && tap.allowedBy() != null && id.equals(tap.discrepancyId()));
    if (decided.decision() == VoidDecision.SALE_STANDS) {
      return isAllowed
          ? invalidDecision("A manager has already allowed this void, so the sale cannot stand.")
          : LedgerQuery.PreparedSettlement.NO_EFFECT;
    }
    if (decided.decision() != VoidDecision.VOIDED) {
      return invalidDecision("decision must be SALE_STANDS or VOIDED for a removal of dishes.");
    }
    if (!(waiting.waitingTap(prepare.id(), sale).orElse(null) instanceof RemoveOrderItems asked)) {
      return invalidDecision(
          "This removal has not reached its order. Let the sale stand, and remove the dishes in the order.");
    }
    if (isAllowed || !sale.countsRemovedDishes()) {
      return LedgerQuery.PreparedSettlement.NO_EFFECT;
    }
    VoidTap allowed =
        new VoidTap(waiting.by(), waiting.tablet(), decided.manager().accountId(), id);
    return new LedgerQuery.PreparedSettlement(
        null, null, null, null, asked.with(allowed, prepare.atMillis()));
  }

  /** The void that a manager has allowed for this discrepancy; null if there is none. */
  private static @Nullable CorrectPayments voidFor(Hash128 discrepancy, OrderAccount sale) {
    return OrderEvent.ofType(CorrectPayments.class, sale.operations())
        .filter(
            it -> it.voidTap() != null && discrepancy.base32().equals(it.voidTap().discrepancyId()))
        .findFirst()
        .orElse(null);
  }

  private Answer voiding(
      RecordDiscrepancy waiting,
      LedgerQuery.PrepareSettlement prepare,
      Viewer manager,
      OrderReader.Found sale,
      boolean isDayClosed)
      throws CommittedState.Outdated {
    String id = prepare.id().base32();
    // A cancellation need not have a reason, but a void must.
    String reason =
        waiting
            .waitingTap(prepare.id(), sale.account())
            .map(it -> it.event().reason())
            .filter(it -> !it.isBlank())
            .orElse("-");
    OrderQuery.PrepareCorrection command =
        new OrderQuery.PrepareCorrection(
            new OrderQuery.GetOrder(waiting.order(), manager),
            id,
            new Correction.Voiding(reason, null),
            prepare.atMillis());
    OrderQuery.PreparedCorrection prepared =
        CorrectionRules.decide(sale, command, facts.region().zone());
    if (prepared.refusal() != null) {
      return invalidDecision(prepared.refusal().detail());
    }
    VoidTap allowed = new VoidTap(waiting.by(), waiting.tablet(), manager.accountId(), id);
    // There is no update if somebody has voided the sale meanwhile.
    return prepared.update() instanceof CorrectPayments plain
        ? new LedgerQuery.PreparedSettlement(null, null, null, plain.madeBy(allowed, isDayClosed))
        : LedgerQuery.PreparedSettlement.NO_EFFECT;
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

  private static Answer invalidDecision(String detail) {
    return new Answer.Invalid("FIELD_INVALID", "/decision", detail);
  }

  private static Answer invalid(String detail) {
    return new Answer.Invalid("FIELD_INVALID", "/happened", detail);
  }
}

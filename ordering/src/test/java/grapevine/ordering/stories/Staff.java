package grapevine.ordering.stories;

import static grapevine.ordering.stories.StoryShop.NOW;
import static grapevine.ordering.stories.StoryShop.ORDER;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Operation;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.AmendOrder;
import grapevine.ordering.orders.AmendmentRequest;
import grapevine.ordering.orders.AssignDriver;
import grapevine.ordering.orders.BasketLine;
import grapevine.ordering.orders.CorrectSale;
import grapevine.ordering.orders.Correction;
import grapevine.ordering.orders.HandOverRequest;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.orders.OrderPayment;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.OrderTransition;
import grapevine.ordering.orders.PaymentPart;
import grapevine.ordering.orders.QuotedLine;
import grapevine.ordering.orders.RemoveOrderItems;
import grapevine.ordering.orders.Shown;
import grapevine.ordering.payments.MarkRefundRepaid;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.payments.RefundedLine;
import grapevine.ordering.takings.CreditNote;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Does a step in the product, as a page and a front end would. The product's own rules decide. The
 * facts only say what people know: which dish is meant, and which money they hold in their hands.
 *
 * @param screen the books before the step
 */
@NullMarked
record Staff(StoryReplica replica, Facts facts, Books screen) {
  static final OrderQuery.GetOrder QUERY =
      new OrderQuery.GetOrder(ORDER, new Viewer("boss", "boss", Role.OPERATOR));
  private static final Set<OrderStatus> REMOVING =
      Set.of(OrderStatus.PREPARING, OrderStatus.READY, OrderStatus.COMPLETED);
  private static final String REASON = "A mistake";

  /** False if the product refuses the step. */
  boolean attempt(Step step) {
    Dish dish = facts.dishOf(step);
    return switch (step) {
      case ADD -> amend(List.of(StoryShop.line(dish, 1)), null);
      case CHANGE_SERVICE ->
          amend(
              List.of(), facts.isDelivery() ? FulfilmentType.COLLECTION : FulfilmentType.DELIVERY);
      case REMOVE_COLA, REMOVE_SOUP, REMOVE_ADDED -> remove(dish);
      case READY -> move(OrderCommandKind.READY, ActorRole.RESTAURANT);
      case HAND_OVER, HAND_OVER_FOR_CASH, HAND_OVER_BY_CARD, HAND_OVER_WITH_TIP, HAND_OVER_SHORT ->
          handOver(step);
      case CANCEL -> cancel();
      case REFUND_COLA, REFUND_ADDED ->
          refund(null, List.of(new RefundedLine(lineToRefund(dish), 1)), null);
      case REFUND_TIP ->
          correct(
              new Correction.Refunding(
                  null, REASON, null, null, Step.WRONG_TIP_PENCE, null, shown()));
      case REFUND_AMOUNT -> refund(facts.namedPence(), null, null);
      case REFUND_OTHER_WAY -> refund(facts.namedPence(), null, methodOf(step));
      case REFUND_OVERPAID -> refund(Math.max(1, order().balance().overpaidPence()), null, null);
      case REFUND_ALL -> refund(null, null, null);
      case REFUND_ALL_IN_CASH -> refund(null, null, PaymentMethod.CASH);
      case CORRECT_PAYMENTS -> correctPayments(step, 0);
      case CORRECT_TIP -> correctPayments(step, Step.WRONG_TIP_PENCE);
      case VOID -> correct(new Correction.Voiding(REASON, shown()));
      case STRIPE_REFUND_FAILS -> {
        replica.endNewestStripeRefund(Refund.State.FAILED);
        yield true;
      }
      case REPAY_BY_TRANSFER -> repay(null);
      case REPAY_IN_CASH -> repay(PaymentMethod.CASH);
    };
  }

  /** The update that would add this line to the replica's order. */
  static AmendOrder amendment(StoryReplica replica, BasketLine line) {
    return prepare(
        replica, new AmendmentRequest(List.of(line), null, null, null, null, null, null, null));
  }

  /** The price at which the page offers to refund one portion; 0 if it does not. */
  long linePence(Step step) {
    if (step != Step.REFUND_COLA && step != Step.REFUND_ADDED) {
      return 0;
    }
    int line = lineToRefund(facts.dishOf(step));
    return screen.refundable().lines().stream()
        .filter(it -> it.line() == line)
        .mapToLong(it -> it.priceOf(1))
        .sum();
  }

  private boolean amend(List<BasketLine> lines, @Nullable FulfilmentType service) {
    boolean needsAddress = service == FulfilmentType.DELIVERY;
    AmendmentRequest request =
        new AmendmentRequest(
            lines,
            needsAddress ? StoryShop.ADDRESS : null,
            needsAddress ? StoryShop.POSTCODE : null,
            null,
            null,
            service,
            null,
            null);
    if (request.refusal(order(), status()).isPresent()) {
      return false;
    }
    replica.make(prepare(replica, request));
    return true;
  }

  private static AmendOrder prepare(StoryReplica replica, AmendmentRequest request) {
    String id = replica.nextCallId().hex();
    OrderQuery.PreparedAmendment prepared =
        replica.ask(new OrderQuery.PrepareAmendment(QUERY, id, request, NOW, null));
    assertThat(prepared.issues()).isEmpty();
    return prepared.amendment();
  }

  /** Of several lines with this dish, staff remove one that was refunded. */
  private boolean remove(Dish dish) {
    if (!REMOVING.contains(status())) {
      return false;
    }
    List<Integer> refunded =
        screen.notes().stream()
            .flatMap(it -> it.lines().stream())
            .map(CreditNote.Line::line)
            .toList();
    int line = newestLine(dish, refunded::contains);
    int left = order().lines().get(line).quantity() - 1;
    makeOrCorrect(
        new RemoveOrderItems(
                ORDER,
                List.of(new RemoveOrderItems.RemainingQuantity(line, left)),
                REASON,
                NOW,
                order().isCompleted() ? true : null,
                null,
                order().amendmentIds())
            .madeAt(replica.newest(it -> it.level())));
    return true;
  }

  private boolean cancel() {
    if (!order().isCompleted()) {
      return move(OrderCommandKind.CANCEL, ActorRole.RESTAURANT);
    }
    makeOrCorrect(command(OrderCommandKind.CANCEL, ActorRole.OPERATOR));
    return true;
  }

  private void makeOrCorrect(Operation event) {
    if (order().isCompleted()) {
      replica.force(new CorrectSale(replica.nextCallId().hex(), StoryShop.RESTAURANT, event));
    } else {
      replica.make(event);
    }
  }

  private boolean move(OrderCommandKind kind, ActorRole by) {
    boolean isLegal = OrderTransition.isLegal(status(), order().service(), kind, by);
    if (isLegal) {
      replica.make(command(kind, by));
    }
    return isLegal;
  }

  private OrderCommand command(OrderCommandKind kind, ActorRole by) {
    OrderCommand.Closing closing =
        kind == OrderCommandKind.READY || order().amendments().isEmpty()
            ? null
            : new OrderCommand.Closing(order().amendmentIds(), null);
    return new OrderCommand(
        ORDER, null, by, kind, null, NOW, null, null, null, null, null, closing);
  }

  private boolean handOver(Step step) {
    if (status() != OrderStatus.READY && !move(OrderCommandKind.READY, ActorRole.RESTAURANT)) {
      return false;
    }
    boolean isDelivery = order().service() == FulfilmentType.DELIVERY;
    if (isDelivery) {
      replica.make(new AssignDriver(ORDER, "dirk", ActorRole.RESTAURANT, NOW));
      replica.make(command(OrderCommandKind.PICK_UP, ActorRole.COURIER));
    }
    HandOverRequest request =
        new HandOverRequest(
            step == Step.HAND_OVER
                ? null
                : List.of(new PaymentPart(methodOf(step), facts.takenPence(step))),
            step == Step.HAND_OVER_WITH_TIP ? Step.TIP_PENCE : null,
            shown());
    OrderReader.Found now = replica.made().isEmpty() ? screen.found() : replica.order();
    replica.make(
        request.command(
            now.order(),
            isDelivery ? OrderCommandKind.DELIVER : OrderCommandKind.COLLECT,
            isDelivery ? ActorRole.COURIER : ActorRole.RESTAURANT,
            NOW));
    return true;
  }

  private boolean refund(
      @Nullable Long pence, @Nullable List<RefundedLine> lines, @Nullable PaymentMethod method) {
    return correct(new Correction.Refunding(pence, REASON, lines, null, method, shown()));
  }

  private boolean correctPayments(Step step, long lessTipPence) {
    long settled = facts.money().inPerson().stream().mapToLong(Money.Payment::pence).sum();
    long pence = facts.money().rounded(facts.wayOf(step), settled - lessTipPence);
    Long tipPence = lessTipPence == 0 ? null : facts.food().tip().doorPence() - lessTipPence;
    return correct(
        new Correction.OfPayments(
            List.of(new PaymentPart(methodOf(step), pence)), tipPence, shown()));
  }

  private boolean correct(Correction request) {
    String id = replica.nextCallId().hex();
    OrderQuery.PreparedCorrection prepared =
        replica.ask(new OrderQuery.PrepareCorrection(QUERY, id, request, NOW));
    if (prepared.update() != null) {
      replica.force(prepared.update());
    }
    return prepared.update() != null;
  }

  private boolean repay(@Nullable PaymentMethod method) {
    List<Long> failed = facts.money().failedRefunds();
    Optional<OrderPayment.Refunded> refund =
        order().refunds().stream()
            .filter(it -> it.state() == Refund.State.FAILED)
            .filter(it -> it.pence() == failed.get(failed.size() - 1))
            .findFirst();
    refund.ifPresent(it -> replica.force(new MarkRefundRepaid(ORDER, it.id(), NOW, method)));
    return refund.isPresent();
  }

  private int lineToRefund(Dish dish) {
    return newestLine(
        dish, line -> screen.refundable().lines().stream().anyMatch(it -> it.line() == line));
  }

  /** The newest line of the dish that is preferred, or else its newest. */
  private int newestLine(Dish dish, Predicate<Integer> isPreferred) {
    List<QuotedLine> lines = order().lines();
    return IntStream.range(0, lines.size())
        .boxed()
        .filter(
            line -> lines.get(line).itemId().equals(dish.name()) && lines.get(line).quantity() > 0)
        .max(Comparator.comparing(isPreferred::test).thenComparing(Comparator.naturalOrder()))
        .orElseThrow();
  }

  private PaymentMethod methodOf(Step step) {
    return facts.wayOf(step) == Money.Way.CASH ? PaymentMethod.CASH : PaymentMethod.CARD_AT_DOOR;
  }

  private Shown shown() {
    Order order = order();
    return new Shown(
        order.totalPence(),
        order.toCollectPence(),
        order.balance().refundablePence(),
        order.amendments().size());
  }

  private Order order() {
    return screen.found().order();
  }

  private OrderStatus status() {
    return screen.found().exactStatus();
  }
}

package grapevine.ordering.takings;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.Hash128;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.Operation;
import grapevine.ordering.OperationKind;
import grapevine.ordering.OperationType;
import grapevine.ordering.orders.OrderAccount;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderEvent;
import grapevine.ordering.orders.PaymentPart;
import grapevine.ordering.orders.VoidTap;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Something that the server could not refuse, and that the owner has to see (T6). It is listed on
 * the day on which it arrived, so that a wrong date cannot hide it.
 *
 * @param order the order's id
 * @param by the account; or the tablet, if nobody had signed in
 * @param tablet its name; null for other devices
 * @param second the hand-over that waits for a manager; null for other kinds
 */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RecordDiscrepancy(
    String restaurantId,
    TillLog.Kind kind,
    String order,
    long pence,
    String by,
    @Nullable String tablet,
    long tappedAtMillis,
    @Nullable SecondHandOver second,
    long atMillis)
    implements Operation {
  static final OperationKind KIND = new OperationKind(93, "discrepancy");

  public static final OperationType TYPE =
      new OperationType(
          "record-discrepancy",
          RecordDiscrepancy.class,
          KIND,
          fields -> HandInCash.index(KIND, fields));

  /**
   * @param recorded what the order was paid at the door when this arrived
   */
  public record SecondHandOver(List<PaymentPart> recorded, Operation command) {
    public SecondHandOver {
      if (!(command instanceof OrderCommand given) || given.handOver() == null) {
        throw new IllegalArgumentException("command must be a hand-over");
      }
    }

    OrderCommand given() {
      return (OrderCommand) command;
    }
  }

  public RecordDiscrepancy {
    Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
    Bounds.present("kind", kind);
    DerivedIds.requireOrderId(order);
    Bounds.required("by", by, Bounds.ID_CHARS);
  }

  @Override
  public int level() {
    if (second != null) {
      return Math.max(Operation.super.level(), second.command.level());
    }
    return kind == TillLog.Kind.REMOVAL_FROM_OTHERS_SALE
        ? FeatureLevel.WAITING_REMOVALS
        : Operation.super.level();
  }

  /**
   * The cancellation or the removal that has stopped the cooking, if this waits for a manager.
   *
   * @param id this discrepancy's
   */
  Optional<OrderEvent> waitingTap(Hash128 id, OrderAccount sale) {
    VoidTap waiting = new VoidTap(by, tablet, null, id.base32());
    return sale.operations().stream()
        .filter(event -> waiting.equals(VoidTap.of(event)))
        .findFirst();
  }
}

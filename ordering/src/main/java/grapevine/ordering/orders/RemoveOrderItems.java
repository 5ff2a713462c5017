package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.migration.OldBooks;
import java.util.List;

/**
 * Removes dishes from an order: those that have run out, or those for adults only. If several
 * updates remove dishes from one order, the smallest quantity of each line wins, so their sequence
 * does not matter.
 *
 * @param reason null, and then not written, if none was given
 * @param byOperator true if an operator corrects a completed order; else null, and not written
 * @param idCheckedBy who has seen no proof of age, and so removes all that is for adults only; else
 *     null, and not written
 * @param amendments the ids of those that its author has seen. A concurrent one can move their
 *     lines. Empty, and then not written, if there are none
 * @param voidTap null, and then not written, unless the removal waits for a manager, or a manager
 *     has allowed one that waited (T9)
 * @param booksLevel as in {@link AmendOrder}, and not written if it is null
 */
public record RemoveOrderItems(
    String orderId,
    List<RemainingQuantity> lines,
    @JsonInclude(JsonInclude.Include.NON_NULL) String reason,
    long atMillis,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean byOperator,
    @JsonInclude(JsonInclude.Include.NON_NULL) ActorRole idCheckedBy,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> amendments,
    @JsonInclude(JsonInclude.Include.NON_NULL) VoidTap voidTap,
    @JsonInclude(JsonInclude.Include.NON_NULL) Integer booksLevel)
    implements OrderEvent {
  /**
   * @param line the line's place in the order, from 0
   * @param quantity how many are left of it
   */
  public record RemainingQuantity(int line, int quantity) {
    public RemainingQuantity {
      Bounds.number("line", line, 0, Bounds.LINES - 1L);
      Bounds.number("quantity", quantity, 0, Bounds.QUANTITY);
    }
  }

  public RemoveOrderItems {
    Bounds.required("orderId", orderId, Bounds.ID_CHARS);
    lines = Bounds.list("lines", lines, Bounds.LINES);
    amendments = Bounds.texts("amendments", amendments, Bounds.LINES, Bounds.ID_CHARS);
    Bounds.optional("reason", reason, Bounds.NOTE_CHARS);
  }

  /** A removal that needs no manager. */
  public RemoveOrderItems(
      String orderId,
      List<RemainingQuantity> lines,
      String reason,
      long atMillis,
      Boolean byOperator,
      ActorRole idCheckedBy,
      List<String> amendments) {
    this(orderId, lines, reason, atMillis, byOperator, idCheckedBy, amendments, null, null);
  }

  /** Removes the given quantities only. */
  public RemoveOrderItems(
      String orderId,
      List<RemainingQuantity> lines,
      String reason,
      long atMillis,
      Boolean byOperator) {
    this(orderId, lines, reason, atMillis, byOperator, null, List.of());
  }

  /** By the kitchen. */
  public RemoveOrderItems(
      String orderId, List<RemainingQuantity> lines, String reason, long atMillis) {
    this(orderId, lines, reason, atMillis, null);
  }

  public static RemoveOrderItems failedIdCheck(String orderId, ActorRole by, long atMillis) {
    return new RemoveOrderItems(
        orderId, List.of(), "No proof of age was shown", atMillis, null, by, List.of());
  }

  /** The same removal, as one that waits for a manager or that a manager allows. */
  public RemoveOrderItems with(VoidTap tap, long nowMillis) {
    return new RemoveOrderItems(
        orderId, lines, reason, nowMillis, byOperator, idCheckedBy, amendments, tap, booksLevel);
  }

  /** The same removal, with the rules of the books that a cluster has at this feature level. */
  public RemoveOrderItems madeAt(int level) {
    Integer rules = OldBooks.levelOfChange(level);
    return new RemoveOrderItems(
        orderId, lines, reason, atMillis, byOperator, idCheckedBy, amendments, voidTap, rules);
  }

  @Override
  public int level() {
    int level = voidTap == null ? OrderEvent.super.level() : FeatureLevel.WAITING_REMOVALS;
    return booksLevel == null ? level : Math.max(level, booksLevel);
  }

  @Override
  public Order.Event event() {
    ActorRole by = byOperator == null ? ActorRole.RESTAURANT : ActorRole.OPERATOR;
    return Order.Event.of("SHORTENED", atMillis, idCheckedBy == null ? by : idCheckedBy, reason);
  }
}

package grapevine.ordering.orders;

import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.text.AllergyMentionDetector;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Determines which of the customer's name, address, phone, notes, refunds and taxes a viewer sees;
 * no other class decides this.
 */
public enum OrderFieldVisibility {
  /** For the customer and for operators. */
  ALL,

  /**
   * Has the note for the door only if the restaurant delivers itself, or if it speaks of an
   * allergy.
   */
  KITCHEN,

  /** While the delivery lasts: the address, and the note for the door. After it, like an offer. */
  COURIER,

  /** Nothing that the customer has written. */
  OFFER;

  private static final Set<String> OVER =
      Arrays.stream(OrderStatus.values())
          .filter(OrderStatus::isFinal)
          .map(OrderStatus::publicName)
          .collect(Collectors.toUnmodifiableSet());

  /**
   * @param actors as {@link OrderPermissions} gives them
   */
  public static OrderFieldVisibility of(Viewer viewer, Collection<ActorRole> actors) {
    if (viewer.is(Role.OPERATOR) || actors.contains(ActorRole.CUSTOMER)) {
      return ALL;
    }
    return actors.contains(ActorRole.RESTAURANT) ? KITCHEN : COURIER;
  }

  public Order show(Order order) {
    return switch (this) {
      case ALL -> order;
      case KITCHEN ->
          order.doorNote() == null
                  || order.staysInHouse()
                  || AllergyMentionDetector.isIn(order.doorNote())
              ? order
              : order.showing(order.lines(), order.deliverTo(), order.note(), null);
      case COURIER ->
          OVER.contains(order.status())
              ? OFFER.show(order)
              : atTheDoor(order).withoutRefunds().withoutBreakdown();
      case OFFER ->
          order.showing(withoutNotes(order), null, null, null).withoutRefunds().withoutBreakdown();
    };
  }

  /** Couriers' programs that know only one note find the note for the door in it. */
  private static Order atTheDoor(Order order) {
    String door = order.doorNote();
    String note = door == null ? order.note() : door;
    return order.showing(
        withoutNotes(order), order.deliverTo(), note == null || note.isBlank() ? null : note, door);
  }

  private static List<QuotedLine> withoutNotes(Order order) {
    return order.lines().stream().map(QuotedLine::withoutNote).toList();
  }
}

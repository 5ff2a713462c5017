package grapevine.client.json;

import grapevine.ordering.orders.Cooking;
import grapevine.ordering.orders.PriceBreakdown.Line;
import grapevine.ordering.orders.VatShare;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * An order in an API response. The status is a string, so that a status added by a later release
 * can still be shown.
 *
 * @param deliverTo null if the user may not see it
 * @param payment null if the order is paid at the door and has no further payment details
 * @param checkId null if nothing is for adults only
 * @param distanceMetres null unless the order is a delivery offer that was filtered by area
 * @param authors null unless it is a sale at the counter
 * @param cooking null unless dishes are marked, or the order is reopened
 * @param test whether staff have placed it in Stripe's test mode
 * @param courierPay null unless a marketplace promises a public courier a pay
 */
public record Order(
    String id,
    String number,
    String status,
    int durability,
    String restaurantName,
    String service,
    String postcode,
    List<Line> lines,
    long subtotalPence,
    long discountPence,
    long deliveryFeePence,
    long serviceFeePence,
    long tipPence,
    long totalPence,
    List<VatShare> vat,
    Bill.AddedTax addedTax,
    Bill.Breakdown breakdown,
    Bill.Arrival arrival,
    Recipient deliverTo,
    FreeText note,
    FreeText doorNote,
    FreeText allergy,
    boolean mentionsAllergy,
    IdCheck checkId,
    boolean byTelephone,
    String customerMark,
    boolean atCounter,
    FreeText table,
    boolean erased,
    String placedAt,
    String readyAt,
    String wantedAt,
    List<Event> events,
    List<Amendment> amendments,
    Progress cooking,
    String courier,
    String courierName,
    Long distanceMetres,
    Payment payment,
    long toCollectPence,
    boolean paid,
    long unpaidPence,
    Authors authors,
    boolean test,
    CourierPay courierPay)
    implements Bill {
  private static final Set<String> CALLED_OFF = Set.of("REJECTED", "EXPIRED", "CANCELLED");
  private static final Set<String> COOKED =
      Set.of("READY", "OUT_FOR_DELIVERY", "COMPLETED", "DELIVERY_FAILED");
  private static final FreeText NONE = new FreeText("");

  public record Recipient(
      FreeText name,
      FreeText line1,
      FreeText line2,
      FreeText phone,
      Integer metresFromAddress,
      String unlocated,
      AtAddress atAddress) {
    /** Why somebody should look at the address before the order is cooked. */
    public Optional<String> warning() {
      if (metresFromAddress != null) {
        return Optional.of(
            "CHECK THE ADDRESS: the pin is " + metresFromAddress + " m away from it");
      }
      if (atAddress != null && !atAddress.served) {
        return Optional.of("CHECK THE ADDRESS: it is outside the zones");
      }
      return !unlocated.isEmpty()
          ? Optional.of("CHECK THE ADDRESS: it may be outside the zones")
          : Optional.empty();
    }
  }

  public record AtAddress(boolean served) {}

  public record Payment(
      String method,
      String online,
      long takenPence,
      String url,
      String payBy,
      List<Refund> refunds) {}

  public record IdCheck() {}

  /**
   * @param lines the places of the dishes that it has added
   */
  public record Amendment(String id, List<Integer> lines) {}

  /**
   * @param steps by the names of the dishes, as in {@link Cooking}
   */
  public record Progress(Map<String, Integer> steps) {
    boolean isDone(String dish) {
      return Cooking.isDone(steps.getOrDefault(dish, 0));
    }
  }

  public record CourierPay(long feePence, long tipPence) {}

  /** Both say that no manager has allowed what staff have taken off a paid sale. */
  public record Authors(boolean saleStands, boolean removedDishesCount) {}

  public record Refund(long pence, String state) {}

  /**
   * Distinguishes an empty door note from a missing one. If it is missing, the courier sees the
   * kitchen note instead.
   */
  public record Notes(Object doorNote) {
    public boolean areTwo() {
      return doorNote != null;
    }
  }

  /** An entry in an order's history: a status change, or a different event such as a hand-over. */
  public record Event(String status, String at, String by, FreeText reason) {}

  /** Who gets the order; all fields are empty if that is not known. */
  public Recipient recipient() {
    return deliverTo == null ? new Recipient(NONE, NONE, NONE, NONE, null, "", null) : deliverTo;
  }

  /** The newest event with the order's status; its fields are empty if there is none. */
  public Event lastEvent() {
    return events.stream()
        .filter(event -> event.status.equals(status))
        .reduce(new Event(status, "", "", NONE), (older, newer) -> newer);
  }

  /** The number as people must see it: a test order's begins with TEST. */
  public String shownNumber() {
    return test ? "TEST " + number : number;
  }

  /** Whether it has enough amendments for one to have moved the lines of another. */
  public boolean mayHaveMovedLines() {
    return amendments.size() > 1;
  }

  public List<String> amendmentIds() {
    return amendments.stream().map(Amendment::id).toList();
  }

  /** Whether the line at this place is finished, while the order is still being cooked. */
  public boolean isDoneEarly(int place) {
    if (cooking == null || !isToBeCooked()) {
      return false;
    }
    String name =
        amendments.stream()
            .filter(it -> it.lines.contains(place))
            .map(it -> Cooking.nameOfAdded(it.id, it.lines.indexOf(place)))
            .findFirst()
            .orElse(Cooking.nameOfPlaced(place));
    return cooking.isDone(name)
        && IntStream.range(0, lines.get(place).parts().size())
            .allMatch(part -> cooking.isDone(Cooking.nameOfPart(name, part)));
  }

  public boolean isDelivery() {
    return service.equals("DELIVERY");
  }

  /** How the food gets to the customer, as a heading. */
  public String handOver() {
    if (atCounter) {
      return table.lines().isEmpty() ? "Counter" : "Table: " + table;
    }
    return isDelivery() ? "Delivery" : "Collection";
  }

  public boolean isAwaitingPayment() {
    return status.equals("AWAITING_PAYMENT");
  }

  /** Whether somebody has to collect money after all, as when a hold has lapsed. */
  public boolean hasLostPaymentSince(Order before) {
    return before.paid && !paid && toCollectPence > Math.max(0, totalPence - before.totalPence);
  }

  /** What staff have changed, apart from the dishes, as headings for a ticket. */
  public List<String> detailsChangedSince(Order before) {
    List<String> changes = new ArrayList<>();
    if (!erased && !(recipient().equals(before.recipient()) && postcode.equals(before.postcode))) {
      changes.add(isDelivery() ? "NEW ADDRESS" : "NEW NAME OR PHONE");
    }
    if (!wantedAt.equals(before.wantedAt)) {
      changes.add("NEW TIME");
    }
    if (payment != null
        && before.payment != null
        && !paid
        && !payment.method.equals(before.payment.method)) {
      changes.add("OTHER PAYMENT METHOD");
    }
    return changes;
  }

  public boolean isForLater() {
    return !wantedAt.isEmpty();
  }

  /** Whether the kitchen has accepted it, and not finished it. */
  public boolean isToBeCooked() {
    return status.equals("ACCEPTED") || status.equals("PREPARING");
  }

  /** Whether the kitchen has finished it, and it was not called off afterwards. */
  public boolean isCooked() {
    return COOKED.contains(status);
  }

  /** Whether it has come to nothing before it left the kitchen. */
  public boolean isCalledOff() {
    return CALLED_OFF.contains(status);
  }

  public boolean isFinal() {
    return isCalledOff() || status.equals("COMPLETED") || status.equals("DELIVERY_FAILED");
  }
}

package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonView;
import grapevine.common.region.Region;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.ErasedValues;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.books.Balance;
import grapevine.ordering.books.CashRounding;
import grapevine.ordering.marketplace.CourierPay;
import grapevine.ordering.migration.OldBooks;
import grapevine.ordering.offers.AppliedOffer;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.places.Postcode;
import grapevine.ordering.restaurants.DriverPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * An order as API v1 shows it. {@code status} is the public name. {@code settled} and {@code
 * durability} are not part of the replicated state. Each replica manager fills in these two fields
 * from what it knows, so two replica managers can give different values.
 *
 * @param wantedAt null, and then not written, for as soon as possible
 * @param arrival null, and then not written, when it is not on its way any more, and for orders
 *     without a timing
 * @param courierName null, and then not written, while no courier has it
 * @param doorNote as in {@link OrderPrivacySettings}
 * @param drivers null, and then not written, if the delivery is offered to all couriers at once
 * @param handedOver true if the restaurant has chosen the courier; else null, and not written
 * @param payment null, and then not written, if all that is known is that it is paid at the door
 * @param erased true if its personal data is erased; else null, and not written
 * @param atCounter true if staff have entered it for a customer in the restaurant; else null, and
 *     not written
 * @param table as in {@link Counter}
 * @param compactBreakdown as in {@link PlaceOrder#compactBreakdown}; use {@link #breakdown}
 * @param amendments the oldest first; empty, and then not written, if there are none
 * @param balance the sums of its account
 * @param takenOffline null, and then not written, unless a device has sent it late
 * @param authors null, and then not written, unless staff have entered it at the counter
 * @param nextReceiptNumber lets a device print the receipt of a hand-over without a connection.
 *     Null, and then not written, once the order has ended, and if its numbers are not unique
 * @param customerMark as in {@link OrderSource}. Only the restaurant and operators see it
 * @param test as in {@link OrderBillingTerms}; not written if it is null
 * @param courierPay what the public courier who has the delivery gets, or what a claim would
 *     promise. Null, and then not written, if there is no such pay. The customer does not see it
 * @param zone as in {@link PlaceOrder}, until an amendment changes the postcode or the fee
 * @param allergy each {@link StatedAllergy}; null, and then not written, for none
 * @param cooking null, and then not written, unless the order is in the kitchen, and has marks or
 *     is reopened
 */
public record Order(
    String id,
    String status,
    boolean settled,
    int durability,
    String restaurantId,
    String restaurantName,
    FulfilmentType service,
    Postcode postcode,
    List<QuotedLine> lines,
    long subtotalPence,
    long discountPence,
    long deliveryFeePence,
    long serviceFeePence,
    long tipPence,
    long totalPence,
    DeliverTo deliverTo,
    String note,
    String placedAt,
    String readyAt,
    List<Event> events,
    String courier,
    @JsonInclude(JsonInclude.Include.NON_NULL) String wantedAt,
    @JsonInclude(JsonInclude.Include.NON_NULL) ArrivalEstimate arrival,
    @JsonInclude(JsonInclude.Include.NON_NULL) String courierName,
    @JsonInclude(JsonInclude.Include.NON_NULL) String doorNote,
    @JsonInclude(JsonInclude.Include.NON_NULL) DriverPolicy drivers,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean handedOver,
    @JsonInclude(JsonInclude.Include.NON_NULL) OrderPayment payment,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean erased,
    @JsonInclude(JsonInclude.Include.NON_NULL) @JsonProperty("breakdown")
        PriceBreakdown compactBreakdown,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean atCounter,
    @JsonInclude(JsonInclude.Include.NON_NULL) String table,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Amendment> amendments,
    Balance balance,
    @JsonInclude(JsonInclude.Include.NON_NULL) TakenOffline takenOffline,
    @JsonInclude(JsonInclude.Include.NON_NULL) SaleAuthors authors,
    @JsonInclude(JsonInclude.Include.NON_NULL) String nextReceiptNumber,
    @JsonInclude(JsonInclude.Include.NON_NULL) CustomerMark customerMark,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean test,
    @JsonInclude(JsonInclude.Include.NON_NULL) @JsonView(FeatureLevel.Level13.class)
        CourierPay courierPay,
    @JsonInclude(JsonInclude.Include.NON_NULL) NamedZone zone,
    @JsonInclude(JsonInclude.Include.NON_NULL) String allergy,
    @JsonInclude(JsonInclude.Include.NON_NULL) Cooking cooking)
    implements Prices {
  static final String BY_CUSTOMER = "customer";
  static final String BY_RESTAURANT = "restaurant";

  public Order {
    lines = List.copyOf(lines);
    events = List.copyOf(events);
    amendments = amendments == null ? List.of() : List.copyOf(amendments);
  }

  /**
   * An entry in an order's history. {@code at} is RFC 3339, and {@code by} is a role in lower case.
   *
   * @param reason the reason that was given; null, and then not written, if there was none
   */
  public record Event(
      String status,
      String at,
      String by,
      @JsonInclude(JsonInclude.Include.NON_NULL) String reason) {
    /** An event without a reason. */
    public Event(String status, String at, String by) {
      this(status, at, by, null);
    }

    static Event of(String status, long atMillis, ActorRole by, String reason) {
      return new Event(
          status, Rfc3339.ofMillis(atMillis), by.name().toLowerCase(Locale.ROOT), reason);
    }
  }

  /** The order right after its acknowledgement, before anything else can have happened to it. */
  public static Order placed(PlaceOrder facts, int durability) {
    return of(OrderAccount.of(facts), false, durability, facts.firstEvents());
  }

  /** Makes an order from its account. {@link OrderFold} then adds the times of its events. */
  public static Order of(
      OrderAccount account, boolean settled, int durability, List<Event> events) {
    PlaceOrder facts = account.placed();
    OrderContents contents = account.contentsToCook();
    List<AmendOrder> amendments = AmendOrder.in(account.operations());
    Fulfilment fulfilment = Fulfilment.of(facts, amendments);
    Optional<AmendOrder> moved =
        AmendOrder.last(amendments, it -> it.deliverTo() == null ? null : it);
    Long wantedAtMillis =
        AmendOrder.last(amendments, AmendOrder::wantedAtMillis)
            .orElse(facts.timing() == null ? null : facts.timing().wantedAtMillis());
    return new Order(
        facts.orderId(),
        account.status().publicName(),
        settled,
        durability,
        facts.restaurantId(),
        facts.restaurantName(),
        fulfilment.service(),
        moved.isEmpty() ? facts.postcode() : moved.get().postcode(),
        contents.lines(),
        contents.subtotalPence(),
        contents.discountPence(),
        contents.deliveryFeePence(),
        contents.serviceFeePence(),
        contents.tipPence(),
        contents.totalPence(),
        moved.isEmpty() ? facts.deliverTo() : moved.get().deliverTo(),
        facts.note(),
        Rfc3339.ofMillis(facts.placedAtMillis()),
        null,
        events,
        null,
        wantedAtMillis == null ? null : Rfc3339.ofMillis(wantedAtMillis),
        facts.timing() == null
            ? null
            : facts.timing().arrival(account.status(), facts.placedAtMillis(), null),
        null,
        facts.privacyOrNone().doorNote(),
        fulfilment.drivers() == DriverPolicy.PUBLIC ? null : fulfilment.drivers(),
        null,
        OrderPayment.of(account),
        ErasedValues.CUSTOMER.equals(facts.customerId()) ? true : null,
        contents.compactBreakdown(),
        facts.counter() == null ? null : true,
        facts.counter() == null ? null : facts.counter().table(),
        contents.amendments(),
        account.balance(),
        facts.takenOffline(),
        null,
        OldBooks.hasUniqueNumbers(facts) && !facts.isTest() && !account.status().isFinal()
            ? ReceiptNumbers.ofReceipt(facts, account.receipts().size() + 1)
            : null,
        facts.source() == null ? null : facts.source().mark(),
        facts.isTest() ? true : null,
        new CourierEarnings(account).shown(),
        chosenZone(facts, amendments),
        StatedAllergy.of(facts, amendments),
        null);
  }

  private static NamedZone chosenZone(PlaceOrder facts, List<AmendOrder> amendments) {
    for (AmendOrder each : amendments) {
      if (each.fulfilment() != null
          || (each.postcode() != null && !each.postcode().equals(facts.postcode()))) {
        return null;
      }
    }
    return facts.zone();
  }

  /** The lines of the order's total as it is now, with their discounts and taxes. */
  public PriceBreakdown breakdown() {
    return PriceBreakdown.expanded(compactBreakdown, this);
  }

  /** The same order with new values of {@code settled} and {@code durability}. */
  public Order seenAs(boolean settledNow, int durabilityNow) {
    Copy copy = new Copy();
    copy.settled = settledNow;
    copy.durability = durabilityNow;
    return copy.order();
  }

  /** The same order with a new status and a longer history. */
  public Order after(OrderStatus next, List<Event> more) {
    Copy copy = new Copy();
    copy.status = next.publicName();
    copy.events = new ArrayList<>(events);
    copy.events.addAll(more);
    copy.nextReceiptNumber = next.isFinal() ? null : nextReceiptNumber;
    // An order that ends before it has left the kitchen pays no courier.
    boolean endsInKitchen =
        next.isFinal()
            && !status.equals(next.publicName())
            && !status.equals(OrderStatus.OUT_FOR_DELIVERY.publicName());
    copy.courierPay = endsInKitchen ? null : courierPay;
    copy.cooking = null;
    return copy.order();
  }

  /** A reopened order keeps its rank, but people see that it is being cooked. */
  Order withCooking(Cooking dishes) {
    Copy copy = new Copy();
    copy.cooking = dishes;
    copy.status = dishes.reopened() == null ? status : OrderStatus.PREPARING.publicName();
    return copy.order();
  }

  /** The same order without the marks in its history, which concern only the kitchen. */
  Order withoutMarks() {
    if (events.stream().noneMatch(event -> event.status().equals(MarkDishes.EVENT))) {
      return this;
    }
    Copy copy = new Copy();
    copy.events = events.stream().filter(it -> !it.status().equals(MarkDishes.EVENT)).toList();
    return copy.order();
  }

  /** The same order with the time at which it will be ready, in RFC 3339. */
  public Order withReadyAt(String time) {
    Copy copy = new Copy();
    copy.readyAt = time;
    return copy.order();
  }

  /** The same order with another time of arrival; null when it is not on its way any more. */
  public Order withArrival(ArrivalEstimate expected) {
    Copy copy = new Copy();
    copy.arrival = expected;
    return copy.order();
  }

  /** The same order with the courier who has its delivery, or with nulls for none. */
  public Order withCourier(String account, String name, boolean isHandedOver) {
    Copy copy = new Copy();
    copy.courier = account;
    copy.courierName = name;
    copy.handedOver = isHandedOver ? true : null;
    return copy.order();
  }

  @Override
  public int placedLineCount() {
    return OrderContents.of(this).placedLineCount();
  }

  public List<String> amendmentIds() {
    return amendments.stream().map(Amendment::id).toList();
  }

  Order withAuthors(SaleAuthors named) {
    Copy copy = new Copy();
    copy.authors = named;
    return copy.order();
  }

  Order withBalance(Balance sums) {
    Copy copy = new Copy();
    copy.balance = sums;
    return copy.order();
  }

  Order withCrossed(Predicate<Amendment> isCrossed) {
    Copy copy = new Copy();
    copy.amendments =
        amendments.stream().map(each -> isCrossed.test(each) ? each.asCrossed() : each).toList();
    return copy.order();
  }

  /** What the discount consists of. Empty for an order without a breakdown. */
  public List<AppliedOffer> offers() {
    return compactBreakdown == null ? List.of() : compactBreakdown.offers();
  }

  @JsonIgnore
  public boolean isCompleted() {
    return status.equals(OrderStatus.COMPLETED.publicName());
  }

  /** Whether the food was handed over, also if the order was cancelled since. */
  public boolean wasEverCompleted() {
    return events.stream().anyMatch(it -> it.status().equals(OrderStatus.COMPLETED.publicName()));
  }

  long lastEventMillis() {
    return Rfc3339.toMillis(events.get(events.size() - 1).at());
  }

  /** Whether no kitchen lists it: it was to be paid online, and was not paid in time. */
  @JsonIgnore
  public boolean isHidden() {
    return payment != null && payment.online() != null && payment.openedAt() == null;
  }

  /** Money that came too late is in the books, and staff must repay it if its refund fails. */
  @JsonIgnore
  public boolean isUnknownToStaff() {
    return isHidden() && payment.chargedAtOnce() == null;
  }

  /** What the customer pays at the door; for a completed order, what was collected there. */
  public long toCollectPence() {
    return isCompleted() ? balance.collectedPence() : duePence();
  }

  /** What was not paid for food that is handed over. */
  public long unpaidPence() {
    return isCompleted() ? duePence() : 0;
  }

  /** Whether the customer has paid all, online or at the door. A refund does not change that. */
  @JsonIgnore
  public boolean isPaid() {
    return !isLost()
        && !status.equals(OrderStatus.AWAITING_PAYMENT.publicName())
        && duePence() == 0;
  }

  /** Whether nobody has to collect anything, because the money is held or taken online. */
  @JsonIgnore
  public boolean isPaidOnline() {
    return paymentOrAtDoor().onlinePence() > 0 && balance.collectedPence() + duePence() == 0;
  }

  /**
   * Whether it is an order at the counter for which money was taken when it was placed, or since.
   */
  public boolean wasPaidAtOnce() {
    return atCounter != null && paymentOrAtDoor().collectedPence() != null;
  }

  /** Whether it is an order at the counter that has been paid, at once or at its hand-over. */
  @JsonIgnore
  public boolean isPaidSale() {
    return atCounter != null && (wasPaidAtOnce() || isCompleted());
  }

  /** As in {@link SaleAuthors}. */
  public boolean saleStands() {
    return authors != null && authors.saleStands() != null;
  }

  /** As in {@link SaleAuthors}. */
  public boolean removedDishesCount() {
    return authors != null && authors.removedDishesCount() != null;
  }

  /** The account that has entered it at the counter; null for other orders. */
  public String soldBy() {
    OrderPayment.Door door = paymentOrAtDoor().door();
    return door == null ? null : door.soldBy();
  }

  /** An order that is handed over ahead of its day counts on the day of the hand-over. */
  public long soldAtMillis() {
    return events.stream()
        .filter(event -> event.status().equals(OrderStatus.COMPLETED.publicName()))
        .mapToLong(event -> Rfc3339.toMillis(event.at()))
        .reduce(dueAtMillis(), Math::min);
  }

  /** Whether the sale stands: the order is completed, or was paid at once and is not lost. */
  @JsonIgnore
  public boolean isSold() {
    return isCompleted() || (wasPaidAtOnce() && !isLost());
  }

  /** The parts of {@link Balance#collectedPence}. */
  public List<PaymentPart> paidAtDoor() {
    return paymentOrAtDoor().paidAtDoor(balance.collectedPence());
  }

  /** As in {@link OrderPayment.Door}. */
  long tipInPersonPence() {
    OrderPayment.Door door = paymentOrAtDoor().door();
    return door == null || door.tipPence() == null ? 0 : door.tipPence();
  }

  /** What counts towards the total, online and at the door. A person's refund changes nothing. */
  public List<PaymentPart> payments() {
    PaymentPart online = new PaymentPart(PaymentMethod.ONLINE, paymentOrAtDoor().onlinePence());
    return Stream.concat(Stream.of(online), paidAtDoor().stream())
        .filter(part -> part.pence() > 0)
        .toList();
  }

  /** Null if nobody has said how it is paid. */
  PaymentMethod paymentMethod() {
    return paymentOrAtDoor().method();
  }

  /** All that were asked for, the oldest first. */
  public List<OrderPayment.Refunded> refunds() {
    return paymentOrAtDoor().refunds();
  }

  CashRounding cashRounding() {
    return CashRounding.to(paymentOrAtDoor().cashStep());
  }

  /** An amount as it changes hands by the order's method. */
  long inItsMethod(long pence) {
    return CashRounding.to(paymentOrAtDoor().cashStepPence()).inCoins(pence);
  }

  private long duePence() {
    return inItsMethod(balance.duePence());
  }

  private boolean isLost() {
    return OrderStatus.namesLost(status);
  }

  private OrderPayment paymentOrAtDoor() {
    return payment == null ? OrderPayment.AT_DOOR : payment;
  }

  public long placedAtMillis() {
    return Rfc3339.toMillis(placedAt);
  }

  /**
   * The times as they were planned when the order was placed. Null if it has no time of arrival.
   */
  public OrderTiming timing() {
    return OrderTiming.placed(arrival, wantedAt, placedAtMillis());
  }

  public Channel channel() {
    if (atCounter != null) {
      return new Counter(table).channel();
    }
    boolean isByStaff = !events.isEmpty() && events.get(0).by().equals(BY_RESTAURANT);
    return isByStaff ? Channel.TELEPHONE : Channel.ONLINE;
  }

  /** Whether dishes were taken off. */
  public boolean wasShortened() {
    return lines.stream().anyMatch(QuotedLine::wasShortened);
  }

  /** When the order appears in the kitchen. */
  public long dueAtMillis() {
    OrderTiming timing = timing();
    return timing != null && timing.dueAtMillis() != null ? timing.dueAtMillis() : placedAtMillis();
  }

  /** Since when the restaurant can answer. */
  public long answerFromMillis() {
    return payment == null || payment.openedAt() == null
        ? dueAtMillis()
        : Math.max(dueAtMillis(), Rfc3339.toMillis(payment.openedAt()));
  }

  /** From when on all couriers are offered the delivery. */
  public long publicAtMillis() {
    return drivers == null ? Long.MIN_VALUE : drivers.publicAtMillis(dueAtMillis());
  }

  /** Whether only the restaurant's own people may have the delivery. */
  public boolean staysInHouse() {
    return handedOver != null || drivers == DriverPolicy.OWN;
  }

  /** The same order with other words of the customer; see {@link OrderFieldVisibility}. */
  Order showing(List<QuotedLine> newLines, DeliverTo to, String newNote, String newDoorNote) {
    Copy copy = new Copy();
    copy.lines = newLines;
    copy.deliverTo = to;
    copy.note = newNote;
    copy.doorNote = newDoorNote;
    return copy.order();
  }

  /** The same order without what only the kitchen should know about its customer. */
  Order withoutCustomerMark() {
    if (customerMark == null) {
      return this;
    }
    Copy copy = new Copy();
    copy.customerMark = null;
    return copy.order();
  }

  Order withoutAllergy() {
    if (allergy == null) {
      return this;
    }
    Copy copy = new Copy();
    copy.allergy = null;
    return copy.order();
  }

  Order withoutCourierPay() {
    if (courierPay == null) {
      return this;
    }
    Copy copy = new Copy();
    copy.courierPay = null;
    return copy.order();
  }

  /** The same order without refunds and disputes; see {@link OrderFieldVisibility}. */
  Order withoutRefunds() {
    if (payment == null) {
      return this;
    }
    Copy copy = new Copy();
    copy.events =
        events.stream().filter(event -> !event.status().equals(RefundOrder.EVENT)).toList();
    copy.payment = payment.forCourier();
    copy.balance = balance.withoutRefunds();
    copy.authors = null;
    return copy.order();
  }

  /**
   * The same order without rates and taxes; see {@link OrderFieldVisibility}. The price after a
   * failed ID check depends on the rewards, so such an order keeps them, without names and codes.
   * Added taxes stay, because they are a part of what is collected.
   */
  Order withoutBreakdown() {
    Copy copy = new Copy();
    String currency = PriceBreakdown.currencyOf(compactBreakdown);
    List<AppliedOffer> kept =
        hasAdultsOnly() ? offers().stream().map(AppliedOffer::unnamed).toList() : List.of();
    if (compactBreakdown != null && compactBreakdown.taxAdded()) {
      copy.compactBreakdown = new PriceBreakdown(currency, compactBreakdown.lines(), kept, true);
    } else {
      boolean saysNothing = kept.isEmpty() && currency.equals(Region.byDefault().currency());
      copy.compactBreakdown = saysNothing ? null : new PriceBreakdown(currency, kept);
    }
    return compactBreakdown == null ? this : copy.order();
  }

  /** The fields that can differ in a copy of this order. */
  private final class Copy {
    String status = Order.this.status;
    boolean settled = Order.this.settled;
    int durability = Order.this.durability;

    List<QuotedLine> lines = Order.this.lines;

    DeliverTo deliverTo = Order.this.deliverTo;
    String note = Order.this.note;
    String allergy = Order.this.allergy;
    String readyAt = Order.this.readyAt;
    List<Event> events = Order.this.events;
    String courier = Order.this.courier;

    ArrivalEstimate arrival = Order.this.arrival;
    String courierName = Order.this.courierName;
    String doorNote = Order.this.doorNote;
    Boolean handedOver = Order.this.handedOver;
    OrderPayment payment = Order.this.payment;
    PriceBreakdown compactBreakdown = Order.this.compactBreakdown;
    List<Amendment> amendments = Order.this.amendments;
    Balance balance = Order.this.balance;
    SaleAuthors authors = Order.this.authors;
    String nextReceiptNumber = Order.this.nextReceiptNumber;
    CustomerMark customerMark = Order.this.customerMark;
    CourierPay courierPay = Order.this.courierPay;
    Cooking cooking = Order.this.cooking;

    Order order() {
      return new Order(
          id,
          status,
          settled,
          durability,
          restaurantId,
          restaurantName,
          service,
          postcode,
          lines,
          subtotalPence,
          discountPence,
          deliveryFeePence,
          serviceFeePence,
          tipPence,
          totalPence,
          deliverTo,
          note,
          placedAt,
          readyAt,
          events,
          courier,
          wantedAt,
          arrival,
          courierName,
          doorNote,
          drivers,
          handedOver,
          payment,
          erased,
          compactBreakdown,
          atCounter,
          table,
          amendments,
          balance,
          takenOffline,
          authors,
          nextReceiptNumber,
          customerMark,
          test,
          courierPay,
          zone,
          allergy,
          cooking);
    }
  }
}

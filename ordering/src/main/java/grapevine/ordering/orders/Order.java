package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonView;
import grapevine.common.region.Region;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.ErasedValues;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.Money;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.offers.AppliedOffer;
import grapevine.ordering.offers.DiscountCalculator;
import grapevine.ordering.offers.OfferBasket;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.places.Postcode;
import grapevine.ordering.restaurants.DriverPolicy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An order as API v1 shows it. {@code status} is the public name. {@code settled} and {@code
 * durability} are not part of the replicated state. Each replica manager fills in these two fields
 * from what it knows, so two replica managers can give different values.
 *
 * @param wantedAt null, and then not written, for as soon as possible
 * @param arrival null, and then not written, when it is not on its way any more, and for orders
 *     that were placed at feature level 1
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
    @JsonView(FeatureLevel.Fifth.class) @JsonInclude(JsonInclude.Include.NON_NULL) String wantedAt,
    @JsonView(FeatureLevel.Fifth.class) @JsonInclude(JsonInclude.Include.NON_NULL)
        ArrivalEstimate arrival,
    @JsonView(FeatureLevel.Sixth.class) @JsonInclude(JsonInclude.Include.NON_NULL)
        String courierName,
    @JsonView(FeatureLevel.Sixth.class) @JsonInclude(JsonInclude.Include.NON_NULL) String doorNote,
    @JsonView(FeatureLevel.Sixth.class) @JsonInclude(JsonInclude.Include.NON_NULL)
        DriverPolicy drivers,
    @JsonView(FeatureLevel.Sixth.class) @JsonInclude(JsonInclude.Include.NON_NULL)
        Boolean handedOver,
    @JsonView(FeatureLevel.Sixth.class) @JsonInclude(JsonInclude.Include.NON_NULL)
        OrderPayment payment,
    @JsonView(FeatureLevel.Sixth.class) @JsonInclude(JsonInclude.Include.NON_NULL) Boolean erased,
    @JsonView(FeatureLevel.Seventh.class)
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @JsonProperty("breakdown")
        PriceBreakdown compactBreakdown,
    @JsonView(FeatureLevel.Eighth.class) @JsonInclude(JsonInclude.Include.NON_NULL)
        Boolean atCounter,
    @JsonView(FeatureLevel.Eighth.class) @JsonInclude(JsonInclude.Include.NON_NULL) String table,
    @JsonView(FeatureLevel.Ninth.class) @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<Amendment> amendments)
    implements Prices {
  static final String BY_CUSTOMER = "customer";
  static final String BY_RESTAURANT = "restaurant";

  private static final Set<String> NOTHING_DUE =
      Arrays.stream(OrderStatus.values())
          .filter(status -> status.isLost() || status == OrderStatus.AWAITING_PAYMENT)
          .map(OrderStatus::publicName)
          .collect(Collectors.toUnmodifiableSet());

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
    return of(
        facts, PaymentState.of(facts), facts.firstStatus(), false, durability, facts.firstEvents());
  }

  /** Makes an order from the operation that placed it and from its events. */
  public static Order of(
      PlaceOrder facts,
      PaymentState paying,
      OrderStatus status,
      boolean settled,
      int durability,
      List<Event> events) {
    OrderPrivacySettings privacy = facts.privacyOrNone();
    return new Order(
        facts.orderId(),
        status.publicName(),
        settled,
        durability,
        facts.restaurantId(),
        facts.restaurantName(),
        facts.service(),
        facts.postcode(),
        facts.lines(),
        facts.subtotalPence(),
        facts.discountPence(),
        facts.deliveryFeePence(),
        facts.serviceFeePence(),
        facts.tipPence(),
        facts.totalPence(),
        facts.deliverTo(),
        facts.note(),
        Rfc3339.ofMillis(facts.placedAtMillis()),
        null,
        events,
        null,
        facts.timing() == null || facts.timing().wantedAtMillis() == null
            ? null
            : Rfc3339.ofMillis(facts.timing().wantedAtMillis()),
        facts.timing() == null
            ? null
            : facts.timing().arrival(status, facts.placedAtMillis(), null),
        null,
        privacy.doorNote(),
        privacy.drivers() == DriverPolicy.PUBLIC ? null : privacy.drivers(),
        null,
        OrderPayment.of(facts, paying, status),
        ErasedValues.CUSTOMER.equals(facts.customerId()) ? true : null,
        facts.compactBreakdown(),
        facts.counter() == null ? null : true,
        facts.counter() == null ? null : facts.counter().table(),
        List.of());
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
    if (payment != null && next != OrderStatus.AWAITING_PAYMENT) {
      copy.payment = payment.notWaiting();
    }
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

  /** The same order after an amendment. Its fees and its discount stay as agreed. */
  Order amended(AmendOrder amend) {
    List<Amendment.Change> changes = new ArrayList<>();
    Copy copy = new Copy();
    if (amend.deliverTo() != null) {
      changes.add(Amendment.Change.ADDRESS);
      copy.deliverTo = amend.deliverTo();
      copy.postcode = amend.postcode();
    }
    if (amend.wantedAtMillis() != null) {
      changes.add(Amendment.Change.TIME);
      copy.wantedAt = Rfc3339.ofMillis(amend.wantedAtMillis());
    }
    if (amend.paymentMethod() != null) {
      changes.add(Amendment.Change.PAYMENT_METHOD);
      copy.payment = paymentOrAtDoor().toBePaidBy(amend.paymentMethod());
    }
    copy.lines = Stream.concat(lines.stream(), amend.lines().stream()).toList();
    List<Integer> added = IntStream.range(lines.size(), copy.lines.size()).boxed().toList();
    Amendment shown =
        new Amendment(amend.id(), Rfc3339.ofMillis(amend.atMillis()), added, changes, null);
    copy.amendments = Stream.concat(amendments.stream(), Stream.of(shown)).toList();
    copy.subtotalPence += pence(amend.lines());
    copy.totalPence += pence(amend.lines());
    if (amend.rates() != null) {
      AppliedRates rates =
          AppliedRates.of(breakdown(), lines)
              .followedBy(AppliedRates.of(amend.rates(), amend.lines()), lines.size());
      copy.compactBreakdown =
          PriceBreakdownCalculator.calculate(
                  amend.rates().currency(), copy.order(), rates, offers())
              .compact();
    }
    return copy.order();
  }

  @Override
  public int placedLineCount() {
    return lines.size() - amendments.stream().mapToInt(each -> each.lines().size()).sum();
  }

  public List<String> amendmentIds() {
    return amendments.stream().map(Amendment::id).toList();
  }

  /** The present places of the lines that the order had with only these amendments. */
  List<Integer> placesOfLines(List<String> amendmentIds) {
    return Stream.concat(
            IntStream.range(0, placedLineCount()).boxed(),
            amendments.stream()
                .filter(each -> amendmentIds.contains(each.id()))
                .flatMap(each -> each.lines().stream()))
        .toList();
  }

  Order withCrossed(Predicate<Amendment> isCrossed) {
    Copy copy = new Copy();
    copy.amendments =
        amendments.stream().map(each -> isCrossed.test(each) ? each.asCrossed() : each).toList();
    return copy.order();
  }

  /**
   * The same order when the kitchen has taken dishes off. Its offers apply to what is left, even
   * below their minimum, and never give more than before. Below level 7, the discount is at most
   * the price of the dishes that are left. Fees and tip stay as agreed, but nobody pays for an
   * order without food.
   *
   * @param left the quantities that are left, by the line's place
   */
  public Order withLeft(Map<Integer, Integer> left) {
    if (left.isEmpty()) {
      return this;
    }
    List<QuotedLine> changed = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      changed.add(lines.get(i).withLeft(left.getOrDefault(i, Bounds.QUANTITY)));
    }
    return shortenedTo(changed);
  }

  /** The same order after a failed ID check, priced as in {@link #withLeft}. */
  public Order withoutAdultsOnly() {
    return hasAdultsOnly()
        ? shortenedTo(lines.stream().map(QuotedLine::withoutAdultsOnly).toList())
        : this;
  }

  private Order shortenedTo(List<QuotedLine> changed) {
    long subtotal = pence(changed);
    Copy copy = new Copy();
    copy.lines = changed;
    copy.subtotalPence = subtotal;
    copy.deliveryFeePence = subtotal == 0 ? 0 : deliveryFeePence;
    copy.serviceFeePence = subtotal == 0 ? 0 : serviceFeePence;
    copy.tipPence = subtotal == 0 ? 0 : tipPence;
    List<QuotedLine> placed = changed.subList(0, placedLineCount());
    List<AppliedOffer> kept = offersOn(placed, copy.deliveryFeePence);
    copy.discountPence =
        offers().isEmpty() ? Math.min(discountPence, pence(placed)) : AppliedOffer.totalPence(kept);
    copy.totalPence =
        Money.sum(subtotal, copy.deliveryFeePence, copy.serviceFeePence, copy.tipPence)
            - copy.discountPence;
    if (compactBreakdown != null && !compactBreakdown.lines().isEmpty()) {
      AppliedRates rates = AppliedRates.of(compactBreakdown, lines);
      copy.compactBreakdown =
          PriceBreakdownCalculator.calculate(
              compactBreakdown.currency(), copy.order(), rates, kept);
    } else if (compactBreakdown != null) {
      copy.compactBreakdown = new PriceBreakdown(compactBreakdown.currency(), List.of(), kept);
    }
    return copy.order();
  }

  private static long pence(List<QuotedLine> some) {
    return Money.sum(some.stream().mapToLong(QuotedLine::linePence).toArray());
  }

  /** What the discount consists of. Empty for an order below level 7. */
  public List<AppliedOffer> offers() {
    return compactBreakdown == null ? List.of() : compactBreakdown.offers();
  }

  private List<AppliedOffer> offersOn(List<QuotedLine> left, long deliveryFee) {
    List<OfferBasket.Line> priced =
        left.stream()
            .map(it -> new OfferBasket.Line(it.itemId(), "", it.unitPricePence(), it.quantity()))
            .toList();
    long agreed =
        pence(lines.subList(0, left.size())) - discountPence + AppliedOffer.deliveryPence(offers());
    return DiscountCalculator.recalculate(offers(), priced, deliveryFee, agreed);
  }

  /** The same order when its food was handed over because it was shown as paid online. */
  Order completedAsPaid() {
    return with(events, paymentOrAtDoor().completed(true, null));
  }

  /** The same order when this much was collected, although a merge may have changed its total. */
  Order withCollected(long pence) {
    return pence == uncoveredPence() || wasPaidAtOnce()
        ? this
        : with(events, paymentOrAtDoor().completed(null, pence));
  }

  /** The same order when these are all its payments at the door or the counter. */
  Order withPaidAtDoor(List<PaymentPart> parts) {
    return with(events, paymentOrAtDoor().paidAtDoor(parts));
  }

  /** The same order, ready for an operator's correction: what was collected stays what it was. */
  Order withCollectedFixed() {
    OrderPayment known = paymentOrAtDoor();
    return known.handedOverAsPaid() != null || known.collectedPence() != null
        ? this
        : with(events, known.completed(null, uncoveredPence()));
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

  /**
   * What the customer pays at the door; for a completed order, what was collected there. It is 0
   * for a lost order, for one that waits for its payment, and for an open one that is paid.
   */
  public long toCollectPence() {
    if (NOTHING_DUE.contains(status)) {
      return 0;
    }
    return wasPaidAtOnce() && !isCompleted() ? missingPence() : atDoorPence();
  }

  /** As {@link PlaceOrder#wasPaidAtOnce}. */
  public boolean wasPaidAtOnce() {
    return atCounter != null && paymentOrAtDoor().method() != null;
  }

  /** Whether the sale stands: the order is completed, or was paid at once and is not lost. */
  @JsonIgnore
  public boolean isSold() {
    return isCompleted() || (wasPaidAtOnce() && !NOTHING_DUE.contains(status));
  }

  /** What was collected at the door, also if an operator has cancelled the order since. */
  public long collectedPence() {
    boolean wasCompleted = isCompleted() || paymentOrAtDoor().collectedPence() != null;
    return wasCompleted ? atDoorPence() : 0;
  }

  /** The parts of {@link #collectedPence}. */
  public List<PaymentPart> paidAtDoor() {
    PaymentMethod chosen = paymentOrAtDoor().method();
    PaymentPart all =
        new PaymentPart(chosen == PaymentMethod.ONLINE ? null : chosen, collectedPence());
    return paymentOrAtDoor().recorded().orElse(all.pence() == 0 ? List.of() : List.of(all));
  }

  /** What counts towards the total, online and at the door. A person's refund changes nothing. */
  public List<PaymentPart> payments() {
    PaymentPart online = new PaymentPart(PaymentMethod.ONLINE, paymentOrAtDoor().onlinePence());
    return Stream.concat(Stream.of(online), paidAtDoor().stream())
        .filter(part -> part.pence() > 0)
        .toList();
  }

  /** Whether the customer has paid all, online or at the door. A refund does not change that. */
  @JsonIgnore
  public boolean isPaid() {
    return !NOTHING_DUE.contains(status)
        && toCollectPence() == (isCompleted() ? collectedPence() : 0)
        && unpaidPence() == 0;
  }

  /** Whether nobody has to collect anything, because the money is held or taken online. */
  @JsonIgnore
  public boolean isPaidOnline() {
    return paymentOrAtDoor().onlinePence() > 0 && uncoveredPence() == 0;
  }

  /**
   * Food without money: it was handed over as paid, but the money is released or refunded. Or less
   * was paid than the total, for example because an amendment has crossed the hand-over.
   */
  public long unpaidPence() {
    OrderPayment known = paymentOrAtDoor();
    boolean mayLack =
        known.handedOverAsPaid() != null || known.recorded().isPresent() || !amendments.isEmpty();
    return isCompleted() && mayLack ? missingPence() : 0;
  }

  /** The most that can be due at the door: exactly, or in rounded cash. */
  public long mostAtDoorPence() {
    OrderPayment known = paymentOrAtDoor();
    long exact = Math.max(0, totalPence - known.onlinePence());
    Integer step = known.door() == null ? null : known.door().cashStepPence();
    return step == null ? exact : exact + step / 2;
  }

  private long missingPence() {
    return Math.max(0, uncoveredPence() - collectedPence());
  }

  /** What the restaurant owes the customer because refunds have failed. */
  public long owedPence() {
    return paymentOrAtDoor().refunds().stream()
        .filter(refund -> refund.state() == Refund.State.FAILED)
        .mapToLong(OrderPayment.Refunded::pence)
        .sum();
  }

  /** What the customer has paid, less the refunds that have not failed. */
  public long netPaidPence() {
    OrderPayment known = paymentOrAtDoor();
    return Math.max(
        0, known.onlinePence() + collectedPence() - known.refundedPence() + owedPence());
  }

  /** What was collected at the door beyond the corrected total, and is not given back yet. */
  public long overpaidPence() {
    OrderPayment known = paymentOrAtDoor();
    long duePence = isSold() ? uncoveredPence() : 0;
    // What the card has paid beyond the total has gone back in people's refunds.
    long spare = Math.max(0, known.onlinePence() - (isSold() ? totalPence : 0));
    return Math.max(0, collectedPence() - duePence - Math.max(0, known.refundedPence() - spare));
  }

  boolean wasRefundedInFull() {
    return paymentOrAtDoor().refundedPence() > 0 && refundablePence() == 0;
  }

  /** What people can still refund, of money that was taken online or collected at the door. */
  public long refundablePence() {
    OrderPayment known = paymentOrAtDoor();
    boolean isTaken = known.online() == OrderPayment.Online.TAKEN && known.onlinePence() > 0;
    return Math.max(
        0, (isTaken ? known.onlinePence() : 0) + collectedPence() - known.refundedPence());
  }

  /** The most that one refund can be. What is left online goes back before what came on top. */
  public long nextRefundPence() {
    long online = refundablePence() - collectedPence();
    return online > 0 ? online : refundablePence();
  }

  private long atDoorPence() {
    OrderPayment known = paymentOrAtDoor();
    return known.handedOverAsPaid() != null
        ? 0
        : Objects.requireNonNullElse(known.collectedPence(), uncoveredPence());
  }

  private long uncoveredPence() {
    return paymentOrAtDoor().rounded(Math.max(0, totalPence - paymentOrAtDoor().onlinePence()));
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

  /** The same order without refunds and disputes; see {@link OrderFieldVisibility}. */
  Order withoutRefunds() {
    return payment == null
        ? this
        : with(
            events.stream().filter(event -> !event.status().equals(RefundOrder.EVENT)).toList(),
            payment.forCourier());
  }

  /**
   * The same order without rates and taxes; see {@link OrderFieldVisibility}. The price after a
   * failed ID check depends on the rewards, so such an order keeps them, without names and codes.
   */
  Order withoutBreakdown() {
    Copy copy = new Copy();
    String currency = PriceBreakdown.currencyOf(compactBreakdown);
    List<AppliedOffer> kept =
        hasAdultsOnly() ? offers().stream().map(AppliedOffer::unnamed).toList() : List.of();
    copy.compactBreakdown =
        kept.isEmpty() && currency.equals(Region.byDefault().currency())
            ? null
            : new PriceBreakdown(currency, List.of(), kept);
    return compactBreakdown == null ? this : copy.order();
  }

  private Order with(List<Event> newEvents, OrderPayment newPayment) {
    Copy copy = new Copy();
    copy.events = newEvents;
    copy.payment = newPayment;
    return copy.order();
  }

  /** The fields that can differ in a copy of this order. */
  private final class Copy {
    String status = Order.this.status;
    boolean settled = Order.this.settled;
    int durability = Order.this.durability;
    Postcode postcode = Order.this.postcode;
    List<QuotedLine> lines = Order.this.lines;
    long subtotalPence = Order.this.subtotalPence;
    long discountPence = Order.this.discountPence;
    long deliveryFeePence = Order.this.deliveryFeePence;
    long serviceFeePence = Order.this.serviceFeePence;
    long tipPence = Order.this.tipPence;
    long totalPence = Order.this.totalPence;
    DeliverTo deliverTo = Order.this.deliverTo;
    String note = Order.this.note;
    String readyAt = Order.this.readyAt;
    List<Event> events = Order.this.events;
    String courier = Order.this.courier;
    String wantedAt = Order.this.wantedAt;
    ArrivalEstimate arrival = Order.this.arrival;
    String courierName = Order.this.courierName;
    String doorNote = Order.this.doorNote;
    Boolean handedOver = Order.this.handedOver;
    OrderPayment payment = Order.this.payment;
    PriceBreakdown compactBreakdown = Order.this.compactBreakdown;
    List<Amendment> amendments = Order.this.amendments;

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
          amendments);
    }
  }
}

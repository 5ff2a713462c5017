package grapevine.ordering.notifications;

import grapevine.ordering.Rfc3339;
import grapevine.ordering.books.Entry;
import grapevine.ordering.orders.ArrivalEstimate;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderEvent;
import grapevine.ordering.orders.OrderEventSendState;
import grapevine.ordering.orders.OrderProgress;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.orders.StartNotifications;
import grapevine.ordering.payments.MoneyJournal;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.payments.Refund;
import grapevine.ordering.webhooks.EventType;
import grapevine.ordering.webhooks.WebhookEvent;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Works out which notifications an order's new events require. People are notified of the order's
 * resulting status and not of each event, so a command that lost to a concurrent one causes no
 * notification.
 *
 * @param status as {@link OrderProgress#shownStatus}, which can take a pricing of the order
 * @param heard the highest status that people knew of before
 */
record OrderNotifications(
    OrderProgress progress,
    OrderStatus status,
    List<WebhookEvent> events,
    OrderStatus heard,
    long nowMillis) {
  /**
   * @param isPushed false if the push message of a step already says it
   */
  record Item(NotificationType occasion, long atMillis, boolean isPushed) {
    Item(NotificationType occasion, long atMillis) {
      this(occasion, atMillis, true);
    }
  }

  /** The status that people know of afterwards. Only a reopening lowers it. */
  OrderStatus known() {
    return step().or(this::reopening).isPresent() ? status : heard;
  }

  List<Item> forCustomer() {
    List<Item> items = new ArrayList<>();
    last(EventType.UNPAID).ifPresent(at -> items.add(new Item(NotificationType.UNPAID, at)));
    if (heard == OrderStatus.LOWEST && !status.isLost()) {
      last(EventType.PLACED).ifPresent(at -> items.add(new Item(NotificationType.PLACED, at)));
    }
    step().ifPresent(at -> occasion().ifPresent(it -> items.add(new Item(it, at))));
    reopening().ifPresent(at -> items.add(new Item(NotificationType.REOPENED, at)));
    if (!status.isFinal()) {
      sinceStart(EventType.DELAYED)
          .ifPresent(at -> items.add(new Item(NotificationType.DELAYED, at)));
    }
    if (!status.isLost()) {
      sinceStart(EventType.SHORTENED)
          .ifPresent(at -> items.add(new Item(NotificationType.SHORTENED, at)));
    }
    items.addAll(refunds());
    return items;
  }

  /**
   * One item for each change of the time, the service, the address or the price.
   *
   * @param journal the order's; needed only if a surprise was settled
   */
  Set<Item> changes(MoneyJournal journal) {
    Set<Item> items = new LinkedHashSet<>(newPrices(journal));
    // If the order goes ahead after all, that message names its changes.
    if (progress.status().isLost()) {
      return items;
    }
    for (OrderProgress.Event event : progress.events()) {
      OrderEvent operation = event.operation();
      long atMillis = operation.atMillis();
      if (isNew(event, EventType.AMENDED) || isNew(event, EventType.CORRECTED)) {
        items.add(new Item(NotificationType.CHANGED, atMillis));
      } else if (isNew(event, EventType.ACCEPTED) && movesTime(operation)) {
        items.add(new Item(NotificationType.CHANGED, atMillis, false));
      }
    }
    return items;
  }

  private boolean isNew(OrderProgress.Event event, EventType type) {
    long atMillis = event.operation().atMillis();
    return isSinceStart(atMillis)
        && events.contains(WebhookEvent.of(type, event.callId().toString(), atMillis));
  }

  /** Whether the first acceptance promises a time outside the span that the confirmation named. */
  private boolean movesTime(OrderEvent acceptance) {
    PlaceOrder order = progress.placed().facts();
    if (heard.compareTo(OrderStatus.ACCEPTED) >= 0
        || progress.status().isFinal()
        || order.timing() == null
        || !(acceptance instanceof OrderCommand command)
        || command.readyAtMillis() == null) {
      return false;
    }
    Payment payment = progress.paying().book();
    long confirmedAtMillis =
        payment == null || payment.heldAtMillis() == null
            ? order.placedAtMillis()
            : payment.heldAtMillis();
    ArrivalEstimate before = order.timing().arrival(OrderStatus.PLACED, confirmedAtMillis, null);
    ArrivalEstimate now =
        order.timing().arrival(OrderStatus.ACCEPTED, command.atMillis(), command.readyAtMillis());
    return Rfc3339.toMillis(now.from()) >= Rfc3339.toMillis(before.to())
        || Rfc3339.toMillis(now.to()) <= Rfc3339.toMillis(before.from());
  }

  /** A settlement that keeps the price is told by its refund, if it has one. */
  private List<Item> newPrices(MoneyJournal journal) {
    List<Item> items = new ArrayList<>();
    int number = 0;
    for (MoneyJournal.Item item : journal.items()) {
      if (item.kind() == MoneyJournal.Kind.SETTLED) {
        number++;
        boolean changesPrice = item.entries().stream().anyMatch(Entry::changesPrice);
        if (changesPrice && events.contains(OrderEventSendState.ofSettlement(number))) {
          items.add(new Item(NotificationType.REPRICED, item.atMillis()));
        }
      }
    }
    return items;
  }

  /** A notification names its refund by the refund's time, also when that refund fails later. */
  private Set<Item> refunds() {
    Set<Item> items = new LinkedHashSet<>();
    events.stream()
        .filter(event -> event.type() == EventType.REFUND && isSinceStart(event.atMillis()))
        .forEach(event -> items.add(new Item(NotificationType.REFUNDED, event.atMillis())));
    Payment payment = progress.paying().book();
    for (Refund refund : payment == null ? List.<Refund>of() : payment.refunds()) {
      if (events.contains(WebhookEvent.of(EventType.REFUND_FAILED, refund.id(), 0))) {
        items.add(new Item(NotificationType.REFUND_FAILED, refund.atMillis()));
      }
    }
    return items;
  }

  /** When the kitchen has to know of the order. Empty if this is no new order that waits. */
  Optional<Long> forKitchen() {
    boolean isWaiting =
        progress.status() == OrderStatus.PLACED
            || (progress.status() == OrderStatus.ACCEPTED && progress.placed().isForLater());
    return last(EventType.PLACED).filter(placed -> isWaiting).map(placed -> dueAtMillis());
  }

  /** From when the delivery can be claimed. Empty unless it is newly on offer. */
  Optional<Long> forCouriers() {
    boolean isNew =
        (step().isPresent() && !OrderProgress.OFFERED.contains(heard))
            || last(EventType.UNCLAIMED).isPresent()
            || last(EventType.TAKEN_BACK).isPresent();
    return isNew && progress.isOffered() ? Optional.of(dueAtMillis()) : Optional.empty();
  }

  private long dueAtMillis() {
    OrderProgress.Placed placed = progress.placed();
    return placed.isForLater() ? Math.max(nowMillis, placed.indexEntry().atMillis()) : nowMillis;
  }

  /** When the order got its status. Empty if that is no news. */
  private Optional<Long> step() {
    return status.compareTo(heard) <= 0
        ? Optional.empty()
        : EventType.ofHistory(status.publicName()).flatMap(this::last);
  }

  /** When the kitchen got more to cook. Empty unless people believe that the order is ready. */
  private Optional<Long> reopening() {
    return heard == OrderStatus.READY && status == OrderStatus.PREPARING
        ? last(EventType.PREPARING).or(() -> last(EventType.AMENDED))
        : Optional.empty();
  }

  private Optional<NotificationType> occasion() {
    if (heard.isLost()) {
      // One refusal is enough, whichever wins in the end.
      return status.isLost() ? Optional.empty() : Optional.of(NotificationType.RESUMED);
    }
    return status == OrderStatus.PLACED || status == OrderStatus.CANCELLED_BY_CUSTOMER
        ? Optional.empty()
        : Optional.of(NotificationType.valueOf(status.publicName()));
  }

  private Optional<Long> sinceStart(EventType type) {
    return last(type).filter(this::isSinceStart);
  }

  private boolean isSinceStart(long atMillis) {
    StartNotifications start = progress.announcing().start();
    return start == null || atMillis > start.atMillis();
  }

  private Optional<Long> last(EventType type) {
    return events.stream()
        .filter(event -> event.type() == type)
        .map(WebhookEvent::atMillis)
        .max(Long::compare);
  }
}

package grapevine.ordering.notifications;

import grapevine.common.region.Translator;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.contacts.ContactReader;
import grapevine.ordering.contacts.PushSubscription;
import grapevine.ordering.contacts.SetEmail;
import grapevine.ordering.contacts.SetSubscription;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.Cooking;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderAccount;
import grapevine.ordering.orders.OrderFieldVisibility;
import grapevine.ordering.orders.OrderPermissions;
import grapevine.ordering.orders.OrderProgress;
import grapevine.ordering.orders.OrderQueryHandler;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.payments.SurpriseAlert;
import grapevine.ordering.restaurants.DriverPolicy;
import grapevine.ordering.state.CommittedState;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the data needed to send a notification, from one committed state. The reader uses the
 * current permissions and order status, so an outdated notification is not sent.
 */
public record NotificationReader(ContactReader contacts) {
  /** The status does not show whether a state has these, so their own events are looked for. */
  private static final Set<NotificationType> NEED_THEIR_EVENT =
      Set.of(
          NotificationType.DELAYED,
          NotificationType.CHANGED,
          NotificationType.SHORTENED,
          NotificationType.READY,
          NotificationType.REOPENED);

  public static NotificationReader of(CommittedState state) {
    return new NotificationReader(ContactReader.of(state));
  }

  /**
   * @param language the order's; null for English
   */
  public record Mail(SetEmail to, Order order, OrderAccount account, String language) {}

  /**
   * @param order as the subscriber may see it
   * @param translator for the subscriber
   */
  public record Push(SetSubscription to, Order order, Translator translator) {}

  /** Empty if nothing is to be sent any more. */
  public Optional<Mail> mail(Notification notification) throws CommittedState.Outdated {
    Optional<SetEmail> email = contacts.email(notification.person());
    if (email.isEmpty()
        || contacts.facts().account(notification.person()).filter(Account::deleted).isPresent()) {
      return Optional.empty();
    }
    return currentOrder(notification)
        .map(
            found ->
                new Mail(email.get(), found.order(), found.account(), found.placed().language()));
  }

  /** Empty if nothing is to be sent any more. */
  public Optional<Push> push(Notification notification) throws CommittedState.Outdated {
    Optional<SetSubscription> to =
        contacts.subscriptions(notification.person()).stream()
            .filter(each -> each.id().equals(notification.subscriptionId()))
            .findFirst();
    Optional<OrderReader.Found> found = currentOrder(notification);
    if (to.isEmpty() || found.isEmpty()) {
      return Optional.empty();
    }
    Viewer viewer = contacts.subscriber(to.get()).orElseThrow();
    Order order = found.get().order();
    OrderPermissions rights =
        found.get().rights(contacts.facts().ownerOf(order.restaurantId()).orElse(null));
    Optional<OrderFieldVisibility> view =
        switch (to.get().kind()) {
          case CUSTOMER ->
              Optional.of(OrderFieldVisibility.CUSTOMER)
                  .filter(customer -> rights.actors(viewer).contains(ActorRole.CUSTOMER));
          case KITCHEN ->
              Optional.of(OrderFieldVisibility.KITCHEN)
                  .filter(kitchen -> rights.actors(viewer).contains(ActorRole.RESTAURANT));
          case COURIER ->
              Optional.of(OrderFieldVisibility.OFFER).filter(offer -> mayTake(viewer, order));
        };
    // A kitchen or a driver must not get the customer's language.
    String language =
        to.get().push().language() == null && to.get().kind() == PushSubscription.Purpose.CUSTOMER
            ? found.get().placed().language()
            : to.get().push().language();
    Translator translator = Translator.of(contacts.facts().region(), language);
    return view.map(it -> new Push(to.get(), it.show(order), translator));
  }

  /** The alerts for the restaurant of an order that nobody has seen: its owner and its devices. */
  public List<Notification> ofUnseen(String orderId, long nowMillis)
      throws CommittedState.Outdated {
    Optional<OrderReader.Found> found = OrderQueryHandler.once(contacts.facts()).find(orderId);
    return found.isEmpty()
        ? List.of()
        : new RecipientFinder(contacts, found.get().placed()).ofUnseen(nowMillis);
  }

  /** Whether this state has the contact, the order, and the events that the message is about. */
  boolean knows(Notification notification) throws CommittedState.Outdated {
    Optional<OrderReader.Found> found = order(notification);
    if (found.isEmpty()
        || !contacts.hasEverHad(notification.person(), notification.subscriptionId())) {
      return false;
    }
    if (notification.occasion().isAboutRefund() && !hasRefund(found.get().order(), notification)) {
      return false;
    }
    OrderStatus told =
        QueueNotifications.NotifiedStatus.in(contacts.facts(), notification.orderId());
    boolean isShownByStatus = !NEED_THEIR_EVENT.contains(notification.occasion());
    String at = Rfc3339.ofMillis(notification.atMillis());
    return found.get().exactStatus().compareTo(told) >= 0
        && (isShownByStatus
            || found.get().order().events().stream().anyMatch(event -> event.at().equals(at)));
  }

  private static boolean hasRefund(Order order, Notification notification) {
    String at = Rfc3339.ofMillis(notification.atMillis());
    return order.payment() != null
        && order.payment().refunds().stream().anyMatch(refund -> refund.at().equals(at));
  }

  /** The task of a courier who has to wait for the restaurant's own drivers is due only then. */
  private static boolean mayTake(Viewer viewer, Order order) {
    return viewer.drivesFor(order.restaurantId())
        || (viewer.deliversForAll() && order.drivers() != DriverPolicy.OWN);
  }

  private Optional<OrderReader.Found> order(Notification notification)
      throws CommittedState.Outdated {
    OrderQueryHandler orders = OrderQueryHandler.once(contacts.facts());
    return notification.occasion() == NotificationType.UNPAID
            || notification.occasion() == NotificationType.SURPRISE
        ? orders.findAny(notification.orderId())
        : orders.find(notification.orderId());
  }

  /** Empty if the notification is out of date. */
  private Optional<OrderReader.Found> currentOrder(Notification notification)
      throws CommittedState.Outdated {
    Optional<OrderReader.Found> found = order(notification);
    return found.isPresent() && isStillTrue(notification, found.get()) ? found : Optional.empty();
  }

  private boolean isStillTrue(Notification notification, OrderReader.Found found)
      throws CommittedState.Outdated {
    OrderStatus status = found.exactStatus();
    return switch (notification.occasion()) {
      // The email is also the receipt, so later steps do not outdate it.
      case PLACED ->
          notification.subscriptionId() == null ? !status.isLost() : status == OrderStatus.PLACED;
      case ACCEPTED, PREPARING, READY, OUT_FOR_DELIVERY, COMPLETED ->
          found.order().status().equals(notification.occasion().name());
      case REOPENED -> Cooking.of(found.order()).reopened() != null;
      // Only the first refusal is told, so it stands for whichever has won since.
      case REJECTED, EXPIRED, CANCELLED, DELIVERY_FAILED -> status.isLost();
      case UNPAID -> found.order().isHidden();
      case RESUMED, SHORTENED, CHANGED -> !status.isLost();
      case REPRICED -> true;
      case REFUNDED, REFUND_FAILED -> !notification.refundsOf(found.order()).isEmpty();
      case DELAYED -> !status.isFinal();
      case NEW_ORDER ->
          status == OrderStatus.PLACED
              || (status == OrderStatus.ACCEPTED && found.order().wantedAt() != null);
      case UNSEEN -> status == OrderStatus.PLACED;
      // A later surprise of the order has messages of its own.
      case SURPRISE ->
          found.paying().isUnsettled()
              && contacts
                  .facts()
                  .find(SurpriseAlert.key(notification.orderId()), SurpriseAlert.class)
                  .filter(alert -> alert.atMillis() == notification.atMillis())
                  .isPresent();
      case OFFER -> OrderProgress.OFFERED.contains(status) && found.order().courier() == null;
    };
  }
}

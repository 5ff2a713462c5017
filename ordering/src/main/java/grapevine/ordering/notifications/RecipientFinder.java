package grapevine.ordering.notifications;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.accounts.AccountReader;
import grapevine.ordering.accounts.Employee;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.accounts.StaffRole;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.contacts.ContactReader;
import grapevine.ordering.contacts.PushSubscription;
import grapevine.ordering.contacts.SetEmail;
import grapevine.ordering.contacts.SetSubscription;
import grapevine.ordering.orders.Fulfilment;
import grapevine.ordering.orders.OrderProgress;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.orders.StartNotifications;
import grapevine.ordering.payments.MoneyJournal;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.restaurants.DriverPolicy;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.webhooks.QueueWebhookEvents;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the people to notify about an order: its customer, its kitchen and nearby couriers. */
record RecipientFinder(ContactReader contacts, PlaceOrder order) {
  /** Devices of one kitchen. */
  static final int KITCHEN_MAX = 30;

  /** Devices that hear of one offer: so many of the restaurant's drivers, and of other couriers. */
  static final int COURIERS_MAX = 20;

  /** The most subscriptions whose rights are checked for one of these. */
  private static final int CHECKED_MAX = 200;

  /**
   * Empty if there is nobody to tell.
   *
   * @param unsaved as {@link SaveSendCursor#told}
   */
  Optional<QueueNotifications> tell(
      QueueWebhookEvents announce, OrderProgress progress, OrderStatus unsaved)
      throws CommittedState.Outdated {
    OrderStatus heard = unsaved == null ? heard(progress) : heard(progress).join(unsaved);
    OrderNotifications news =
        new OrderNotifications(
            progress, progress.shownStatus(), announce.events(), heard, announce.atMillis());
    List<String> persons = contacts.persons(order.customerId(), order.privacyOrNone().byAccount());
    Optional<SetEmail> email = contacts.emailToUse(persons);
    List<SetSubscription> devices = contacts.ofCustomer(persons);
    List<Notification> messages = new ArrayList<>();
    for (OrderNotifications.Item item : forCustomer(news)) {
      if (email.isPresent() && item.occasion().isMailed()) {
        messages.add(
            new Notification(
                email.get().person(), null, order.orderId(), item.occasion(), item.atMillis()));
      }
      if (item.isPushed()) {
        messages.addAll(pushes(devices, item.occasion(), item.atMillis()));
      }
    }
    Optional<Long> due = news.forKitchen();
    if (due.isPresent()) {
      messages.addAll(pushes(kitchen(Permission.COOK), NotificationType.NEW_ORDER, due.get()));
    }
    Optional<Long> offered = news.forCouriers();
    if (offered.isPresent()) {
      messages.addAll(
          offers(progress.fulfilment(), offered.get(), progress.placed().indexEntry().atMillis()));
    }
    // A customer who cancels gets no message, but has to hear it if the kitchen wins.
    boolean hasCustomer = email.isPresent() || !devices.isEmpty();
    int announced = progress.announcing().announced().marks().size();
    return messages.isEmpty() && !hasCustomer
        ? Optional.empty()
        : Optional.of(new QueueNotifications(announce, announced, news.known(), messages));
  }

  private List<OrderNotifications.Item> forCustomer(OrderNotifications news)
      throws CommittedState.Outdated {
    List<OrderNotifications.Item> items = new ArrayList<>(news.forCustomer());
    CommittedState state = contacts.facts().committed();
    if (state.level() >= FeatureLevel.CHANGE_MESSAGES) {
      Payment payment = news.progress().paying().book();
      Optional<MoneyJournal> journal =
          payment == null || payment.settlements() == 0
              ? Optional.empty()
              : state.fact(MoneyJournal.key(order.orderId()), MoneyJournal.class);
      items.addAll(news.changes(journal.orElse(MoneyJournal.EMPTY)));
    }
    return items;
  }

  List<Notification> ofUnseen(long nowMillis) throws CommittedState.Outdated {
    return alerts(NotificationType.UNSEEN, Permission.COOK, nowMillis);
  }

  List<Notification> ofSurprise(long atMillis) throws CommittedState.Outdated {
    return alerts(NotificationType.SURPRISE, Permission.MANAGE, atMillis);
  }

  /** An email to the owner, and a push to the kitchen's devices of those who have this right. */
  private List<Notification> alerts(NotificationType type, Permission right, long atMillis)
      throws CommittedState.Outdated {
    List<Notification> messages = new ArrayList<>(pushes(kitchen(right), type, atMillis));
    contacts
        .emailToUse(contacts.facts().ownerOf(order.restaurantId()).stream().toList())
        .map(to -> new Notification(to.person(), null, order.orderId(), type, atMillis))
        .ifPresent(messages::add);
    return messages;
  }

  private OrderStatus heard(OrderProgress progress) throws CommittedState.Outdated {
    StartNotifications start = progress.announcing().start();
    return QueueNotifications.NotifiedStatus.in(contacts.facts(), order.orderId())
        .join(start == null ? OrderStatus.LOWEST : start.status());
  }

  private List<SetSubscription> kitchen(Permission right) throws CommittedState.Outdated {
    String at = order.restaurantId();
    String owner = contacts.facts().ownerOf(at).orElse(null);
    return first(
        KITCHEN_MAX, contacts.ofKitchen(at), viewer -> viewer.mayAsInsider(right, at, owner));
  }

  /** A restaurant that prefers its own drivers tells them at once, wherever they are. */
  private List<Notification> offers(Fulfilment delivery, long offeredAtMillis, long dueAtMillis)
      throws CommittedState.Outdated {
    DriverPolicy drivers = delivery.drivers();
    List<SetSubscription> own = drivers == DriverPolicy.PUBLIC ? List.of() : ownDrivers();
    List<Notification> messages =
        new ArrayList<>(pushes(own, NotificationType.OFFER, offeredAtMillis));
    if (drivers != DriverPolicy.OWN) {
      List<SetSubscription> near =
          new ArrayList<>(contacts.couriersNear(delivery.pickUp(), delivery.district()));
      near.removeAll(own);
      List<SetSubscription> others =
          first(
              COURIERS_MAX,
              near,
              viewer -> viewer.deliversForAll() || viewer.drivesFor(order.restaurantId()));
      long publicAtMillis = Math.max(offeredAtMillis, drivers.publicAtMillis(dueAtMillis));
      messages.addAll(pushes(others, NotificationType.OFFER, publicAtMillis));
    }
    return messages;
  }

  private List<SetSubscription> ownDrivers() throws CommittedState.Outdated {
    List<SetSubscription> devices = new ArrayList<>();
    for (Employee employee :
        new AccountReader(contacts.facts().committed(), contacts.facts())
            .staff(order.restaurantId())
            .staff()) {
      if (employee.job() == StaffRole.DRIVER && devices.size() < COURIERS_MAX) {
        devices.addAll(contacts.subscriptions(employee.id(), PushSubscription.Purpose.COURIER));
      }
    }
    return devices.subList(0, Math.min(devices.size(), COURIERS_MAX));
  }

  /** A device on which two people are subscribed counts once. */
  private List<SetSubscription> first(
      int most, List<SetSubscription> all, Predicate<Viewer> hasRight)
      throws CommittedState.Outdated {
    Map<String, SetSubscription> byDevice = new LinkedHashMap<>();
    for (SetSubscription each : all.subList(0, Math.min(all.size(), CHECKED_MAX))) {
      if (byDevice.size() < most && contacts.subscriber(each).filter(hasRight).isPresent()) {
        byDevice.putIfAbsent(each.id(), each);
      }
    }
    return List.copyOf(byDevice.values());
  }

  private List<Notification> pushes(
      List<SetSubscription> devices, NotificationType notificationType, long atMillis) {
    return devices.stream()
        .map(
            device ->
                new Notification(
                    device.person(), device.id(), order.orderId(), notificationType, atMillis))
        .toList();
  }
}

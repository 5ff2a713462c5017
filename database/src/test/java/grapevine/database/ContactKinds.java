package grapevine.database;

import grapevine.ordering.Operation;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.contacts.DropSubscription;
import grapevine.ordering.contacts.GetContacts;
import grapevine.ordering.contacts.PushSubscription;
import grapevine.ordering.contacts.SavedAddress;
import grapevine.ordering.contacts.SetAddress;
import grapevine.ordering.contacts.SetConsent;
import grapevine.ordering.contacts.SetConsentBox;
import grapevine.ordering.contacts.SetEmail;
import grapevine.ordering.contacts.SetSubscription;
import grapevine.ordering.mail.ConsentQuery;
import grapevine.ordering.notifications.Notification;
import grapevine.ordering.notifications.NotificationType;
import grapevine.ordering.notifications.QueueNotifications;
import grapevine.ordering.notifications.QueueSurpriseAlert;
import grapevine.ordering.notifications.SaveSendCursor;
import grapevine.ordering.office.RecordConsentExport;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.StartNotifications;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.places.Postcode;
import grapevine.ordering.webhooks.EventType;
import grapevine.ordering.webhooks.QueueWebhookEvents;
import grapevine.ordering.webhooks.WebhookEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** How to make the operations of contacts and of telling. */
final class ContactKinds {
  private static final String PERSON = Samples.CUSTOMER;
  private static final List<String> IDS = List.of("c0", "c1");

  private ContactKinds() {}

  static void addTo(Map<Class<? extends Operation>, OperationKinds.Generator> all) {
    all.put(
        SetEmail.class,
        (some, call) ->
            new SetEmail(
                some.pick(Universe.CUSTOMERS),
                some.chance(0.8) ? some.pick(IDS) + "@example.com" : null,
                null,
                some.millis()));
    all.put(SetSubscription.class, (some, call) -> subscription(some));
    all.put(
        DropSubscription.class,
        (some, call) -> new DropSubscription(PERSON, some.pick(IDS), Universe.NOW));
    all.put(SetAddress.class, (some, call) -> address(some));
    all.put(SetConsent.class, (some, call) -> consent(some));
    all.put(
        SetConsentBox.class,
        (some, call) ->
            new SetConsentBox(some.pick(Universe.RESTAURANTS), some.chance(0.5), some.millis()));
    all.put(
        RecordConsentExport.class,
        (some, call) ->
            new RecordConsentExport(
                "list" + some.below(3), "a0", some.below(100), some.pick(Universe.RESTAURANTS), 1));
    all.put(
        StartNotifications.class,
        (some, call) -> new StartNotifications(some.order(), OrderStatus.PLACED, some.millis()));
    all.put(QueueNotifications.class, (some, call) -> tell(some));
    all.put(
        QueueSurpriseAlert.class,
        (some, call) ->
            new QueueSurpriseAlert(
                some.order(), Universe.NOW, tell(some).messages(), some.millis()));
    all.put(SaveSendCursor.class, (some, call) -> save(tell(some)));
  }

  static List<Query<?>> queries() {
    List<Query<?>> all = new ArrayList<>();
    for (String person : Universe.CUSTOMERS) {
      all.add(new GetContacts(person));
      all.add(new ConsentQuery.ListOwnConsents(Viewer.guest(person)));
    }
    Viewer operator = new Viewer("a0", "a0", Role.OPERATOR);
    for (String restaurant : Universe.RESTAURANTS) {
      all.add(new ConsentQuery.GetConsentBox(restaurant));
      all.add(new ConsentQuery.ListSubscribers(operator, restaurant, null));
      all.add(new ConsentQuery.ListWithdrawals(operator, restaurant, null));
      all.add(
          new ConsentQuery.PrepareWithdrawal(
              operator, true, restaurant, IDS.get(0) + "@example.com", Universe.NOW));
    }
    return all;
  }

  private static Operation consent(Universe some) {
    return new SetConsent(
        some.pick(Universe.CUSTOMERS),
        some.pick(Universe.RESTAURANTS),
        some.pick(IDS) + "@example.com",
        some.chance(0.7) ? new SetConsent.Agreement(some.pick(Universe.NAMES), "Yes") : null,
        some.millis());
  }

  private static Operation subscription(Universe some) {
    PushSubscription.Purpose purpose = some.pick(List.of(PushSubscription.Purpose.values()));
    return new SetSubscription(
        PERSON,
        some.pick(IDS),
        purpose,
        purpose == PushSubscription.Purpose.KITCHEN ? some.pick(Universe.RESTAURANTS) : null,
        some.chance(0.8)
            ? new PushSubscription(
                "https://push.invalid/", "k" + some.below(2), "a", null, null, null)
            : null,
        Universe.NOW);
  }

  private static Operation address(Universe some) {
    SavedAddress address =
        new SavedAddress(
            some.pick(Universe.NAMES),
            "1 North Road",
            null,
            new Postcode("DH1 3LE"),
            null,
            null,
            null);
    return new SetAddress(PERSON, some.pick(IDS), some.chance(0.8) ? address : null, some.millis());
  }

  private static Operation save(QueueNotifications tell) {
    Action mail = Action.wanted(tell.messages().get(0).task(), tell.announce().atMillis());
    return new SaveSendCursor(
        tell.announce(), tell.announcedBefore(), 0, tell.status(), List.of(mail), List.of());
  }

  private static QueueNotifications tell(Universe some) {
    String order = some.order();
    List<WebhookEvent> events = List.of(WebhookEvent.of(EventType.PLACED, "", some.millis()));
    return new QueueNotifications(
        new QueueWebhookEvents(order, some.pick(Universe.RESTAURANTS), events, some.millis()),
        some.below(2),
        OrderStatus.PLACED,
        List.of(new Notification(PERSON, null, order, NotificationType.PLACED, some.millis())));
  }
}

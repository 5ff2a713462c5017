package grapevine.ordering.contacts;

import grapevine.ordering.Answer;
import grapevine.ordering.GeoPoint;
import grapevine.ordering.OperationKind;
import grapevine.ordering.accounts.AccountReader;
import grapevine.ordering.accounts.AccountStorageSchema;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.LastWriteRegisters;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.RowIndex;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads email addresses, push subscriptions and saved addresses from one committed state. Lists of
 * contacts are sorted newest first.
 */
public record ContactReader(FactReader facts) {
  /** The most changes of one person or kitchen that are looked at. Older ones are forgotten. */
  private static final int CHANGES_MAX = 500;

  /** The same for all couriers together. */
  private static final int COURIERS_CHANGES_MAX = 5_000;

  /** For a reader that keeps nothing from one state to the next, such as a performer. */
  public static ContactReader of(CommittedState state) {
    return new ContactReader(new FactReader(state, false));
  }

  public Answer answer(GetContacts get) throws CommittedState.Outdated {
    String person = get.person();
    return new GetContacts.FoundContacts(
        email(person).orElse(null), subscriptions(person), addresses(person));
  }

  /** Empty if the person has given none, or has removed it. */
  public Optional<SetEmail> email(String person) throws CommittedState.Outdated {
    Optional<SetEmail> newest =
        new LastWriteRegisters(facts.committed())
            .newest(
                SetEmail.class,
                ContactKeys.ofPerson(person),
                SetEmail.KIND,
                set -> set.person().equals(person))
            .filter(set -> set.email() != null);
    boolean isDropped =
        newest.isPresent()
            && facts
                .find(DroppedEmail.key(person), DroppedEmail.class)
                .equals(newest.map(DroppedEmail::of));
    return isDropped ? Optional.empty() : newest;
  }

  /** The person's addresses that were replaced or removed at this time or later. */
  public List<SetEmail> emailsReplacedSince(String person, long millis)
      throws CommittedState.Outdated {
    long key = ContactKeys.ofPerson(person);
    List<SetEmail> changes =
        facts
            .committed()
            .newest(RowIndex.SUBJECT, key, SetEmail.KIND, ListCursor.START, CHANGES_MAX)
            .stream()
            .flatMap(row -> row.as(SetEmail.class).stream())
            .filter(set -> set.person().equals(person))
            .toList();
    List<SetEmail> replaced = new ArrayList<>();
    for (int i = 1; i < changes.size() && changes.get(i - 1).atMillis() >= millis; i++) {
      if (changes.get(i).email() != null) {
        replaced.add(changes.get(i));
      }
    }
    return replaced;
  }

  /** Those that are not removed or dropped, and whose sessions have not ended. */
  public List<SetSubscription> subscriptions(String person) throws CommittedState.Outdated {
    List<SetSubscription> live = new ArrayList<>();
    for (SetSubscription each :
        listed(RowIndex.SUBJECT, ContactKeys.ofPerson(person), CHANGES_MAX)) {
      if (live.size() < SetSubscription.OF_PERSON_MAX
          && each.person().equals(person)
          && isLive(each)) {
        live.add(each);
      }
    }
    return live;
  }

  public List<SetSubscription> subscriptions(String person, PushSubscription.Purpose purpose)
      throws CommittedState.Outdated {
    return subscriptions(person).stream().filter(each -> each.kind() == purpose).toList();
  }

  /**
   * Whose contacts count for a customer's order: those of the account, and then those of the guest.
   *
   * @param isByAccount whether it was placed with a login. Then the guest's id does not open it
   */
  public List<String> persons(String customerId, boolean isByAccount)
      throws CommittedState.Outdated {
    String account =
        facts
            .find(AccountStorageSchema.guestKey(customerId), AccountStorageSchema.GuestFact.class)
            .map(AccountStorageSchema.GuestFact::accountId)
            .orElse(customerId);
    return isByAccount || account.equals(customerId)
        ? List.of(account)
        : List.of(account, customerId);
  }

  /** The address of the first of these persons who has one. Empty while mail is switched off. */
  public Optional<SetEmail> emailToUse(List<String> persons) throws CommittedState.Outdated {
    if (!facts.settings().sendsMail()) {
      return Optional.empty();
    }
    for (String person : persons) {
      Optional<SetEmail> email = email(person);
      if (email.isPresent()) {
        return email;
      }
    }
    return Optional.empty();
  }

  /** The devices on which these persons follow their orders, each once. */
  public List<SetSubscription> ofCustomer(List<String> persons) throws CommittedState.Outdated {
    Map<String, SetSubscription> byDevice = new LinkedHashMap<>();
    for (String person : persons) {
      subscriptions(person, PushSubscription.Purpose.CUSTOMER)
          .forEach(each -> byDevice.putIfAbsent(each.id(), each));
    }
    return List.copyOf(byDevice.values());
  }

  /** Those that were made for a kitchen. Their people may have lost the right since. */
  public List<SetSubscription> ofKitchen(String restaurantId) throws CommittedState.Outdated {
    return listed(RowIndex.AUDIENCE, ContactKeys.ofKitchen(restaurantId), CHANGES_MAX).stream()
        .filter(each -> restaurantId.equals(each.restaurantId()))
        .toList();
  }

  /**
   * Those of couriers whose areas have this restaurant, the nearest first. Both may be null if they
   * are not known. Their people may have lost the right since.
   */
  public List<SetSubscription> couriersNear(GeoPoint pickUp, String district)
      throws CommittedState.Outdated {
    return ofCouriers().stream()
        .filter(each -> each.push().area() == null || each.push().area().has(pickUp, district))
        .sorted(Comparator.comparingInt(each -> each.push().metresTo(pickUp)))
        .toList();
  }

  List<SetSubscription> ofCouriers() throws CommittedState.Outdated {
    return listed(RowIndex.AUDIENCE, ContactKeys.COURIERS, COURIERS_CHANGES_MAX);
  }

  /** The subscriber with today's rights. Empty if the subscription has ended in any way. */
  public Optional<Viewer> subscriber(SetSubscription subscription) throws CommittedState.Outdated {
    String person = subscription.person();
    Optional<DropSubscription.Dropped> dropped =
        facts.find(DropSubscription.key(person, subscription.id()), DropSubscription.Dropped.class);
    if (dropped.filter(it -> it.subscribedAtMillis() == subscription.atMillis()).isPresent()) {
      return Optional.empty();
    }
    PushSubscription.Login login = subscription.push().login();
    return login == null
        ? Optional.of(Viewer.guest(person))
        : new AccountReader(facts.committed(), facts)
            .viewer(person, login.sessionId(), login.passwordTurn());
  }

  /**
   * Whether any row of this contact is here, even one that removes it.
   *
   * @param subscriptionId null for the email address
   */
  public boolean hasEverHad(String person, String subscriptionId) throws CommittedState.Outdated {
    OperationKind kind = subscriptionId == null ? SetEmail.KIND : SetSubscription.KIND;
    return facts
        .committed()
        .newest(RowIndex.SUBJECT, ContactKeys.ofPerson(person), kind, ListCursor.START, CHANGES_MAX)
        .stream()
        .anyMatch(
            row ->
                subscriptionId == null
                    || row.as(SetSubscription.class)
                        .filter(set -> set.id().equals(subscriptionId))
                        .isPresent());
  }

  private boolean isLive(SetSubscription subscription) throws CommittedState.Outdated {
    return subscriber(subscription).isPresent();
  }

  private List<SetSubscription> listed(RowIndex index, long key, int rowsMax)
      throws CommittedState.Outdated {
    Set<List<String>> seen = new HashSet<>();
    List<SetSubscription> newest = new ArrayList<>();
    for (OperationRow row :
        facts.committed().newest(index, key, SetSubscription.KIND, ListCursor.START, rowsMax)) {
      row.as(SetSubscription.class)
          .filter(set -> seen.add(List.of(set.person(), set.id())) && set.push() != null)
          .ifPresent(newest::add);
    }
    return newest;
  }

  private List<SavedAddress> addresses(String person) throws CommittedState.Outdated {
    Set<String> seen = new HashSet<>();
    List<SavedAddress> saved = new ArrayList<>();
    long key = ContactKeys.ofPerson(person);
    for (OperationRow row :
        facts
            .committed()
            .newest(RowIndex.SUBJECT, key, SetAddress.KIND, ListCursor.START, CHANGES_MAX)) {
      row.as(SetAddress.class)
          .filter(set -> set.person().equals(person) && seen.add(set.id()))
          .map(SetAddress::address)
          .ifPresent(saved::add);
    }
    return saved;
  }
}

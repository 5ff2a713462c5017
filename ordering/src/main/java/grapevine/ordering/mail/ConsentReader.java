package grapevine.ordering.mail;

import grapevine.ordering.Answer;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.contacts.ContactKeys;
import grapevine.ordering.contacts.ContactReader;
import grapevine.ordering.contacts.GetContacts;
import grapevine.ordering.contacts.SetConsent;
import grapevine.ordering.contacts.SetConsentBox;
import grapevine.ordering.restaurants.BuiltInCatalogueSearch;
import grapevine.ordering.restaurants.RestaurantReader;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CursorCodec;
import grapevine.ordering.state.LastWriteRegisters;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.RowIndex;
import grapevine.ordering.state.WorkListEntry;
import grapevine.ordering.state.WorkListRange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Answers each {@link ConsentQuery} from one committed state. */
@NullMarked
public record ConsentReader(FactReader facts, RestaurantReader restaurants) {
  /** Each row takes three look-ups, and a page must not hold up other queries for long. */
  private static final int PAGE_ROWS = 200;

  /** The most updates of one person that are looked at. Each order adds one at most. */
  private static final int OF_PERSON_MAX = 1_000;

  public Answer answer(ConsentQuery<?> query) throws CommittedState.Outdated {
    if (query instanceof ConsentQuery.GetConsentBox get) {
      return box(get.restaurantId());
    }
    if (query instanceof ConsentQuery.ListOwnConsents list) {
      return own(list.viewer());
    }
    if (query instanceof ConsentQuery.PrepareWithdrawal prepare) {
      return withdrawal(prepare);
    }
    if (query instanceof ConsentQuery.ListWithdrawals list) {
      return withdrawals(list);
    }
    return subscribers((ConsentQuery.ListSubscribers) query);
  }

  private Answer box(String restaurantId) throws CommittedState.Outdated {
    Optional<String> name = nameOf(restaurantId);
    if (name.isEmpty()) {
      return BuiltInCatalogueSearch.restaurantUnknown();
    }
    Optional<SetConsentBox> set =
        LastWriteRegisters.remembered(
            SetConsentBox.class,
            SetConsentBox.KIND,
            SetConsentBox::restaurantId,
            restaurantId,
            facts.committed());
    return new ConsentQuery.FoundConsentBox(set.filter(SetConsentBox::on).isPresent(), name.get());
  }

  private Answer own(Viewer viewer) throws CommittedState.Outdated {
    List<ConsentQuery.OwnConsent> items = new ArrayList<>();
    for (SetConsent consent : lastAgreements(viewer)) {
      String id = consent.restaurantId();
      if (inForce(id, consent.email()).isPresent()) {
        items.add(new ConsentQuery.OwnConsent(consent, nameOf(id).orElse(id)));
      }
    }
    return new ConsentQuery.FoundOwnConsents(items);
  }

  private Answer withdrawal(ConsentQuery.PrepareWithdrawal prepare) throws CommittedState.Outdated {
    String id = prepare.restaurantId();
    String email = prepare.email();
    if (prepare.asOwner() && !facts.permits(prepare.viewer(), Permission.OWN, id)) {
      return Permission.OWN.refusal();
    }
    Optional<SetConsent> own =
        lastAgreements(prepare.viewer()).stream().filter(it -> it.isAbout(id, email)).findFirst();
    return new ConsentQuery.FoundWithdrawal(
        inForce(id, email)
            .flatMap(newest -> prepare.asOwner() ? Optional.of(newest.value()) : own)
            .map(ended -> new SetConsent(ended.person(), id, email, null, prepare.atMillis()))
            .orElse(null));
  }

  private Answer subscribers(ConsentQuery.ListSubscribers list) throws CommittedState.Outdated {
    String id = list.restaurantId();
    if (!facts.permits(list.viewer(), Permission.OWN, id)) {
      return Permission.OWN.refusal();
    }
    Page page = page(id, list.cursor());
    List<ConsentQuery.Subscriber> items = new ArrayList<>();
    for (SetConsent set : page.newest) {
      if (set.agreement() != null) {
        items.add(
            new ConsentQuery.Subscriber(
                set.email(), set.agreement(), set.atMillis(), confirmedBy(set.person())));
      }
    }
    return new ConsentQuery.FoundSubscribers(items, page.nextCursor);
  }

  private Answer withdrawals(ConsentQuery.ListWithdrawals list) throws CommittedState.Outdated {
    if (!facts.permits(list.viewer(), Permission.OWN, list.restaurantId())) {
      return Permission.OWN.refusal();
    }
    Page page = page(list.restaurantId(), list.cursor());
    return new ConsentQuery.FoundWithdrawals(
        page.newest.stream()
            .filter(set -> set.agreement() == null)
            .map(set -> new ConsentQuery.Withdrawal(set.email(), set.atMillis()))
            .toList(),
        page.nextCursor);
  }

  /**
   * @param newest those updates of the page that are the newest for their address
   */
  private record Page(List<SetConsent> newest, @Nullable String nextCursor) {}

  private Page page(String restaurantId, @Nullable String cursor) throws CommittedState.Outdated {
    List<OperationRow> rows =
        facts
            .committed()
            .newest(
                RowIndex.AUDIENCE,
                ContactKeys.ofMailingList(restaurantId),
                SetConsent.KIND,
                CursorCodec.decode(cursor),
                PAGE_ROWS);
    List<SetConsent> newest = new ArrayList<>();
    for (OperationRow row : rows) {
      SetConsent set = row.as(SetConsent.class).orElse(null);
      if (set != null
          && newest(restaurantId, set.email())
              .filter(last -> last.row().callId().equals(row.callId()))
              .isPresent()) {
        newest.add(set);
      }
    }
    return new Page(
        newest,
        rows.size() < PAGE_ROWS
            ? null
            : CursorCodec.encode(ListCursor.at(rows.get(PAGE_ROWS - 1))));
  }

  /** The agreement that keeps an address on the list. Empty if it is not on it. */
  private Optional<LastWriteRegisters.ValueWithRow<SetConsent>> inForce(
      String restaurantId, String email) throws CommittedState.Outdated {
    return newest(restaurantId, email).filter(last -> last.value().agreement() != null);
  }

  private Optional<LastWriteRegisters.ValueWithRow<SetConsent>> newest(
      String restaurantId, String email) throws CommittedState.Outdated {
    return new LastWriteRegisters(facts.committed())
        .newestRow(
            SetConsent.class,
            ContactKeys.ofConsent(restaurantId, email),
            SetConsent.KIND,
            set -> set.isAbout(restaurantId, email));
  }

  /**
   * One for each restaurant and address, newest first, even if it was withdrawn. An account also
   * has those of the guest from which it was made.
   */
  private List<SetConsent> lastAgreements(Viewer viewer) throws CommittedState.Outdated {
    CommittedState state = facts.committed();
    List<OperationRow> rows = new ArrayList<>();
    for (String person :
        Stream.of(GetContacts.of(viewer).person(), viewer.customerId()).distinct().toList()) {
      WorkListRange all = WorkListRange.all(ContactKeys.consentsOf(person));
      for (WorkListEntry entry : state.listed(all, OF_PERSON_MAX)) {
        state.operation(entry.place().callId()).ifPresent(rows::add);
      }
    }
    rows.sort(CommittedState.NEWEST_FIRST);
    Map<List<String>, SetConsent> last = new LinkedHashMap<>();
    for (OperationRow row : rows) {
      row.as(SetConsent.class)
          .filter(set -> set.agreement() != null)
          .ifPresent(set -> last.putIfAbsent(List.of(set.restaurantId(), set.email()), set));
    }
    return List.copyOf(last.values());
  }

  /** A guest may have confirmed the address only after signing up. */
  private List<String> confirmedBy(String person) throws CommittedState.Outdated {
    List<String> hashes = new ArrayList<>();
    for (String id : new ContactReader(facts).persons(person, false)) {
      facts
          .find(MailStorageSchema.confirmedKey(id), MailStorageSchema.ConfirmedAddress.class)
          .ifPresent(confirmed -> hashes.add(confirmed.address()));
    }
    return hashes;
  }

  private Optional<String> nameOf(String restaurantId) throws CommittedState.Outdated {
    return restaurants.card(restaurantId).map(card -> card.restaurant().name());
  }
}

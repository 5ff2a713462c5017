package grapevine.ordering.access;

import grapevine.ordering.IndexKeys;
import grapevine.ordering.OperationKind;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.accounts.AccountReader;
import grapevine.ordering.accounts.Employee;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.StaffRole;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.contacts.ContactReader;
import grapevine.ordering.contacts.SetSubscription;
import grapevine.ordering.grants.AccessEntry;
import grapevine.ordering.grants.AccessHistory;
import grapevine.ordering.grants.AccessKind;
import grapevine.ordering.grants.Grant;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CommittedState.Outdated;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.RowIndex;
import grapevine.ordering.tablets.TabletQuery;
import grapevine.ordering.tablets.TabletReader;
import grapevine.ordering.webhooks.Webhook;
import grapevine.ordering.webhooks.WebhookStorageSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Answers {@link ListAccess} from one committed state. An instance answers one query. */
public final class AccessReader {
  /** The most grants of operators that are looked at, newest first. */
  private static final int OPERATORS_MAX = 1_000;

  /** The same for owners. */
  private static final int OWNERS_MAX = 1_000;

  private final FactReader facts;
  private final CommittedState committed;
  private final AccountReader accounts;
  private final TabletReader tablets;
  private final AccessHistory<Outdated> history;
  private final List<ListAccess.Item> items = new ArrayList<>();

  public AccessReader(FactReader facts, TabletReader tablets) {
    this.facts = facts;
    this.tablets = tablets;
    committed = facts.committed();
    accounts = new AccountReader(committed, facts);
    history = new AccessHistory<Outdated>(facts::find);
  }

  public ListAccess.FoundAccess answer(ListAccess query) throws Outdated {
    for (String restaurantId : query.restaurantIds()) {
      addPeople(restaurantId);
      addTabletsAndPins(restaurantId);
      addInvitations(restaurantId, query.atMillis());
      addWebhooks(restaurantId);
      addSubscriptions(restaurantId);
    }
    if (query.withSite()) {
      addOperators();
      addInvitations(null, query.atMillis());
      addWebhooks(null);
      // Every kitchen asks about its own restaurant, and must not read the owners of all others.
      if (query.restaurantIds().isEmpty()) {
        addGrantedOwners();
      }
    }
    return new ListAccess.FoundAccess(List.copyOf(items), history.hasAllOperators() ? true : null);
  }

  private void addPeople(String restaurantId) throws Outdated {
    Optional<String> owner = facts.ownerOf(restaurantId);
    if (owner.isPresent()) {
      addOwner(owner.get(), restaurantId);
    }
    for (Employee one : accounts.staff(restaurantId).staff()) {
      AccessEntry entry = new AccessEntry(AccessKind.STAFF, one.id(), restaurantId);
      add(entry, one.name(), one.job(), null, null);
    }
  }

  /** The ids of the accounts that were made operators, newest first. Some may be deleted. */
  public static List<String> grantedOperators(CommittedState committed, int limit) throws Outdated {
    return grantKeys(committed, Grant.OPERATORS, limit).stream()
        .map(grantKey -> grantKey.substring(grantKey.lastIndexOf('/') + 1))
        .toList();
  }

  private static List<String> grantKeys(CommittedState committed, String audience, int limit)
      throws Outdated {
    return committed
        .newest(
            RowIndex.AUDIENCE, IndexKeys.of(audience), OperationKind.FACT, ListCursor.START, limit)
        .stream()
        .map(Fact::keyIn)
        .toList();
  }

  /** Adds the owners that an operator has set, unless they have been replaced since. */
  private void addGrantedOwners() throws Outdated {
    for (String grantKey : grantKeys(committed, Grant.OWNERS, OWNERS_MAX)) {
      // The key is grant/OWNER/restaurant/account.
      String[] parts = grantKey.split("/", -1);
      if (facts.ownerOf(parts[2]).equals(Optional.of(parts[3]))) {
        addOwner(parts[3], parts[2]);
      }
    }
  }

  /** Owning gives an operator no more rights, so nobody is asked about it. */
  private void addOwner(String accountId, String restaurantId) throws Outdated {
    AccessEntry entry = new AccessEntry(AccessKind.OWNER, accountId, restaurantId);
    Optional<Account> operator =
        facts.account(accountId).filter(it -> it.role() == Role.OPERATOR && !it.deleted());
    if (operator.isPresent()) {
      items.add(
          new ListAccess.Item(
              entry, operator.get().name(), null, null, null, null, null, List.of()));
    } else {
      addAccount(entry);
    }
  }

  private void addOperators() throws Outdated {
    for (String accountId : grantedOperators(committed, OPERATORS_MAX)) {
      addAccount(new AccessEntry(AccessKind.OPERATOR, accountId, null));
    }
  }

  private void addAccount(AccessEntry entry) throws Outdated {
    Optional<Account> account = facts.account(entry.id()).filter(it -> !it.deleted());
    if (account.isPresent()) {
      // An account never changes its role, so an operator has served since it was created.
      Long since = entry.kind() == AccessKind.OPERATOR ? account.get().createdAtMillis() : null;
      add(entry, account.get().name(), null, null, since);
    }
  }

  private void addTabletsAndPins(String restaurantId) throws Outdated {
    TabletQuery.FoundTablets found = tablets.tabletsOf(restaurantId);
    for (TabletQuery.Paired tablet : found.tablets()) {
      AccessEntry entry = new AccessEntry(AccessKind.TABLET, tablet.id(), restaurantId);
      add(entry, tablet.name(), null, null, tablet.pairedAtMillis());
    }
    for (TabletQuery.Person person : found.people()) {
      if (person.pinCheck() != null) {
        AccessEntry entry = new AccessEntry(AccessKind.PIN, person.id(), restaurantId);
        add(entry, person.name(), null, person.id(), null);
      }
    }
  }

  private void addInvitations(@Nullable String restaurantId, long atMillis) throws Outdated {
    AccountQuery.ListInvitations newest =
        new AccountQuery.ListInvitations(restaurantId, atMillis, Query.MAX_LIMIT, null);
    for (AccountQuery.FoundInvitations.Item open : accounts.invitations(newest).items()) {
      AccessEntry entry = new AccessEntry(AccessKind.INVITATION, open.id(), restaurantId);
      add(entry, null, open.link().job(), open.link().issuer(), null);
    }
  }

  private void addWebhooks(@Nullable String restaurantId) throws Outdated {
    for (Webhook webhook : WebhookStorageSchema.in(committed).of(restaurantId)) {
      if (webhook.canBeSwitched()) {
        add(webhook.accessEntry(), webhook.url(), null, webhook.owner(), webhook.createdAtMillis());
      }
    }
  }

  private void addSubscriptions(String restaurantId) throws Outdated {
    ContactReader contacts = new ContactReader(facts);
    for (SetSubscription each : contacts.ofKitchen(restaurantId)) {
      Optional<Viewer> viewer = contacts.subscriber(each);
      if (viewer.isPresent() && facts.permits(viewer.get(), Permission.COOK, restaurantId)) {
        AccessEntry entry = new AccessEntry(AccessKind.PUSH_SUBSCRIPTION, each.id(), restaurantId);
        add(entry, nameOf(each.person()), null, each.person(), each.atMillis());
      }
    }
  }

  /**
   * The entry itself may know its maker and its time. They count if it has no grant. A webhook
   * always shows its own time, and never its maker: an older one names the owner of its time, who
   * need not be the one who added it.
   */
  private void add(
      AccessEntry entry,
      @Nullable String name,
      @Nullable StaffRole job,
      @Nullable String maker,
      @Nullable Long madeAtMillis)
      throws Outdated {
    Grant grant = history.grantOf(entry);
    boolean isWebhook = entry.kind() == AccessKind.WEBHOOK;
    items.add(
        new ListAccess.Item(
            entry,
            name,
            job,
            nameOf(grant.by() != null || isWebhook ? grant.by() : maker),
            grant.atMillis() == null || isWebhook ? madeAtMillis : grant.atMillis(),
            nameOf(grant.keptBy()),
            grant.responsibleAccount(maker),
            history.reasonsToCheck(grant, entry, maker)));
  }

  private @Nullable String nameOf(@Nullable String id) throws Outdated {
    return id == null ? null : facts.nameOf(id).orElse(null);
  }
}

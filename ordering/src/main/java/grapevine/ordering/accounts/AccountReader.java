package grapevine.ordering.accounts;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.ordering.Answer;
import grapevine.ordering.IndexEntry;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.OperationKind;
import grapevine.ordering.accounts.AccountStorageSchema.AccountFact;
import grapevine.ordering.accounts.AccountStorageSchema.NameFact;
import grapevine.ordering.accounts.AccountStorageSchema.OwnedRestaurantsFact;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CursorCodec;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.RowIndex;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads accounts, their sessions and their restaurants from one committed state. */
public record AccountReader(CommittedState committed, FactReader facts) {
  /**
   * The most rows that one page looks at. So a page can be shorter than its limit, although more
   * pages follow.
   */
  private static final int ROWS_MAX = 2_000;

  public Answer answer(AccountQuery<?> query) throws CommittedState.Outdated {
    if (query instanceof AccountQuery.GetName get) {
      return facts.name(get.kind(), get.name());
    }
    if (query instanceof AccountQuery.GetSession get) {
      return session(get);
    }
    if (query instanceof AccountQuery.FindAccount find) {
      return new AccountQuery.FoundAccount(named(find.name()).orElse(null));
    }
    if (query instanceof AccountQuery.ListAccounts list) {
      return list(list);
    }
    if (query instanceof AccountQuery.GetOwner get) {
      return new AccountQuery.FoundOwner(
          get.restaurantId(), facts.ownerOf(get.restaurantId()).orElse(null));
    }
    if (query instanceof AccountQuery.ListStaff list) {
      return staff(list.restaurantId());
    }
    if (query instanceof AccountQuery.GetLink get) {
      return link(get);
    }
    if (query instanceof AccountQuery.ListInvitations list) {
      return invitations(list);
    }
    String accountId = ((AccountQuery.GetOwnedRestaurants) query).accountId();
    OwnedRestaurantsFact owned =
        facts
            .find(AccountStorageSchema.ownedKey(accountId), OwnedRestaurantsFact.class)
            .orElse(OwnedRestaurantsFact.NONE);
    return new AccountQuery.FoundOwnedRestaurants(accountId, List.copyOf(owned.restaurantIds()));
  }

  /** It can be a deleted account. */
  public Optional<Account> named(String name) throws CommittedState.Outdated {
    Optional<UniqueName> unique = UniqueName.parse(name);
    if (unique.isEmpty()) {
      return Optional.empty();
    }
    Optional<NameFact> named = facts.named(NameKind.ACCOUNT, unique.get());
    if (named.isEmpty()) {
      return Optional.empty();
    }
    // A name can be registered without an account, or as a second name of an account's owner.
    // Nobody can log in with such a name.
    return facts
        .account(named.get().owner())
        .filter(account -> account.name().equals(named.get().name()));
  }

  /**
   * The person of a session, with today's rights. Empty if the session or its account has ended.
   */
  public Optional<Viewer> viewer(String accountId, String sessionId, Integer passwordTurn)
      throws CommittedState.Outdated {
    AccountQuery.FoundSession found =
        session(new AccountQuery.GetSession(sessionId, accountId, passwordTurn));
    if (Tablet.isId(accountId)) {
      return Optional.of(new Viewer(accountId, accountId, Role.CUSTOMER, found.rights()))
          .filter(tablet -> found.role() != null && !found.ended());
    }
    return facts
        .account(accountId)
        .filter(account -> !account.deleted() && !found.ended())
        .map(
            account -> new Viewer(account.customerId(), accountId, account.role(), found.rights()));
  }

  private AccountQuery.FoundSession session(AccountQuery.GetSession get)
      throws CommittedState.Outdated {
    if (Tablet.isId(get.accountId())) {
      Tablet tablet = facts.tablet(get.accountId()).orElse(null);
      if (tablet == null) {
        return new AccountQuery.FoundSession(false, null, null);
      }
      boolean isRemoved = tablet.removed() || isEnded(get);
      return !isRemoved
              && tablet.<CommittedState.Outdated>hasEnded(get.accountId(), facts::remembered)
          ? AccountQuery.FoundSession.KIT_REVOKED
          : new AccountQuery.FoundSession(isRemoved, Role.CUSTOMER, tablet.rights());
    }
    Optional<Account> account = facts.account(get.accountId()).filter(found -> !found.deleted());
    AccountGrants standing = account.map(Account::standingOrFirst).orElse(AccountGrants.FIRST);
    return new AccountQuery.FoundSession(
        isEnded(get)
            || standing.hasEnded(get.sessionId(), get.passwordTurn())
            || RestoreMark.<CommittedState.Outdated>hasEnded(get.sessionId(), facts::remembered),
        account.map(Account::role).orElse(null),
        AccountPermissions.of(standing, facts));
  }

  public AccountQuery.FoundStaff staff(String restaurantId) throws CommittedState.Outdated {
    List<Employee> staff = new ArrayList<>();
    AccountStorageSchema.StaffFact fact =
        facts
            .find(AccountStorageSchema.staffKey(restaurantId), AccountStorageSchema.StaffFact.class)
            .orElse(AccountStorageSchema.StaffFact.NONE);
    for (String id : fact.accountIds()) {
      Account account = facts.account(id).orElseThrow();
      staff.add(
          new Employee(
              id,
              account.name(),
              account.standingOrFirst().jobs().get(restaurantId),
              account.secondFactor().isPresent()));
    }
    staff.sort(Comparator.comparing(Employee::name, String.CASE_INSENSITIVE_ORDER));
    return new AccountQuery.FoundStaff(staff);
  }

  private Answer link(AccountQuery.GetLink get) throws CommittedState.Outdated {
    OneTimeLink link =
        facts
            .find(AccountStorageSchema.linkKey(get.linkId()), AccountStorageSchema.LinkFact.class)
            .map(AccountStorageSchema.LinkFact::link)
            .orElse(null);
    Optional<Account> account =
        link == null || link.accountId() == null
            ? Optional.empty()
            : facts.account(link.accountId());
    return new AccountQuery.FoundLink(
        link,
        OneTimeLink.<CommittedState.Outdated>usable(get.linkId(), get.atMillis(), facts::find)
            .filter(usable -> !usable.isFromFuture(get.atMillis()))
            .isPresent(),
        account.map(Account::name).orElse(null));
  }

  public AccountQuery.FoundInvitations invitations(AccountQuery.ListInvitations list)
      throws CommittedState.Outdated {
    long key = IndexKeys.of(AccountStorageSchema.invitationsKey(list.restaurantId()));
    ListCursor after = CursorCodec.decode(list.cursor());
    List<AccountQuery.FoundInvitations.Item> found = new ArrayList<>();
    int looked = 0;
    for (OperationRow row :
        committed.newest(RowIndex.AUDIENCE, key, OperationKind.FACT, after, ROWS_MAX + 1)) {
      String id = AccountStorageSchema.linkOf(Fact.keyIn(row));
      Optional<OneTimeLink> link =
          OneTimeLink.<CommittedState.Outdated>usable(id, list.atMillis(), facts::find);
      if (looked++ == ROWS_MAX || (link.isPresent() && found.size() == list.limit())) {
        return new AccountQuery.FoundInvitations(found, CursorCodec.encode(after));
      }
      link.ifPresent(open -> found.add(new AccountQuery.FoundInvitations.Item(id, open)));
      after = ListCursor.at(row);
    }
    return new AccountQuery.FoundInvitations(found, null);
  }

  private boolean isEnded(AccountQuery.GetSession get) throws CommittedState.Outdated {
    Hash128 callId = Session.endCallId(get.sessionId());
    return committed.operation(callId.toCallId()).isPresent();
  }

  private Answer list(AccountQuery.ListAccounts list) throws CommittedState.Outdated {
    String all = list.pattern() == null || list.pattern().isBlank() ? "*" : list.pattern();
    NameWildcardPattern pattern = new NameWildcardPattern(all);
    Predicate<Account> matches = account -> pattern.matches(account.name());
    return new AccountQuery.FoundAccounts(
        search(matches, list.cursor(), list.limit(), ROWS_MAX).page());
  }

  /** A page of accounts, and the number of accounts scanned to fill it. */
  public record SearchResult(AccountPage page, int looked) {}

  /** The newest accounts that are wanted, without the hashes of their passwords. */
  public SearchResult search(Predicate<Account> isWanted, String cursor, int limit, int looksMax)
      throws CommittedState.Outdated {
    ListCursor after = CursorCodec.decode(cursor);
    List<Account> found = new ArrayList<>();
    int looked = 0;
    for (OperationRow row :
        committed.newest(
            RowIndex.SUBJECT, IndexEntry.ACCOUNTS, OperationKind.FACT, after, looksMax + 1)) {
      if (looked == looksMax || found.size() == limit) {
        return new SearchResult(new AccountPage(found, CursorCodec.encode(after)), looked);
      }
      looked++;
      after = ListCursor.at(row);
      Account account = accountIn(row);
      if (isWanted.test(account)) {
        found.add(account.withoutHash());
      }
    }
    return new SearchResult(new AccountPage(found, null), looked);
  }

  public static Account accountIn(OperationRow row) {
    Fact fact = Json.readOwn(row.body().bytes(), Fact.class);
    String id = AccountStorageSchema.accountOf(fact.key()).orElseThrow();
    byte[] value = Json.bytes(fact.value());
    return Json.readOwn(value, AccountFact.class).toAccount(id);
  }
}

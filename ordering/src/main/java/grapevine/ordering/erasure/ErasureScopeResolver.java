package grapevine.ordering.erasure;

import grapevine.common.Hash128;
import grapevine.ordering.Answer;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ErasedValues;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.AccountReader;
import grapevine.ordering.accounts.AccountStorageSchema;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.state.CommittedState;
import grapevine.protocol.CallId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Resolves an account name, an id or a list of orders that an operator has entered to an {@link
 * ErasureScope}.
 */
record ErasureScopeResolver(FactReader facts) {
  Answer answer(ErasureQuery.FindScope find) throws CommittedState.Outdated {
    return find.account() == null ? ofOrders(find) : ofAccount(find.account());
  }

  /** The id comes first, because anybody can choose a name that looks like one. */
  private Answer ofAccount(String idOrName) throws CommittedState.Outdated {
    Optional<Account> account = facts.account(idOrName);
    if (account.isEmpty()) {
      account = new AccountReader(facts.committed(), facts).named(idOrName);
    }
    return account.isEmpty()
        ? new Answer.NotFound("ACCOUNT_UNKNOWN", "No account has this name or id.")
        : new ErasureQuery.FoundScope(ErasureScope.ofAccount(account.get().id()));
  }

  private Answer ofOrders(ErasureQuery.FindScope find) throws CommittedState.Outdated {
    Set<String> orders = new TreeSet<>(find.orderIds());
    Set<String> callers = new TreeSet<>();
    Set<String> guests = new TreeSet<>();
    Set<String> accounts = new TreeSet<>();
    for (String id : find.orderIds()) {
      PlaceOrder placed = placed(id).orElse(null);
      if (placed == null) {
        return new Answer.NotFound("ORDER_UNKNOWN", "No order has the id " + id + ".");
      }
      String customer = placed.customerId();
      // All erased orders have the same customer.
      if (find.wholeCustomer() && !customer.equals(ErasedValues.CUSTOMER)) {
        Optional<String> account = accountOf(customer);
        Set<String> persons = placed.isOfCaller() ? callers : guests;
        account.ifPresentOrElse(accounts::add, () -> persons.add(customer));
      }
    }
    // A caller's id is made from the phone number, and a scope is kept for ever.
    new PersonalRowFinder(
            new ErasureScope(null, List.copyOf(callers), null, null), facts.committed())
        .eachOrder(
            order -> {
              orders.add(DerivedIds.orderId(Hash128.of(order.callId())));
              return orders.size() <= ErasureScope.IDS_MAX;
            });
    if (accounts.size() > 1) {
      return invalid(
          "These orders belong to several accounts. Enter the orders of one account at a time.");
    }
    if (orders.size() > ErasureScope.IDS_MAX) {
      return invalid(
          "These telephone customers have more than 1,000 orders. Erase some of the orders by their ids first.");
    }
    String account = accounts.stream().findFirst().orElse(null);
    return new ErasureQuery.FoundScope(
        new ErasureScope(account, List.copyOf(guests), List.copyOf(orders), null));
  }

  private Optional<PlaceOrder> placed(String orderId) throws CommittedState.Outdated {
    Optional<CallId> callId = DerivedIds.callIdOf(orderId);
    return callId.isEmpty()
        ? Optional.empty()
        : facts.committed().operation(callId.get()).flatMap(row -> row.as(PlaceOrder.class));
  }

  private Optional<String> accountOf(String customerId) throws CommittedState.Outdated {
    Optional<String> own = facts.account(customerId).map(Account::id);
    return own.isPresent()
        ? own
        : facts
            .find(AccountStorageSchema.guestKey(customerId), AccountStorageSchema.GuestFact.class)
            .map(AccountStorageSchema.GuestFact::accountId);
  }

  private static Answer invalid(String detail) {
    return new Answer.Invalid("FIELD_INVALID", "/orderIds", detail);
  }
}

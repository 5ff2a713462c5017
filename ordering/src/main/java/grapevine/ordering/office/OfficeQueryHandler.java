package grapevine.ordering.office;

import grapevine.ordering.Answer;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.AccountGrants;
import grapevine.ordering.accounts.AccountReader;
import grapevine.ordering.accounts.CourierApproval;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.StaffRole;
import grapevine.ordering.office.OfficeQuery.OrderResults;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderPage;
import grapevine.ordering.orders.OrderQueryHandler;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.orders.ReceiptNumbers;
import grapevine.ordering.places.OpenDataReader;
import grapevine.ordering.restaurants.BuiltInCatalogue;
import grapevine.ordering.restaurants.Restaurant;
import grapevine.ordering.restaurants.RestaurantProfile;
import grapevine.ordering.restaurants.RestaurantReader;
import grapevine.ordering.restaurants.RestaurantSearchEntry;
import grapevine.ordering.restaurants.RestaurantsWithProfile;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.RowIndex;
import grapevine.ordering.text.SearchTerm;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Answers the operators' queries from one committed state. */
public record OfficeQueryHandler(
    CommittedState committed,
    FactReader facts,
    OrderQueryHandler orders,
    RestaurantReader kitchens,
    RestaurantsWithProfile profiled,
    BuiltInCatalogue catalogue) {
  /** The most restaurants or accounts that one page looks at. */
  private static final int LOOKS_MAX = 1_000;

  /** Stands for all restaurants, where they share one list. */
  private static final String ALL = "";

  public Answer answer(OfficeQuery<?> query) throws CommittedState.Outdated {
    if (query instanceof OfficeQuery.SearchRestaurants seek) {
      return restaurants(seek);
    }
    if (query instanceof OfficeQuery.SearchAccounts seek) {
      return accounts(seek);
    }
    if (query instanceof OfficeQuery.SearchOrders seek) {
      return matching(seek);
    }
    if (query instanceof OfficeQuery.ListPaymentIssues list) {
      return new PaymentIssueReader(committed, orders).cases(list);
    }
    if (query instanceof OfficeQuery.ListAuditLog list) {
      return new AuditLogReader(committed, facts, kitchens).page(list);
    }
    if (query instanceof OfficeQuery.ListReconciliations list) {
      return new PaymentIssueReader(committed, orders).comparisons(list);
    }
    OfficeQuery.SearchStuckOrders seek = (OfficeQuery.SearchStuckOrders) query;
    return new StuckOrders(committed, orders, seek)
        .page(seek.reason() == StuckReason.UNANSWERED ? only(ALL) : restaurantIds(), seek.cursor());
  }

  private Answer restaurants(OfficeQuery.SearchRestaurants seek) throws CommittedState.Outdated {
    SearchTerm text = new SearchTerm(seek.text());
    List<OfficeQuery.RestaurantResult> found = new ArrayList<>();
    int looked = 0;
    for (String id :
        restaurantIds().tailSet(Objects.requireNonNullElse(seek.cursor(), ALL), true)) {
      Optional<Restaurant> restaurant = kitchens.card(id).map(RestaurantSearchEntry::restaurant);
      // The ids include those of newer states and of replaced updates. They must not show.
      if (restaurant.isEmpty()) {
        continue;
      }
      if (looked == LOOKS_MAX || found.size() == Query.DEFAULT_LIMIT) {
        return new OfficeQuery.RestaurantResults(found, id, looked);
      }
      looked++;
      if (id.equals(seek.text()) || matches(text, restaurant.get().shownProfile())) {
        found.add(entry(restaurant.get()));
      }
    }
    return new OfficeQuery.RestaurantResults(found, null, looked);
  }

  private static boolean matches(SearchTerm text, RestaurantProfile profile) {
    return text.matches(
        profile.name() + " " + Objects.toString(profile.address(), ""),
        profile.phone(),
        Objects.toString(profile.postcode(), null));
  }

  private OfficeQuery.RestaurantResult entry(Restaurant restaurant) throws CommittedState.Outdated {
    RestaurantProfile profile = restaurant.shownProfile();
    Optional<String> ownerId = facts.ownerOf(restaurant.id());
    Optional<Account> owner = ownerId.isEmpty() ? Optional.empty() : facts.account(ownerId.get());
    return new OfficeQuery.RestaurantResult(
        restaurant.id(),
        profile.name(),
        profile.address(),
        profile.postcode(),
        profile.phone(),
        restaurant.isListed(),
        owner.map(Account::name).orElse(null));
  }

  private Answer accounts(OfficeQuery.SearchAccounts seek) throws CommittedState.Outdated {
    SearchTerm text = new SearchTerm(seek.text());
    Predicate<Account> isWanted =
        account ->
            !account.deleted()
                && has(account, seek.approval())
                && text.matches(account.name(), null, null);
    AccountReader.SearchResult found =
        new AccountReader(committed, facts)
            .search(isWanted, seek.cursor(), Query.DEFAULT_LIMIT, LOOKS_MAX);
    return new OfficeQuery.AccountResults(found.page(), found.looked());
  }

  /** A restaurant's own driver works without approval, and so does not wait for one. */
  private static boolean has(Account account, CourierApproval approval) {
    AccountGrants standing = account.standingOrFirst();
    return approval == null
        || (account.role() == Role.COURIER
            && standing.approval() == approval
            && !(approval == CourierApproval.WAITING
                && standing.jobs().containsValue(StaffRole.DRIVER)));
  }

  /** An order's id or its long receipt number finds it at once, however old it is. */
  private Answer matching(OfficeQuery.SearchOrders seek) throws CommittedState.Outdated {
    Optional<OrderReader.Found> byId = orders.find(seek.text());
    if (byId.isPresent()) {
      return new OrderResults(new OrderPage(List.of(byId.get().order()), null), 1, 0);
    }
    Optional<Long> idPrefix =
        ReceiptNumbers.parse(seek.text()).map(ReceiptNumbers.Sought::idPrefix);
    if (idPrefix.isPresent()) {
      List<Order> numbered = orders.withIdPrefix(idPrefix.get());
      return new OrderResults(new OrderPage(numbered, null), numbered.size(), 0);
    }
    return new OrderMatcher(committed, orders, seek)
        .page(
            seek.restaurantId() == null ? restaurantIds() : only(seek.restaurantId()),
            seek.cursor());
  }

  /** Without those that come from the map, until they have a profile or an order. */
  private NavigableSet<String> restaurantIds() throws CommittedState.Outdated {
    NavigableSet<String> ids = new TreeSet<>(catalogue.restaurantIds());
    ids.addAll(profiled.ids(committed));
    ids.addAll(committed.cached("map-restaurants-with-orders", this::fromMapWithOrders));
    return ids;
  }

  /** It skips those with a profile, so that their orders do not make it read the map again. */
  private List<String> fromMapWithOrders() throws CommittedState.Outdated {
    Collection<String> skipped = profiled.ids(committed);
    List<String> ids = new ArrayList<>();
    for (String id : new OpenDataReader(committed).restaurantIds()) {
      if (!skipped.contains(id) && committed.isAny(RowIndex.AUDIENCE, IndexKeys.ofRestaurant(id))) {
        ids.add(id);
      }
    }
    return List.copyOf(ids);
  }

  private static NavigableSet<String> only(String restaurantId) {
    return new TreeSet<>(List.of(restaurantId));
  }
}

package grapevine.ordering.payments;

import grapevine.ordering.ForcedFacts;
import grapevine.ordering.Subjects;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.ListedFact;
import grapevine.ordering.state.Listing;
import grapevine.protocol.CallId;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A fact: the {@link MoneyCase}s of one order. It is listed while one of them needs a person.
 *
 * @param restaurantId null if the book does not know the order
 * @param sinceMillis since when it has been listed
 * @param tickedOff the ids of the cases that somebody has dealt with
 */
public record OrderCases(
    String orderId,
    String restaurantId,
    long sinceMillis,
    List<MoneyCase> cases,
    List<String> tickedOff)
    implements ListedFact {
  /** An order with so many has the attention that it needs. */
  static final int CASES_MAX = 50;

  public OrderCases {
    cases = List.copyOf(cases);
    tickedOff = List.copyOf(tickedOff);
  }

  public static String key(String orderId) {
    return ForcedFacts.key("money-cases", orderId);
  }

  public List<MoneyCase> open() {
    return cases.stream().filter(each -> !tickedOff.contains(each.id())).toList();
  }

  @Override
  public List<Listing> listings(CallId row) {
    if (open().isEmpty()) {
      return List.of();
    }
    ListCursor place = new ListCursor(sinceMillis, row);
    Listing ofAll = new Listing(Subjects.ofMoneyCases(), place, 0, null);
    return restaurantId == null
        ? List.of(ofAll)
        : List.of(ofAll, new Listing(Subjects.ofMoneyCases(restaurantId), place, 0, null));
  }

  /** A case that has gone loses its tick, so it needs a person again if it comes back. */
  OrderCases replacing(Predicate<MoneyCase> old, List<MoneyCase> found, long atMillis) {
    List<MoneyCase> next =
        Stream.concat(found.stream(), cases.stream().filter(old.negate()))
            .limit(CASES_MAX)
            .toList();
    return new OrderCases(
        orderId,
        restaurantId,
        open().isEmpty() ? atMillis : sinceMillis,
        next,
        next.stream().map(MoneyCase::id).filter(tickedOff::contains).toList());
  }

  OrderCases ticked(String id) {
    return new OrderCases(
        orderId,
        restaurantId,
        sinceMillis,
        cases,
        Stream.concat(tickedOff.stream(), Stream.of(id)).toList());
  }
}

package grapevine.ordering.office;

import grapevine.ordering.Answer;
import grapevine.ordering.Query;
import grapevine.ordering.Subjects;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderAnswers;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.payments.Comparison;
import grapevine.ordering.payments.OrderCases;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.ListRange;
import grapevine.ordering.state.Listing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the money that needs a person, and the comparisons. It shows nothing of any customer. */
record MoneyReader(CommittedState committed, OrderAnswers orders) {
  Answer cases(OfficeQuery.ListCases query) throws CommittedState.Outdated {
    List<Listing> page =
        page(
            query.restaurantId() == null
                ? Subjects.ofMoneyCases()
                : Subjects.ofMoneyCases(query.restaurantId()),
            query.cursor());
    List<OfficeQuery.Troubled> items = new ArrayList<>();
    for (Listing entry : shown(page)) {
      items.add(troubled(committed.fact(entry, OrderCases.class)));
    }
    return new OfficeQuery.FoundCases(items, next(page));
  }

  Answer comparisons(OfficeQuery.ListComparisons query) throws CommittedState.Outdated {
    List<Listing> page = page(Subjects.ofComparisons(), query.cursor());
    List<OfficeQuery.Compared> items = new ArrayList<>();
    for (Listing entry : shown(page)) {
      Comparison found = committed.fact(entry, Comparison.class);
      Action action =
          committed
              .fact(Action.key(Comparison.task(found.account()).id()), Action.class)
              .orElseThrow();
      boolean isTaken = action.state() == Action.State.TAKEN;
      items.add(
          new OfficeQuery.Compared(
              found.account(),
              found.last(),
              isTaken || found.running() != null ? null : action.dueAtMillis(),
              action.failures() > 0 ? action.note() : null));
    }
    return new OfficeQuery.FoundComparisons(items, next(page));
  }

  private OfficeQuery.Troubled troubled(OrderCases cases) throws CommittedState.Outdated {
    Optional<Order> order = orders.find(cases.orderId()).map(OrderReader.Found::order);
    return new OfficeQuery.Troubled(
        cases.orderId(),
        order.map(Order::restaurantId).orElse(cases.restaurantId()),
        order.map(Order::restaurantName).orElse(null),
        order.map(Order::unpaidPence).orElse(0L),
        cases.sinceMillis(),
        cases.open());
  }

  /** One more than is shown, to know whether more follow. */
  private List<Listing> page(long list, String cursor) throws CommittedState.Outdated {
    ListRange range = new ListRange(list, ListCursor.decodeOrStart(cursor), Long.MIN_VALUE, true);
    return committed.listed(range, Query.DEFAULT_LIMIT + 1);
  }

  private static List<Listing> shown(List<Listing> page) {
    return page.subList(0, Math.min(page.size(), Query.DEFAULT_LIMIT));
  }

  private static String next(List<Listing> page) {
    return page.size() > Query.DEFAULT_LIMIT
        ? page.get(Query.DEFAULT_LIMIT - 1).place().encode()
        : null;
  }
}

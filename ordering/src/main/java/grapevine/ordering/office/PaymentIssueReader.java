package grapevine.ordering.office;

import grapevine.ordering.Answer;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.Query;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderQueryHandler;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.payments.OrderPaymentIssues;
import grapevine.ordering.payments.Reconciliation;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CursorCodec;
import grapevine.ordering.state.WorkListEntry;
import grapevine.ordering.state.WorkListRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads payment issues and reconciliation reports for operators. The results contain no customer
 * data.
 */
record PaymentIssueReader(CommittedState committed, OrderQueryHandler orders) {
  Answer cases(OfficeQuery.ListPaymentIssues query) throws CommittedState.Outdated {
    List<WorkListEntry> page =
        page(
            query.restaurantId() == null
                ? IndexKeys.ofMoneyCases()
                : IndexKeys.ofMoneyCases(query.restaurantId()),
            query.cursor());
    List<OfficeQuery.OrderWithIssues> items = new ArrayList<>();
    for (WorkListEntry entry : shown(page)) {
      items.add(troubled(committed.fact(entry, OrderPaymentIssues.class)));
    }
    return new OfficeQuery.FoundPaymentIssues(items, next(page));
  }

  Answer comparisons(OfficeQuery.ListReconciliations query) throws CommittedState.Outdated {
    List<WorkListEntry> page = page(IndexKeys.ofComparisons(), query.cursor());
    List<OfficeQuery.ReconciliationStatus> items = new ArrayList<>();
    for (WorkListEntry entry : shown(page)) {
      Reconciliation found = committed.fact(entry, Reconciliation.class);
      Action action =
          committed
              .fact(Action.key(Reconciliation.task(found.account()).id()), Action.class)
              .orElseThrow();
      boolean isTaken = action.state() == Action.State.TAKEN;
      items.add(
          new OfficeQuery.ReconciliationStatus(
              found.account(),
              found.last(),
              isTaken || found.running() != null ? null : action.dueAtMillis(),
              action.failures() > 0 ? action.note() : null));
    }
    return new OfficeQuery.FoundReconciliations(items, next(page));
  }

  private OfficeQuery.OrderWithIssues troubled(OrderPaymentIssues cases)
      throws CommittedState.Outdated {
    Optional<Order> order = orders.find(cases.orderId()).map(OrderReader.Found::order);
    return new OfficeQuery.OrderWithIssues(
        cases.orderId(),
        order.map(Order::restaurantId).orElse(cases.restaurantId()),
        order.map(Order::restaurantName).orElse(null),
        order.map(Order::unpaidPence).orElse(0L),
        cases.sinceMillis(),
        cases.open(),
        order.map(Order::test).orElse(null));
  }

  /** One more than is shown, to know whether more follow. */
  private List<WorkListEntry> page(long list, String cursor) throws CommittedState.Outdated {
    WorkListRange range = new WorkListRange(list, CursorCodec.decode(cursor), Long.MIN_VALUE, true);
    return committed.listed(range, Query.DEFAULT_LIMIT + 1);
  }

  private static List<WorkListEntry> shown(List<WorkListEntry> page) {
    return page.subList(0, Math.min(page.size(), Query.DEFAULT_LIMIT));
  }

  private static String next(List<WorkListEntry> page) {
    return page.size() > Query.DEFAULT_LIMIT
        ? CursorCodec.encode(page.get(Query.DEFAULT_LIMIT - 1).place())
        : null;
  }
}

package grapevine.ordering.payments;

import grapevine.ordering.IndexKeys;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.outbox.Task;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.WorkListEntry;
import grapevine.ordering.state.WorkListRange;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Finds the payments that still need the provider: open pages, holds and unfinished refunds. */
@NullMarked
public final class OpenPayments {
  private static final int ACTIONS_MAX = 2_000;

  private OpenPayments() {}

  /**
   * Only those with real money that the provider knows. In a very long outbox, it may miss some.
   */
  public static List<Payment> in(CommittedState state) throws CommittedState.Outdated {
    List<Payment> open = new ArrayList<>();
    for (long list : List.of(IndexKeys.ofWantedActions(), IndexKeys.ofTakenActions())) {
      for (WorkListEntry entry : state.listed(WorkListRange.all(list), ACTIONS_MAX)) {
        Task task = state.fact(entry, Action.class).task();
        if (task.kind() == Task.Kind.PAYMENT) {
          state
              .fact(Payment.key(task.subject()), Payment.class)
              .filter(payment -> payment.statement() != null && payment.checkout().test() == null)
              .ifPresent(open::add);
        }
      }
    }
    return open;
  }
}

package grapevine.ordering.erasure;

import grapevine.common.Hash128;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedStorageSchema;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.OperationKind;
import grapevine.ordering.orders.OrderStorageSchema;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.Redaction;
import grapevine.ordering.vouchers.VoucherCodeNormalizer;
import grapevine.ordering.vouchers.VoucherStorageSchema;
import grapevine.protocol.MemberId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Finds the rows related to an order that can contain personal data, except the order's own row.
 */
final class OrderRowFinder {
  private OrderRowFinder() {}

  /** Retention asks this for every order, so rows are parsed only if their text calls for it. */
  static List<OperationRow> of(OperationRow order, CommittedState state)
      throws CommittedState.Outdated {
    String id = DerivedIds.orderId(Hash128.of(order.callId()));
    List<RowPager> lists = new ArrayList<>(List.of(PersonalRowFinder.messagesOf(id, state)));
    List<String> facts =
        new ArrayList<>(
            List.of(
                ForcedStorageSchema.decisionKey(order.callId()),
                OrderStorageSchema.reservationKey(id),
                Payment.key(id)));
    List<OperationRow> events = new ArrayList<>();
    boolean isTold = order.mentions("announced");
    for (OperationRow event :
        state.ofSubject(IndexKeys.ofOrder(order.callId()), OperationKind.ORDER_EVENT)) {
      isTold |= event.mentions("start-telling");
      // Two orders can have the same first half of their call ids.
      if (Redaction.changes(event) && event.mentions(id)) {
        events.add(event);
        if (event.dot().origin().equals(MemberId.FORCED)) {
          facts.add(ForcedStorageSchema.decisionKey(event.callId()));
        }
      }
    }
    if (isTold) {
      lists.add(RowPager.listed(state, RowsByPerson.by(id)));
      lists.add(PersonalRowFinder.factsOf(id, state));
    }
    Optional<PlaceOrder> call =
        !order.isErased()
                && (order.mentions("byTelephone")
                    || order.mentions("caller")
                    || mayCountNumber(order))
            ? order.as(PlaceOrder.class).filter(placed -> callerOf(placed) != null)
            : Optional.empty();
    // A caller's id is made from the phone number.
    if (call.isPresent()) {
      String caller = callerOf(call.get());
      VoucherCodeNormalizer.parse(Objects.toString(call.get().voucher(), ""))
          .ifPresent(code -> facts.add(VoucherStorageSchema.usesKey(code, caller)));
      for (String offerId : call.get().offerClaims().uses().keySet()) {
        facts.add(VoucherStorageSchema.usesKey(offerId, caller));
      }
      lists.add(PersonalRowFinder.factsOf(caller, state));
    }
    List<OperationRow> rows = new ArrayList<>();
    PersonalRowFinder.each(lists, rows::add);
    for (String key : facts) {
      state.operation(Fact.callId(key)).ifPresent(rows::add);
    }
    // The events come last, because their decisions are found through them.
    rows.addAll(events);
    return rows;
  }

  private static boolean mayCountNumber(OperationRow order) {
    return order.mentions("source") && order.mentions("\"offers\":[{");
  }

  private static String callerOf(PlaceOrder order) {
    if (order.source() != null && order.source().number() != null) {
      return order.source().number();
    }
    return order.isOfCaller() ? order.customerId() : order.offerClaims().caller();
  }
}

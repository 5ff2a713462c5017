package grapevine.ordering.deliveries;

import grapevine.ordering.Answer;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.OperationKind;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.orders.CourierEarnings;
import grapevine.ordering.orders.OpenOrderLists;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderFieldVisibility;
import grapevine.ordering.orders.OrderPage;
import grapevine.ordering.orders.OrderPermissions;
import grapevine.ordering.orders.OrderProgress;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderQueryHandler;
import grapevine.ordering.orders.OrderReader.Found;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CursorCodec;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.RowIndex;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lists couriers' deliveries and delivery offers. To build a page of deliveries, the handler reads
 * only the orders on that page.
 */
public record DeliveryQueryHandler(
    OpenOrderLists lists, OrderQueryHandler orders, OfferAreaReader areas, FactReader facts) {
  public Answer answer(DeliveryQuery<?> query) throws CommittedState.Outdated {
    if (query instanceof DeliveryQuery.GetClaim get) {
      return claim(get);
    }
    if (query instanceof DeliveryQuery.GetCourierApproval get) {
      return new DeliveryQuery.FoundCourierApproval(
          facts.account(get.courier()).map(it -> it.standingOrFirst().approval()).orElse(null));
    }
    if (query instanceof DeliveryQuery.GetCourierPay get) {
      return pay(get);
    }
    if (query instanceof DeliveryQuery.ListOffers list) {
      return offers(list);
    }
    if (query instanceof DeliveryQuery.ListOffersNear list) {
      return areas.answer(list);
    }
    if (query instanceof DeliveryQuery.ListDelivered list) {
      return delivered(list);
    }
    return claimed((DeliveryQuery.ListClaimed) query);
  }

  private Answer claim(DeliveryQuery.GetClaim get) throws CommittedState.Outdated {
    Optional<Found> found = orders.find(get.orderId());
    if (found.isEmpty()) {
      return new Answer.NotFound("ORDER_UNKNOWN", "there is no order with this id");
    }
    Order order = found.get().order();
    OrderProgress.Claim claim = found.get().progress().claim();
    String claimant = claim == null ? null : claim.courier();
    return new DeliveryQuery.FoundClaim(
        get.orderId(),
        order.service(),
        found.get().exactStatus(),
        order.handedOver() == null ? claimant : order.courier(),
        new DeliveryClaimEligibility(
            order.restaurantId(), order.publicAtMillis(), order.handedOver() != null, claimant));
  }

  private Answer pay(DeliveryQuery.GetCourierPay get) throws CommittedState.Outdated {
    Optional<Found> found = orders.find(get.orderId());
    if (found.isEmpty()) {
      return OrderQueryHandler.unknown();
    }
    CourierEarnings earnings = new CourierEarnings(found.get().account());
    return new DeliveryQuery.FoundCourierPay(
        found.get().exactStatus(),
        earnings.offerTo(get.courier()).orElse(null),
        earnings.earned().stream()
            .filter(it -> it.courierId().equals(get.courier()))
            .findFirst()
            .orElse(null),
        earnings.latePickUpUntilMillis(get.courier()).orElse(null));
  }

  private Answer offers(DeliveryQuery.ListOffers list) throws CommittedState.Outdated {
    ListCursor after = CursorCodec.decode(list.cursor());
    String id = list.restaurantId();
    long key = id == null ? IndexKeys.ofDeliveries() : IndexKeys.ofOffers(id);
    return orders.page(
        lists.offers(key, list.atMillis(), after, list.limit() + 1),
        list.limit(),
        order ->
            Optional.of(order)
                .filter(offer -> list.own() != null || offer.publicAtMillis() <= list.atMillis())
                .map(OrderFieldVisibility.OFFER::show));
  }

  private Answer claimed(DeliveryQuery.ListClaimed list) throws CommittedState.Outdated {
    ListCursor after = CursorCodec.decode(list.cursor());
    return orders.page(
        lists.claimed(list.courier(), after, list.limit() + 1),
        list.limit(),
        order ->
            Optional.of(order)
                .filter(own -> OrderPermissions.isCarriedBy(own, list.courier(), list.rights()))
                .map(OrderFieldVisibility.COURIER::show));
  }

  private Answer delivered(DeliveryQuery.ListDelivered list) throws CommittedState.Outdated {
    List<OperationRow> rows =
        facts
            .committed()
            .newest(
                RowIndex.AUDIENCE,
                IndexKeys.ofDelivered(list.courier()),
                OperationKind.ORDER_EVENT,
                CursorCodec.decode(list.cursor()),
                list.limit() + 1);
    // By id, because driver and kitchen can both end a delivery in the same moment.
    Map<String, Order> page = new LinkedHashMap<>();
    for (OperationRow row : rows.subList(0, Math.min(list.limit(), rows.size()))) {
      Optional<OrderCommand> end =
          row.as(OrderCommand.class).filter(it -> list.courier().equals(it.deliveredBy()));
      if (end.isPresent()) {
        orders
            .find(end.get().orderId())
            .map(Found::order)
            .ifPresent(order -> page.put(order.id(), OrderFieldVisibility.OFFER.show(order)));
      }
    }
    String next =
        rows.size() > list.limit()
            ? CursorCodec.encode(ListCursor.at(rows.get(list.limit() - 1)))
            : null;
    return new OrderQuery.FoundOrders(new OrderPage(List.copyOf(page.values()), next));
  }
}

package grapevine.ordering.deliveries;

import grapevine.ordering.Answer;
import grapevine.ordering.Subjects;
import grapevine.ordering.answer.FactReader;
import grapevine.ordering.orders.OrderAnswers;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.orders.OrderReader.Found;
import grapevine.ordering.orders.WorkLists;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.ListCursor;
import java.util.Optional;

/** Lists the work of couriers. A page reads only the orders that it shows. */
public record DeliveryAnswers(
    WorkLists lists, OrderReader reader, OrderAnswers orders, AreaAnswers areas, FactReader facts) {
  public Answer answer(DeliveryQuery<?> query) throws CommittedState.Outdated {
    if (query instanceof DeliveryQuery.GetClaim get) {
      return claim(get);
    }
    if (query instanceof DeliveryQuery.ListOffers list) {
      return offers(list);
    }
    if (query instanceof DeliveryQuery.ListOffersNear list) {
      return areas.answer(list);
    }
    return claimed((DeliveryQuery.ListClaimed) query);
  }

  private Answer claim(DeliveryQuery.GetClaim get) throws CommittedState.Outdated {
    Optional<Found> order = reader.find(get.orderId());
    if (order.isEmpty()) {
      return new Answer.NotFound("ORDER_UNKNOWN", "there is no order with this id");
    }
    return new DeliveryQuery.FoundClaim(
        get.orderId(),
        order.get().order().service(),
        order.get().exactStatus(),
        facts.courierOf(get.orderId()).orElse(null));
  }

  private Answer offers(DeliveryQuery.ListOffers list) throws CommittedState.Outdated {
    ListCursor after = ListCursor.decodeOrStart(list.cursor());
    String id = list.restaurantId();
    long key = id == null ? Subjects.ofDeliveries() : Subjects.ofOffers(id);
    return orders.page(
        lists.offers(key, list.atMillis(), after, list.limit() + 1),
        list.limit(),
        order -> Optional.of(order.withoutDoor()));
  }

  private Answer claimed(DeliveryQuery.ListClaimed list) throws CommittedState.Outdated {
    ListCursor after = ListCursor.decodeOrStart(list.cursor());
    return orders.page(
        lists.claimed(list.courier(), after, list.limit() + 1),
        list.limit(),
        order -> Optional.of(order).filter(own -> list.courier().equals(own.courier())));
  }
}

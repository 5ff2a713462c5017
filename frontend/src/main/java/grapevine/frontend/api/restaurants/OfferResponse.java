package grapevine.frontend.api.restaurants;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.offers.DishSelection;
import grapevine.ordering.offers.ListRestaurantOffers;
import grapevine.ordering.offers.Offer;
import grapevine.ordering.offers.OfferConditions;
import grapevine.ordering.offers.Reward;
import grapevine.ordering.restaurants.StaffDishView;
import grapevine.ordering.text.WeeklyHoursParser;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An offer as API v1 shows it.
 *
 * @param used null for customers, and if the offer has no limit
 * @param notOnMenu the offer's dish ids and headings that the menu no longer has
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OfferResponse(
    String id,
    String name,
    String code,
    Reward reward,
    OfferConditions conditions,
    Map<String, List<List<String>>> hours,
    String hoursLine,
    boolean combines,
    boolean showsCode,
    boolean active,
    Boolean atCounter,
    Offer.Status status,
    Integer used,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> notOnMenu) {

  /** The offers that a shop lists on this day. */
  public static List<OfferResponse> forCustomers(
      ListRestaurantOffers.FoundRestaurantOffers found, BusinessDay today) {
    return found.items().stream()
        .filter(item -> item.isPublicOn(today))
        .map(item -> of(item.offer(), Offer.Status.ACTIVE, null, List.of()))
        .toList();
  }

  static OfferResponse forOwner(
      ListRestaurantOffers.Item item, List<StaffDishView> menu, BusinessDay today) {
    Offer offer = item.offer();
    return of(
        offer,
        offer.status(today, item.used()),
        offer.conditions().limit() == null ? null : item.used(),
        Stream.of(offer.reward().dishes(), offer.conditions().dishes())
            .flatMap(dishes -> notOnMenu(dishes, menu))
            .distinct()
            .toList());
  }

  /**
   * @param dishes may be null
   */
  static Stream<String> notOnMenu(DishSelection dishes, List<StaffDishView> menu) {
    return dishes == null
        ? Stream.empty()
        : Stream.concat(
            dishes.itemIds().stream()
                .filter(id -> menu.stream().noneMatch(dish -> dish.id().equals(id))),
            dishes.headings().stream()
                .filter(
                    name ->
                        menu.stream().noneMatch(dish -> name.equalsIgnoreCase(dish.category()))));
  }

  private static OfferResponse of(
      Offer offer, Offer.Status status, Integer used, List<String> notOnMenu) {
    Map<String, List<List<String>>> hours =
        offer.hours() == null ? null : offer.hours().toTemplate();
    return new OfferResponse(
        offer.id(),
        offer.name(),
        offer.code(),
        offer.reward(),
        offer.conditions(),
        hours,
        hours == null ? null : WeeklyHoursParser.written(hours),
        offer.combines(),
        offer.showsCode(),
        offer.active(),
        offer.atCounter(),
        status,
        used,
        notOnMenu);
  }
}

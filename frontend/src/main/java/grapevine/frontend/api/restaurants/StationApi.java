package grapevine.frontend.api.restaurants;

import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.restaurants.MenuSorting;
import grapevine.ordering.restaurants.RestaurantConfiguration;
import grapevine.ordering.restaurants.RestaurantEdit;
import grapevine.ordering.restaurants.RestaurantQuery;
import grapevine.ordering.restaurants.SetStations;
import grapevine.ordering.restaurants.StaffDishView;
import grapevine.ordering.restaurants.Stations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.NullMarked;

/** {@code /v1/restaurants/{id}/stations}: the kitchen's stations, and what each of them makes. */
@NullMarked
record StationApi(ClusterEndpointWrapper calls) {

  /**
   * @param dishes the station of each dish, for orders that do not say it themselves
   */
  private record Shown(
      String restaurantId,
      List<Stations.Station> stations,
      int lastId,
      Map<String, Integer> dishes) {}

  void addTo(Router router) {
    router
        .bind("getStations", calls.endpoint(StationApi::show))
        .bind("setStations", calls.repeatableWrite(StationApi::replace));
  }

  /**
   * Lets the categories that this edit renames keep their stations. A category is renamed if all
   * its earlier dishes come from one other category.
   */
  static CompletableFuture<?> followRenaming(
      ApiCallContext call, RestaurantConfiguration before, RestaurantEdit.SetMenu edit) {
    Map<String, String> categories = new TreeMap<>();
    before.dishes().forEach(dish -> categories.put(dish.id(), MenuSorting.key(dish.category())));
    Map<String, String> oldNames = new TreeMap<>();
    MenuSorting.byHeading(edit.dishes(), dish -> dish.dish().category())
        .forEach(
            (key, dishes) -> {
              List<String> old =
                  dishes.stream()
                      .map(dish -> categories.get(dish.itemId()))
                      .filter(Objects::nonNull)
                      .distinct()
                      .toList();
              if (old.size() == 1 && !old.get(0).equals(key)) {
                oldNames.put(dishes.get(0).dish().category(), old.get(0));
              }
            });
    if (oldNames.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    String id = before.restaurantId();
    return read(call, id)
        .thenCompose(
            stations ->
                stations.all().isEmpty()
                    ? CompletableFuture.completedFuture(null)
                    : call.update(
                        call.callIdOfStep("stations"),
                        call.requestHash(oldNames),
                        new SetStations(id, stations.afterRenaming(oldNames), call.nowMillis())));
  }

  private static CompletableFuture<Reply> show(ApiCallContext call) {
    String id = PathIds.restaurant(call.request());
    return CallerPermissions.require(call, Permission.COOK, id)
        .thenCompose(allowed -> read(call, id))
        .thenCompose(stations -> reply(call, id, stations));
  }

  private static CompletableFuture<Reply> replace(ApiCallContext call) {
    StationsRequest body = call.body(StationsRequest.class);
    String id = PathIds.restaurant(call.request());
    return RestaurantSettingsApi.kitchen(call, id, Permission.MANAGE)
        .thenCompose(
            kitchen ->
                read(call, id)
                    .thenApply(body::onto)
                    .thenCompose(
                        stations ->
                            call.update(body, new SetStations(id, stations, call.nowMillis())))
                    .thenCompose(written -> ApiCallContext.afterAWrite(read(call, id)))
                    .thenApply(
                        stations ->
                            stations.all().isEmpty()
                                ? withoutStations(id, stations)
                                : reply(kitchen, stations)));
  }

  private static CompletableFuture<Stations> read(ApiCallContext call, String id) {
    return call.level() < FeatureLevel.STATIONS
        ? CompletableFuture.completedFuture(Stations.NONE)
        : call.ask(new RestaurantQuery.GetStations(id)).thenApply(seen -> seen.answer().stations());
  }

  /** Every kitchen's device asks each minute, so the menu is read only if there are stations. */
  private static CompletableFuture<Reply> reply(ApiCallContext call, String id, Stations stations) {
    return stations.all().isEmpty()
        ? CompletableFuture.completedFuture(withoutStations(id, stations))
        : RestaurantSettingsApi.kitchen(call, id).thenApply(kitchen -> reply(kitchen, stations));
  }

  private static Reply withoutStations(String id, Stations none) {
    return Reply.json(200, new Shown(id, List.of(), none.lastId(), Map.of()));
  }

  /** Each station is shown with the categories of today's menu, in the menu's order. */
  private static Reply reply(RestaurantConfiguration kitchen, Stations stations) {
    Map<Integer, List<String>> categories = new TreeMap<>();
    Map<String, Integer> dishes = new TreeMap<>();
    ToIntFunction<String> stationOf = stations.byCategory();
    for (List<StaffDishView> some :
        MenuSorting.byHeading(kitchen.dishes(), StaffDishView::category).values()) {
      int id = stationOf.applyAsInt(some.get(0).category());
      categories.computeIfAbsent(id, any -> new ArrayList<>()).add(some.get(0).category());
      some.forEach(dish -> dishes.put(dish.id(), id));
    }
    List<Stations.Station> shown =
        stations.all().stream()
            .map(
                it ->
                    new Stations.Station(
                        it.id(), it.name(), categories.getOrDefault(it.id(), List.of())))
            .toList();
    return Reply.json(200, new Shown(kitchen.restaurantId(), shown, stations.lastId(), dishes));
  }
}

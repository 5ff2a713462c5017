package grapevine.frontend.api.restaurants;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.region.Region;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Tax;
import grapevine.ordering.TaxRate;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.restaurants.Menu;
import grapevine.ordering.restaurants.MenuChoice;
import grapevine.ordering.restaurants.MenuRates;
import grapevine.ordering.restaurants.MenuSorting;
import grapevine.ordering.restaurants.RestaurantConfiguration;
import grapevine.ordering.restaurants.RestaurantQuery;
import grapevine.ordering.restaurants.SetVat;
import grapevine.ordering.restaurants.StaffDishView;
import grapevine.ordering.restaurants.TaxedItem;
import grapevine.ordering.restaurants.Vat;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Shows and edits a restaurant's VAT settings. Editing VAT settings is a causal update, so it works
 * even when most replica managers are unreachable.
 */
record VatApi(ClusterEndpointWrapper calls) {

  void addTo(Router router) {
    router
        .bind("getVat", calls.endpoint(VatApi::show))
        .bind("setVat", calls.repeatableWrite(VatApi::change));
  }

  /**
   * @param profileAddress what receipts have without {@code address}
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Shown(
      String restaurantId,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean added,
      String number,
      String name,
      String address,
      String profileAddress,
      TaxRate deliveryPercent,
      List<Tax> deliveryTaxes,
      TaxRate servicePercent,
      List<Tax> serviceTaxes,
      List<Dish> dishes,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Vat.Change> changes) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Dish(
      String id,
      String category,
      String name,
      TaxRate percent,
      List<Tax> taxes,
      TaxRate tablePercent,
      List<Tax> tableTaxes,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean offSale,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Option> options) {}

  /** A choice that adds to the price of its dish. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Option(
      String id,
      String group,
      String name,
      TaxRate percent,
      List<Tax> taxes,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean offSale) {}

  /**
   * @param rates as they are today
   */
  private record VatSettings(
      RestaurantConfiguration kitchen, MenuRates rates, Set<TaxedItem> offSale, Region region) {
    static VatSettings today(
        ApiCallContext call, RestaurantConfiguration kitchen, MenuRates stored) {
      MenuRates rates = onToday(call, stored);
      return new VatSettings(kitchen, rates, rates.offSaleIn(kitchen), call.region());
    }

    Reply reply() {
      Vat vat = rates.vat();

      List<Dish> dishes =
          MenuSorting.byHeading(kitchen.dishes(), StaffDishView::category).values().stream()
              .flatMap(List::stream)
              .map(dish -> shown(dish, vat))
              .toList();
      return Reply.json(
          200,
          new Shown(
              kitchen.restaurantId(),
              vat.added(),
              vat.number(),
              vat.name(),
              vat.address(),
              Vat.addressIn(kitchen.profile(), region),
              TaxRate.sum(vat.deliveryPercent()),
              named(vat.deliveryPercent()),
              TaxRate.sum(vat.servicePercent()),
              named(vat.servicePercent()),
              dishes,
              vat.changes()));
    }

    private Dish shown(StaffDishView dish, Vat vat) {
      Map<String, TaxRate> rates = vat.options().getOrDefault(dish.id(), Map.of());
      List<Option> options = new ArrayList<>();
      for (Menu.Option group : kitchen.optionsOf(dish)) {
        for (MenuChoice choice : group.choices()) {
          if (choice.hasPrice() && choice.dish() == null) {
            options.add(
                new Option(
                    choice.id(),
                    group.name(),
                    choice.name(),
                    TaxRate.sum(rates.get(choice.id())),
                    named(rates.get(choice.id())),
                    offSale.contains(new TaxedItem(dish.id(), choice.id()))));
          }
        }
      }
      return new Dish(
          dish.id(),
          dish.category(),
          dish.name(),
          TaxRate.sum(vat.percents().get(dish.id())),
          named(vat.percents().get(dish.id())),
          TaxRate.sum(vat.tablePercents().get(dish.id())),
          named(vat.tablePercents().get(dish.id())),
          offSale.contains(TaxedItem.dish(dish.id())),
          options);
    }
  }

  /** Null unless the rate consists of named taxes. */
  private static List<Tax> named(TaxRate rate) {
    return rate == null || rate.taxes().isEmpty() ? null : rate.taxes();
  }

  /** Cooks read the rates too, because the counter adds tax without a connection. */
  private static CompletableFuture<Reply> show(ApiCallContext call) {
    return stated(call, Permission.COOK).thenApply(VatSettings::reply);
  }

  private static CompletableFuture<Reply> change(ApiCallContext call) {
    VatRequest body = call.body(VatRequest.class);
    return stated(call, Permission.MANAGE)
        .thenCompose(
            now -> {
              VatRequest.Today today = VatRequest.Today.of(call);
              Vat vat = body.onto(now.rates.vat(), now.kitchen, today, call.region().conventions());
              List<TaxedItem> offSale =
                  call.level() < FeatureLevel.ASSIGNED_RATES
                      ? List.of()
                      : body.offSale(now.rates, today);
              SetVat set =
                  VatRequest.saving(
                      new MenuRates(vat, offSale, now.rates.assigned()),
                      now.kitchen,
                      call.nowMillis());
              return call.update(body, set)
                  .thenCompose(
                      done -> call.readBack(new RestaurantQuery.GetVat(now.kitchen.restaurantId())))
                  .thenApply(
                      seen -> VatSettings.today(call, now.kitchen, seen.answer().rates()).reply());
            });
  }

  private static MenuRates onToday(ApiCallContext call, MenuRates stored) {
    return stored.on(Vat.dayAt(call.nowMillis(), call.zone()));
  }

  /** The rates as they are today. */
  static CompletableFuture<MenuRates> rates(ApiCallContext call, String restaurantId) {
    return call.ask(new RestaurantQuery.GetVat(restaurantId))
        .thenApply(seen -> onToday(call, seen.answer().rates()));
  }

  private static CompletableFuture<VatSettings> stated(ApiCallContext call, Permission needed) {
    String id = PathIds.restaurant(call.request());
    return CallerPermissions.require(call, needed, id)
        .thenCompose(allowed -> RestaurantSettingsApi.kitchen(call, id))
        .thenCompose(
            kitchen -> rates(call, id).thenApply(rates -> VatSettings.today(call, kitchen, rates)));
  }
}

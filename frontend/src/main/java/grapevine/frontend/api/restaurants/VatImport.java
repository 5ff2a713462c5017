package grapevine.frontend.api.restaurants;

import grapevine.common.Hash128;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.http.ProblemCode;
import grapevine.menus.ImportedDish;
import grapevine.ordering.TaxRate;
import grapevine.ordering.restaurants.RestaurantEdit.MenuDish;
import grapevine.ordering.restaurants.RestaurantQuery;
import grapevine.ordering.restaurants.SetVat;
import grapevine.ordering.restaurants.Vat;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Sets the tax rates that a menu file states. Rates are not part of a menu's edit, so they take an
 * update of their own. An import never removes the rate of a dish, or a planned change.
 */
@NullMarked
final class VatImport {
  private final String restaurantId;
  private final Set<String> itemIds;
  private final Map<String, TaxRate> rates = new TreeMap<>();

  VatImport(String restaurantId, List<ImportedDish> file, MenuMerge.Merged menu) {
    this.restaurantId = restaurantId;
    this.itemIds = menu.dishes().stream().map(MenuDish::itemId).collect(Collectors.toSet());
    for (int i = 0; i < file.size(); i++) {
      BigDecimal percent = file.get(i).taxPercent();
      if (percent != null) {
        rates.put(menu.ofFile().get(i).itemId(), TaxRate.ofPercent(percent).orElseThrow());
      }
    }
  }

  /** Call this after the menu is saved. */
  CompletableFuture<?> send(ApiCallContext call, Hash128 requestHash) {
    if (rates.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    return call.ask(new RestaurantQuery.GetVat(restaurantId))
        .thenCompose(seen -> set(call, requestHash, seen.answer().vat().on(call.today())))
        // The menu is saved, so "nothing was changed" would be wrong.
        .exceptionallyCompose(
            failure -> CompletableFuture.failedFuture(ProblemCode.OUTCOME_UNKNOWN.refused()));
  }

  private CompletableFuture<?> set(ApiCallContext call, Hash128 requestHash, Vat today) {
    // A file has only the sum of a dish's taxes, so the same sum leaves their names alone.
    Map<String, TaxRate> changed = new TreeMap<>(rates);
    changed
        .entrySet()
        .removeIf(it -> it.getValue().equals(TaxRate.sum(today.percents().get(it.getKey()))));
    if (changed.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    Vat kept = today.only(itemIds, (dish, choice) -> true);
    Map<String, TaxRate> percents = new TreeMap<>(kept.percents());
    percents.putAll(changed);
    Vat vat =
        new Vat(
            kept.number(),
            kept.name(),
            kept.address(),
            kept.deliveryPercent(),
            percents,
            kept.servicePercent(),
            kept.options(),
            kept.changes(),
            kept.tablePercents(),
            kept.added());
    return call.update(
        call.callIdOfStep("tax rates"),
        requestHash,
        new SetVat(restaurantId, vat, call.nowMillis()));
  }
}

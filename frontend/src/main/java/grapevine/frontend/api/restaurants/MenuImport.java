package grapevine.frontend.api.restaurants;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.common.region.Language;
import grapevine.common.region.Phrase;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.restaurants.ImportPlan.Effect;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.RequestRefused;
import grapevine.menus.MenuImportResult;
import grapevine.ordering.Bounds;
import grapevine.ordering.restaurants.MenuRates;
import grapevine.ordering.restaurants.RestaurantConfiguration;
import grapevine.ordering.restaurants.RestaurantEdit;
import grapevine.ordering.restaurants.WithdrawnDishes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One import of a file into a menu, worked out in full. A dry run shows it instead of saving it.
 */
@NullMarked
final class MenuImport {
  private final ApiCallContext call;
  private final RestaurantConfiguration kitchen;
  private final MenuImportResult file;
  private final MenuMerge.Merged merged;
  private final RatesOfEdit rates;
  private final SoldOutImport soldOut;
  private final List<ImportPlan.Dish> dishes;

  /** How many dishes were added, changed and so on. Only those of the file count as changed. */
  record Counts(int added, int changed, int removed, int unchanged) {}

  /**
   * @throws IllegalArgumentException if a dish is not valid
   */
  MenuImport(
      ApiCallContext call,
      RestaurantConfiguration kitchen,
      MenuRates ratesBefore,
      MenuImportResult file,
      MenuMerge.Choices choices) {
    this.call = call;
    this.kitchen = kitchen;
    this.file = file;
    this.merged = MenuMerge.of(kitchen, file.dishes(), choices);
    this.rates = VatImport.rates(call, ratesBefore, kitchen, file.dishes(), merged);
    this.soldOut =
        new SoldOutImport(kitchen.restaurantId(), file.dishes(), merged, call.nowMillis());
    this.dishes = ImportEffects.of(kitchen, file.dishes(), merged, rates);
  }

  ImportPlan plan() {
    return ImportPlan.of(dishes, null);
  }

  /** The plan, with the reason why saving it would be refused. */
  ImportPlan checkedPlan() {
    try {
      checkedEdit();
      return plan();
    } catch (RequestRefused refused) {
      return ImportPlan.of(dishes, refused.problem().detailIn(call.request().language()));
    }
  }

  /** The file, with the warnings that come from the menu. */
  MenuImportResult report() {
    Language language = call.request().language();
    return VatImport.withOffSale(
        file.with(file.dishes(), merged.warningsIn(language)), rates, language);
  }

  Counts counts() {
    int inFile = file.dishes().size();
    int added = count(dishes, Effect.NEW);
    int unchanged = (int) dishes.stream().filter(dish -> dish.effects().isEmpty()).count();
    int removed = count(dishes.subList(inFile, dishes.size()), Effect.WITHDRAWN);
    return new Counts(added, inFile - added - unchanged, removed, unchanged);
  }

  /**
   * Does the work of a save that needs no cluster, and returns what sends it.
   *
   * @param shownPlan the id of the plan that the owner has seen; null to save any
   */
  Supplier<CompletableFuture<?>> prepareSave(Hash128 requestHash, @Nullable String shownPlan) {
    Optional<RestaurantEdit.SetMenu> edit = checkedEdit();
    // A retry finds the menu saved, and so has another plan, but no edit.
    if (shownPlan != null && edit.isPresent() && !shownPlan.equals(plan().id())) {
      throw MenuFileApi.refusal(
              "MENU_CHANGED",
              Phrase.of(
                  "The menu has changed since the preview, so nothing was saved. Check the new preview."))
          .refused();
    }
    // The rates are saved first, so the menu's level must be there before them.
    return () ->
        call.whenOn(edit.map(RestaurantEdit::level).orElse(FeatureLevel.NONE))
            .thenCompose(ready -> rates.saveBefore(requestHash, () -> send(edit, requestHash)))
            .thenCompose(saved -> soldOut.send(call, requestHash));
  }

  private CompletableFuture<Boolean> send(
      Optional<RestaurantEdit.SetMenu> edit, Hash128 requestHash) {
    if (edit.isEmpty()) {
      return CompletableFuture.completedFuture(false);
    }
    RestaurantEdit.SetMenu menu = edit.get();
    return StationApi.followRenaming(call, kitchen, menu)
        .thenCompose(followed -> call.update(call.callId(), requestHash, menu))
        .thenApply(saved -> true);
  }

  /** Empty if the menu stays as it is. */
  private Optional<RestaurantEdit.SetMenu> checkedEdit() {
    if (soldOut.size() > SoldOutImport.SWITCHES_MAX) {
      throw tooLarge(
          Phrase.of(
              "A file can mark at most {{max}} dishes and choices as sold out.",
              Map.of("max", SoldOutImport.SWITCHES_MAX)));
    }
    if (dishes.stream().noneMatch(MenuImport::changesMenu)) {
      return Optional.empty();
    }
    if (merged.dishes().stream().filter(dish -> dish.dish().onMenu()).count() > Bounds.MENU_DISHES
        || merged.dishes().size() > Bounds.STORED_DISHES) {
      throw ProblemCode.MENU_FULL.refused(
          "A menu can have {{onSale}} dishes on sale and {{withdrawn}} that are off the menu. Take some off the menu, or remove some from the file.",
          Map.of("onSale", Bounds.MENU_DISHES, "withdrawn", Bounds.WITHDRAWN_DISHES));
    }
    if (merged.headings().size() > Bounds.LIMITED_HEADINGS) {
      throw tooLarge(
          Phrase.of(
              "At most {{max}} headings can have their own hours or services.",
              Map.of("max", Bounds.LIMITED_HEADINGS)));
    }
    // The order of the withdrawn dishes alone is no reason to wait for an upgrade.
    boolean remembersWithdrawn =
        call.level() >= FeatureLevel.DELETED_DISHES
            || kitchen.withdrawn() != null
            || count(dishes, Effect.DELETED) > 0;
    RestaurantEdit.SetMenu edit =
        new RestaurantEdit.SetMenu(
            kitchen.restaurantId(),
            merged.dishes(),
            call.nowMillis(),
            merged.groups(),
            merged.headings(),
            remembersWithdrawn ? WithdrawnDishes.after(kitchen, merged.dishes()) : null);
    MenuSize.check(kitchen, edit);
    if (Json.bytes(edit).length > MenuSize.EDIT_BYTES_MAX) {
      throw tooLarge(
          Phrase.of("The file is too large. Split it, or remove what is not part of the menu."));
    }
    return Optional.of(MenuSize.withChanges(call, kitchen, edit));
  }

  /** Tax rates are saved apart from the menu. */
  private static boolean changesMenu(ImportPlan.Dish dish) {
    return dish.effects().equals(Set.of(Effect.CHANGED))
        ? dish.differences().stream().anyMatch(it -> !it.field().equals("taxPercent"))
        : !dish.effects().isEmpty();
  }

  private static int count(List<ImportPlan.Dish> some, Effect effect) {
    return (int) some.stream().filter(dish -> dish.effects().contains(effect)).count();
  }

  private static RequestRefused tooLarge(Phrase detail) {
    return MenuFileApi.refusal("TOO_LARGE", detail).refused();
  }
}

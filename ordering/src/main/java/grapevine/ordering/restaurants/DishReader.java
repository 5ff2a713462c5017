package grapevine.ordering.restaurants;

import grapevine.ordering.Bounds;
import grapevine.ordering.OperationTypes;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.answer.Registers;
import grapevine.ordering.answer.Registers.Written;
import grapevine.ordering.restaurants.KitchenEdit.MenuDish;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationKind;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.RowIndex;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongBiFunction;

/**
 * Reads the dishes of one restaurant from one committed state. A menu that was saved as a whole
 * replaces the built-in one. Dishes that were added one by one follow it. Of each dish the newest
 * edit counts, by whichever way it was made.
 */
record DishReader(CommittedState committed, Registers registers, String restaurantId) {
  /**
   * @param added how many were added one by one, and are not part of a menu saved since then
   * @param isOwnMenu whether a saved menu has replaced what was invented
   */
  record Dishes(List<KitchenDish> all, int added, boolean isOwnMenu) {}

  Dishes read(List<KitchenDish> builtIn) throws CommittedState.Outdated {
    Optional<Written<KitchenEdit.SetMenu>> saved =
        registers.newestRow(
            KitchenEdit.SetMenu.class,
            KitchenEdit.SetMenu.KIND.register(restaurantId),
            KitchenEdit.SetMenu.KIND,
            facts -> facts.restaurantId().equals(restaurantId));
    List<KitchenDish> dishes = new ArrayList<>(builtIn);
    if (saved.isPresent()) {
      dishes.clear();
      for (MenuDish dish : saved.get().value().dishes()) {
        dishes.add(KitchenDish.of(dish.itemId(), dish.dish()));
      }
    }
    int inMenu = dishes.size();
    dishes.addAll(addedBeside(dishes));
    Edits<KitchenEdit.EditDish> edits =
        new Edits<>(KitchenEdit.EditDish.class, KitchenEdit.EditDish::itemId, RestaurantKeys::dish);
    Edits<KitchenEdit.SwitchDish> switches =
        new Edits<>(
            KitchenEdit.SwitchDish.class,
            KitchenEdit.SwitchDish::itemId,
            RestaurantKeys::dishSwitch);
    List<KitchenDish> unedited = List.copyOf(dishes);
    for (int i = 0; i < dishes.size(); i++) {
      String id = dishes.get(i).id();
      Optional<Written<KitchenEdit.SetMenu>> menu = i < inMenu ? saved : Optional.empty();
      KitchenDish edited = edited(dishes.get(i), menu, edits.newest(id));
      dishes.set(i, switches.newest(id).map(last -> switched(edited, last.value())).orElse(edited));
    }
    return new Dishes(
        MenuOrder.afterEdits(unedited, dishes),
        dishes.size() - inMenu,
        saved.isPresent() && !isAnyClaimInvented(dishes, builtIn));
  }

  /** An import keeps the built-in dishes that its file does not name. */
  private static boolean isAnyClaimInvented(List<KitchenDish> dishes, List<KitchenDish> builtIn) {
    Set<DishDetails> invented = new HashSet<>();
    builtIn.stream()
        .filter(dish -> Boolean.TRUE.equals(dish.allergensStated()))
        .forEach(dish -> invented.add(dish.details().sorted()));
    return !invented.isEmpty()
        && dishes.stream().anyMatch(dish -> invented.contains(dish.details().sorted()));
  }

  /**
   * The dishes that the owner has added, the oldest first. Concurrent updates can exceed the limit.
   * Then only the newest dishes are kept.
   */
  private List<KitchenDish> addedBeside(List<KitchenDish> menu) throws CommittedState.Outdated {
    Set<String> known = new HashSet<>();
    menu.forEach(dish -> known.add(dish.id()));
    List<KitchenDish> added = new ArrayList<>();
    for (OperationRow row :
        committed.newest(
            RowIndex.AUDIENCE,
            RestaurantKeys.dishesOf(restaurantId),
            KitchenEdit.AddDish.KIND,
            ListCursor.START,
            Bounds.DISHES_ADDED)) {
      row.as(KitchenEdit.AddDish.class)
          // Two restaurants can have the same fingerprint.
          .filter(facts -> facts.restaurantId().equals(restaurantId))
          .filter(facts -> known.add(facts.itemId()))
          .ifPresent(facts -> added.add(KitchenDish.of(facts.itemId(), facts.dish())));
    }
    Collections.reverse(added);
    return added;
  }

  /**
   * @param saved the saved menu that has the dish
   */
  private static KitchenDish edited(
      KitchenDish dish,
      Optional<Written<KitchenEdit.SetMenu>> saved,
      Optional<Written<KitchenEdit.EditDish>> edit) {
    boolean isNewest = edit.isPresent() && (saved.isEmpty() || edit.get().isNewerThan(saved.get()));
    return isNewest ? dish.editedTo(edit.get().value().dish()) : dish;
  }

  /** The edits of one kind, read at once for all dishes, because a menu can have a thousand. */
  private final class Edits<T extends KitchenEdit> {
    private final Class<T> type;
    private final OperationKind kind;
    private final Function<T, String> dishOf;
    private final ToLongBiFunction<String, String> register;
    private final Optional<Map<String, Written<T>>> all;

    Edits(Class<T> type, Function<T, String> dishOf, ToLongBiFunction<String, String> register)
        throws CommittedState.Outdated {
      this.type = type;
      this.kind = OperationTypes.of(type).kind();
      this.dishOf = dishOf;
      this.register = register;
      this.all = registers.allOf(type, restaurantId, kind, dishOf);
    }

    Optional<Written<T>> newest(String dish) throws CommittedState.Outdated {
      return all.isPresent()
          ? Optional.ofNullable(all.get().get(dish))
          : registers.newestRow(
              type,
              register.applyAsLong(restaurantId, dish),
              kind,
              facts ->
                  facts.restaurantId().equals(restaurantId) && dishOf.apply(facts).equals(dish));
    }
  }

  private static KitchenDish switched(KitchenDish dish, KitchenEdit.SwitchDish turned) {
    Long until = turned.untilMillis();
    return dish.switchedTo(turned.inStock(), until == null ? null : Rfc3339.ofMillis(until));
  }
}

package grapevine.ordering.restaurants;

import grapevine.ordering.restaurants.MenuEditMerge.Edit;
import grapevine.ordering.restaurants.RestaurantEdit.SetMenu;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.LastWriteRegisters.ValueWithRow;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.RowIndex;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The last menus that a restaurant has saved as a whole, as edits for {@link MenuEditMerge}. The
 * newest one is the menu. The others show which earlier edits were replaced on purpose.
 */
@NullMarked
final class SavedMenus {
  /** How many menus in a row can miss an edit without losing it. Each can have megabytes. */
  private static final int MERGED_MAX = 4;

  /**
   * @param endsMerge whether older edits no longer count: the menu does not say what it has
   *     changed, or is too old to be merged
   * @param dishes only those that the menu changes, by id
   * @param groups the same
   */
  private record Saved(
      ValueWithRow<SetMenu> row,
      boolean endsMerge,
      Map<String, Edit<DishDetails>> dishes,
      Map<String, Edit<Menu.Option>> groups) {}

  private final List<Saved> newestFirst = new ArrayList<>();

  SavedMenus(CommittedState committed, String restaurantId) throws CommittedState.Outdated {
    long register = SetMenu.KIND.register(restaurantId);
    for (OperationRow row :
        committed.newest(
            RowIndex.SUBJECT, register, SetMenu.KIND, ListCursor.START, MERGED_MAX + 1)) {
      // Two restaurants can have the same fingerprint.
      Optional<SetMenu> menu =
          row.as(SetMenu.class).filter(it -> it.restaurantId().equals(restaurantId));
      if (menu.isPresent()) {
        ValueWithRow<SetMenu> found = new ValueWithRow<>(menu.get(), row);
        if (menu.get().changes() == null || newestFirst.size() == MERGED_MAX) {
          newestFirst.add(new Saved(found, true, Map.of(), Map.of()));
          return;
        }
        newestFirst.add(withChanges(found));
      }
    }
  }

  Optional<ValueWithRow<SetMenu>> newest() {
    return newestFirst.stream().findFirst().map(Saved::row);
  }

  /**
   * The edits that decide a dish of the newest menu, the newest first. Empty if there are none.
   *
   * @param recent the newest first
   */
  List<Edit<DishDetails>> editsOf(
      RestaurantEdit.MenuDish dish, List<ValueWithRow<RestaurantEdit.EditDish>> recent) {
    List<ValueWithRow<Edit<DishDetails>>> edits = new ArrayList<>();
    for (ValueWithRow<RestaurantEdit.EditDish> edit : recent) {
      DishDetails before = namesFormerGroup(edit) ? null : edit.value().before();
      edits.add(new ValueWithRow<>(new Edit<>(before, edit.value().dish()), edit.row()));
    }
    return interleaved(dish.details(), edits, menu -> menu.dishes.get(dish.itemId()));
  }

  /** The same for an option group. An edit that deletes it ends the list. */
  List<Edit<Menu.Option>> editsOf(
      Menu.Option group, List<ValueWithRow<RestaurantEdit.SetOptionGroup>> recent) {
    List<ValueWithRow<Edit<Menu.Option>>> edits = new ArrayList<>();
    for (ValueWithRow<RestaurantEdit.SetOptionGroup> edit : recent) {
      Menu.Option after = edit.value().group();
      if (after == null) {
        // The group came back with the edits that follow, or else with the menu.
        Menu.Option back = edits.isEmpty() ? group : edits.get(edits.size() - 1).value().after();
        edits.add(new ValueWithRow<>(new Edit<>(null, back), edit.row()));
        break;
      }
      edits.add(new ValueWithRow<>(new Edit<>(edit.value().before(), after), edit.row()));
    }
    return interleaved(group, edits, menu -> menu.groups.get(group.id()));
  }

  /** An import can give a deleted group's id to a new group, which its former dishes do not get. */
  private boolean namesFormerGroup(ValueWithRow<RestaurantEdit.EditDish> edit) {
    return newestFirst.stream()
        .filter(menu -> menu.row.isNewerThan(edit))
        .flatMap(menu -> edit.value().dish().optionGroupIds().stream().map(menu.groups::get))
        .anyMatch(change -> change != null && change.before() == null);
  }

  /**
   * Puts the menus' changes between the edits, the newest first. An edit without a {@code before}
   * cannot be merged. If it is older than the newest menu, the list ends before it.
   */
  private <T> List<Edit<T>> interleaved(
      T inMenu, List<ValueWithRow<Edit<T>>> edits, Function<Saved, @Nullable Edit<T>> changeIn) {
    List<Edit<T>> all = new ArrayList<>();
    int next = 0;
    for (int i = 0; i <= newestFirst.size(); i++) {
      Saved menu = i < newestFirst.size() ? newestFirst.get(i) : null;
      for (;
          next < edits.size() && (menu == null || edits.get(next).isNewerThan(menu.row));
          next++) {
        if (i > 0 && edits.get(next).value().before() == null) {
          return all;
        }
        all.add(edits.get(next).value());
      }
      if (menu == null || menu.endsMerge) {
        return all;
      }
      Edit<T> change = changeIn.apply(menu);
      if (change != null && change.before() == null) {
        if (i == 0) {
          all.add(change);
        }
        return all;
      }
      if (change != null) {
        // A menu's dishes, groups and headings refer to each other, so two menus are not mixed.
        all.add(new Edit<>(change.before(), change.after(), inMenu));
      } else if (i == 0) {
        all.add(new Edit<>(inMenu, inMenu));
      }
    }
    return all;
  }

  private static Saved withChanges(ValueWithRow<SetMenu> row) {
    SetMenu menu = row.value();
    Map<String, MenuChanges.ChangedDish> changedDishes = new HashMap<>();
    menu.changes().dishes().forEach(it -> changedDishes.put(it.itemId(), it));
    Map<String, Edit<DishDetails>> dishes = new HashMap<>();
    for (RestaurantEdit.MenuDish dish : menu.dishes()) {
      MenuChanges.ChangedDish changed = changedDishes.get(dish.itemId());
      if (changed != null) {
        dishes.put(dish.itemId(), new Edit<>(changed.before(), dish.details()));
      }
    }
    Map<String, MenuChanges.ChangedGroup> changedGroups = new HashMap<>();
    menu.changes().groups().forEach(it -> changedGroups.put(it.groupId(), it));
    Map<String, Edit<Menu.Option>> groups = new HashMap<>();
    for (Menu.Option group : menu.optionGroups()) {
      MenuChanges.ChangedGroup changed = changedGroups.get(group.id());
      if (changed != null) {
        groups.put(group.id(), new Edit<>(changed.before(), group));
      }
    }
    return new Saved(row, false, dishes, groups);
  }
}

package grapevine.ordering.restaurants;

import grapevine.ordering.migration.MadeUpClaims;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Merges the edits of one dish or option group, which may not have seen each other. Each field has
 * the value of the newest edit that changed it. Diets and allergens are merged by {@link
 * WordMerge}, also those of choices. Edits that were made one after the other merge to the last of
 * them. A whole menu counts as an edit too; see {@link SavedMenus}.
 */
@NullMarked
final class MenuEditMerge {
  /**
   * How many edits are merged. Every edit repeats all that it has seen, so an older one is lost
   * only if none of these has seen it.
   */
  static final int EDITS_MAX = 16;

  private MenuEditMerge() {}

  /**
   * @param before null if the edit does not say what it has seen, and so replaces everything
   * @param winner usually the same as {@code after}. If the edit is a whole menu that a later one
   *     has replaced, it is what that later menu says. Of such an edit, only the allergens that it
   *     adds and the diets that it removes still count
   */
  record Edit<T>(@Nullable T before, T after, T winner) {
    Edit(@Nullable T before, T after) {
      this(before, after, after);
    }
  }

  /**
   * @param edits at least one, the newest first
   */
  static DishDetails dish(List<Edit<DishDetails>> edits) {
    History<DishDetails> history = History.of(edits);
    List<Menu.Option> options = history.last(DishDetails::options);
    List<String> allergens = history.allergens(it -> it.statesAllergens() ? it.allergens() : null);
    return new DishDetails(
        history.last(DishDetails::category),
        history.last(DishDetails::name),
        history.last(DishDetails::pricePence),
        history.diets(DishDetails::diet),
        Objects.requireNonNullElse(allergens, List.of()),
        history.last(DishDetails::onMenu),
        history.last(DishDetails::description),
        allergens != null,
        options == null
            ? null
            : options.stream()
                .map(option -> withMergedWords(option, history.part(it -> optionOf(it, option))))
                .toList(),
        history.last(DishDetails::optionGroupIds),
        history.last(DishDetails::rules),
        history.last(DishDetails::number),
        history.last(DishDetails::kitchenName));
  }

  /** The limits of a group depend on its choices, so all but their words come from one edit. */
  static Menu.Option group(List<Edit<Menu.Option>> edits) {
    History<Menu.Option> history = History.of(edits);
    return withMergedWords(history.last(group -> group), history.changes);
  }

  private static Menu.Option withMergedWords(Menu.Option option, List<Edit<Menu.Option>> changes) {
    return option.map(
        choice -> {
          History<MenuChoice> history =
              new History<>(
                  choice, new History<>(option, changes).part(it -> choiceOf(it, choice)));
          return choice.withClaims(
              history.diets(MenuChoice::diet), history.allergens(MenuChoice::allergens));
        });
  }

  private static Optional<Menu.Option> optionOf(DishDetails dish, Menu.Option wanted) {
    // A later edit has seen the options as readers show them, so it could not remove these claims.
    return Stream.ofNullable(dish.options())
        .map(MadeUpClaims::removeFrom)
        .flatMap(List::stream)
        .filter(option -> option.id().equals(wanted.id()))
        .findFirst();
  }

  private static Optional<MenuChoice> choiceOf(Menu.Option option, MenuChoice wanted) {
    return option.choices().stream().filter(choice -> choice.id().equals(wanted.id())).findFirst();
  }

  /**
   * @param start has the values that none of the changes touches
   * @param changes the oldest first
   */
  private record History<T>(T start, List<Edit<T>> changes) {
    static <T> History<T> of(List<Edit<T>> newestFirst) {
      List<Edit<T>> changes = new ArrayList<>();
      for (Edit<T> edit : newestFirst.subList(0, Math.min(EDITS_MAX, newestFirst.size()))) {
        changes.add(0, edit);
        if (edit.before == null) {
          break;
        }
      }
      return new History<>(newestFirst.get(0).after, changes);
    }

    <V> V last(Function<T, V> field) {
      V value = field.apply(start);
      for (Edit<T> edit : changes) {
        if (edit.before == null
            || !Objects.equals(field.apply(edit.before), field.apply(edit.after))) {
          value = field.apply(edit.winner);
        }
      }
      return value;
    }

    @Nullable List<String> diets(Function<T, @Nullable List<String>> field) {
      return WordMerge.diets(field.apply(start), changesOf(field));
    }

    @Nullable List<String> allergens(Function<T, @Nullable List<String>> field) {
      return WordMerge.allergens(field.apply(start), changesOf(field));
    }

    private List<WordMerge.Change> changesOf(Function<T, @Nullable List<String>> field) {
      return changes.stream()
          .map(
              edit ->
                  new WordMerge.Change(
                      edit.before == null,
                      edit.before == null ? null : field.apply(edit.before),
                      field.apply(edit.after),
                      field.apply(edit.winner)))
          .filter(change -> change.replaces() || !Objects.equals(change.before(), change.after()))
          .toList();
    }

    /** The edits that change or add a part, such as one choice. */
    <P> List<Edit<P>> part(Function<T, Optional<P>> find) {
      List<Edit<P>> parts = new ArrayList<>();
      for (Edit<T> edit : changes) {
        P before = edit.before == null ? null : find.apply(edit.before).orElse(null);
        find.apply(edit.after)
            .filter(after -> !after.equals(before))
            .ifPresent(
                after ->
                    parts.add(new Edit<>(before, after, find.apply(edit.winner).orElse(after))));
      }
      return parts;
    }
  }
}

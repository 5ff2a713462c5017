package grapevine.ordering.restaurants;

import grapevine.ordering.text.FoldedText;
import java.util.AbstractList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A menu's categories, with an index of their dishes, so that a quote reads only the dishes in its
 * basket. The index is built at the first lookup. It lives in this list because {@link Menu} is a
 * record, whose equality and JSON must not depend on it. Thread-safe.
 */
final class MenuIndex extends AbstractList<Menu.Category> {
  private final List<Menu.Category> categories;
  private final AtomicReference<Map<String, Menu.Entry>> byId;
  private final boolean waivesHours;

  MenuIndex(List<Menu.Category> categories) {
    this(categories, new AtomicReference<>(), false);
  }

  private MenuIndex(
      List<Menu.Category> categories,
      AtomicReference<Map<String, Menu.Entry>> byId,
      boolean waivesHours) {
    this.categories = categories;
    this.byId = byId;
    this.waivesHours = waivesHours;
  }

  /** A view that shares this index, and finds dishes without their hours. */
  MenuIndex waivingHours() {
    return new MenuIndex(categories, byId, true);
  }

  static MenuIndex of(List<Menu.Category> categories) {
    return categories instanceof MenuIndex index ? index : new MenuIndex(List.copyOf(categories));
  }

  @Override
  public Menu.Category get(int index) {
    return categories.get(index);
  }

  @Override
  public int size() {
    return categories.size();
  }

  Optional<Menu.Entry> find(String itemId) {
    Map<String, Menu.Entry> known = byId.get();
    if (known == null) {
      known = index();
      byId.set(known);
    }
    return Optional.ofNullable(known.get(itemId))
        .map(entry -> waivesHours ? entry.withoutHours() : entry);
  }

  private Map<String, Menu.Entry> index() {
    Map<String, Integer> names = new HashMap<>();
    for (Menu.Category category : categories) {
      category.items().forEach(item -> names.merge(FoldedText.of(item.name()), 1, Integer::sum));
    }
    Map<String, Menu.Entry> entries = new HashMap<>();
    for (Menu.Category category : categories) {
      for (Menu.Item item : category.items()) {
        boolean isNameShared = names.get(FoldedText.of(item.name())) > 1;
        entries.putIfAbsent(item.id(), new Menu.Entry(category, item, isNameShared));
      }
    }
    return entries;
  }
}

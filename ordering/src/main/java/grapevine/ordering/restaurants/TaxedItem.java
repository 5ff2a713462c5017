package grapevine.ordering.restaurants;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Bounds;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A dish, or one of its choices, as something that can have a tax rate. A choice of a shared option
 * group has its own rate on each dish.
 *
 * @param choiceId null for the dish itself
 */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TaxedItem(String itemId, @Nullable String choiceId) {
  public TaxedItem {
    Bounds.required("itemId", itemId, Bounds.ID_CHARS);
    Bounds.optional("choiceId", choiceId, Bounds.ID_CHARS);
  }

  public static TaxedItem dish(String itemId) {
    return new TaxedItem(itemId, null);
  }
}

package grapevine.ordering.offers;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.InvalidFieldException;
import grapevine.ordering.Bounds;
import java.util.List;

/** Some dishes of a menu: those with these ids, and all under these headings. Never empty. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record DishSelection(List<String> itemIds, List<String> headings) {
  public DishSelection {
    itemIds = Bounds.texts("itemIds", itemIds, Bounds.OFFER_DISHES, Bounds.ID_CHARS);
    headings = Bounds.texts("headings", headings, Bounds.OFFER_DISHES, Bounds.NAME_CHARS);
    if (itemIds.isEmpty() && headings.isEmpty()) {
      throw new InvalidFieldException("itemIds", "choose at least one dish or heading");
    }
  }

  boolean has(String itemId, String heading) {
    return itemIds.contains(itemId) || headings.stream().anyMatch(heading::equalsIgnoreCase);
  }
}

package grapevine.ordering.restaurants;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Bounds;

/**
 * The conditions on which a dish is sold. Each field is null, and not written, if it does not
 * apply.
 *
 * @param availability applies in addition to that of the dish's heading
 * @param collectionPricePence the price for collection. Variants have their own, and customers see
 *     the lowest of those here
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DishRules(Availability availability, Long collectionPricePence, Boolean adultsOnly) {
  public static final DishRules NONE = new DishRules(null, null, null);

  public DishRules {
    availability = Availability.orNull(availability);
    if (collectionPricePence != null) {
      Bounds.pence("collectionPricePence", collectionPricePence);
    }
    adultsOnly = Boolean.TRUE.equals(adultsOnly) ? true : null;
  }

  /** Null in place of {@link #NONE}, which is not written. */
  static DishRules orNull(DishRules rules) {
    return NONE.equals(rules) ? null : rules;
  }

  public static DishRules orNone(DishRules rules) {
    return rules == null ? NONE : rules;
  }

  public DishRules withCollectionPrice(Long pence) {
    return new DishRules(availability, pence, adultsOnly);
  }
}

package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Bounds;
import grapevine.ordering.restaurants.Drivers;

/**
 * What keeps parts of an order from people who do not need them. Needs feature level 6.
 *
 * @param byAccount whether the customer was logged in. Then the guest id from which the account was
 *     made does not open the order
 * @param doorNote for the courier; null if the order's one note is for kitchen and courier
 * @param drivers who is offered the delivery
 */
public record Privacy(
    boolean byAccount,
    @JsonInclude(JsonInclude.Include.NON_NULL) String doorNote,
    Drivers drivers) {
  public static final Privacy NONE = new Privacy(false, null, Drivers.PUBLIC);

  public Privacy {
    Bounds.present("drivers", drivers);
  }
}

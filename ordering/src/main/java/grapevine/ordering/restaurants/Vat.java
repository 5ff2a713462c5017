package grapevine.ordering.restaurants;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Bounds;
import grapevine.ordering.TaxRate;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.LastWriteRegisters;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * A restaurant's VAT settings. VAT rates are stored separately from the dishes, so that no menu
 * edit or import can lose a rate. A null or missing VAT value means that the restaurant has not
 * stated it; it is never guessed.
 *
 * @param number such as GB123456789; null if the restaurant is not registered
 * @param name the seller's name, if it is not the restaurant's
 * @param address the seller's address, if it is not that of the profile
 * @param deliveryPercent the rate of the delivery fee
 * @param percents the rates of the dishes, by their ids
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Vat(
    String number,
    String name,
    String address,
    TaxRate deliveryPercent,
    Map<String, TaxRate> percents) {
  public static final Vat NONE = new Vat(null, null, null, null, Map.of());

  /** The rates of UK law. Front ends accept no others. */
  public static final List<Integer> PERCENTS = List.of(20, 5, 0);

  /** The profile's address and its postcode fit. */
  private static final int ADDRESS_CHARS = Bounds.NOTE_CHARS + Bounds.NAME_CHARS;

  public Vat {
    Bounds.optional("number", number, Bounds.NAME_CHARS);
    Bounds.optional("name", name, Bounds.NAME_CHARS);
    Bounds.optional("address", address, ADDRESS_CHARS);
    Bounds.present("percents", percents);
    Bounds.number("percents", percents.size(), 0, Bounds.MENU_DISHES + Bounds.DISHES_ADDED);
    percents.values().forEach(percent -> Bounds.present("percents", percent));
    percents = Collections.unmodifiableMap(new TreeMap<>(percents));
  }

  /** What a restaurant states now. */
  public static Vat of(String restaurantId, FactReader facts) throws CommittedState.Outdated {
    return LastWriteRegisters.remembered(
            SetVat.class, SetVat.KIND, SetVat::restaurantId, restaurantId, facts.committed())
        .map(SetVat::vat)
        .orElse(NONE);
  }

  /**
   * What an order of these dishes keeps, so that later changes leave its receipt as it is. Null
   * without a VAT number.
   */
  public Vat forOrder(Restaurant restaurant, Collection<String> itemIds) {
    if (number == null) {
      return null;
    }
    Map<String, TaxRate> ordered = new TreeMap<>();
    itemIds.stream().filter(percents::containsKey).forEach(id -> ordered.put(id, percents.get(id)));
    return new Vat(
        number,
        name == null ? restaurant.name() : name,
        address == null ? addressIn(restaurant.shownProfile()) : address,
        deliveryPercent,
        ordered);
  }

  /** The address with its postcode. Null if the profile has none. */
  public static String addressIn(RestaurantProfile profile) {
    if (profile.address() == null || profile.postcode() == null) {
      return profile.address();
    }
    String postcode = profile.postcode().text();
    String written = profile.address().toUpperCase(Locale.ROOT).replace(" ", "");
    return written.contains(postcode.replace(" ", ""))
        ? profile.address()
        : profile.address() + ", " + postcode;
  }
}

package grapevine.client.json;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;

/** What a quote and an order have in common. */
public sealed interface Bill permits Quote, Order {
  List<Line> lines();

  long subtotalPence();

  long discountPence();

  long deliveryFeePence();

  long serviceFeePence();

  long tipPence();

  long totalPence();

  /** Null if it is not known, or over. */
  Arrival arrival();

  /**
   * A dish with its choices.
   *
   * @param heading empty unless the menu has another dish of this name
   * @param allergens null if they are not known
   * @param ordered null unless some have run out
   */
  record Line(
      String itemId,
      String name,
      String heading,
      int quantity,
      Integer ordered,
      long linePence,
      List<String> choices,
      List<String> diet,
      @JsonSetter(nulls = Nulls.SET) List<String> allergens,
      FreeText note) {}

  /** When the food is expected. */
  record Arrival(String from, String to, boolean travelUnknown) {}
}

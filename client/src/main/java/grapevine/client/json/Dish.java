package grapevine.client.json;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;

/**
 * A dish in a menu response. Customers and the restaurant's owner each receive only some of the
 * fields.
 *
 * @param portionsLeft null if the restaurant does not count portions
 */
public record Dish(
    String id,
    String name,
    String category,
    String description,
    long pricePence,
    List<String> diet,
    List<String> allergens,
    boolean allergensStated,
    Boolean inStock,
    Boolean onMenu,
    Integer portionsLeft,
    String backAt,
    List<Option> options) {
  public record Option(String name, int min, int max, List<Choice> choices) {}

  /**
   * One choice of a dish option. {@code diet} and {@code allergens} are null if the restaurant has
   * not declared them.
   */
  public record Choice(
      String id,
      String name,
      long pricePence,
      @JsonSetter(nulls = Nulls.SET) List<String> diet,
      @JsonSetter(nulls = Nulls.SET) List<String> allergens,
      Boolean onMenu) {
    public boolean isOnMenu() {
      return onMenu == null || onMenu;
    }
  }

  public boolean isInStock() {
    return inStock == null || inStock;
  }

  public boolean isOnMenu() {
    return onMenu == null || onMenu;
  }
}

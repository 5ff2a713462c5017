package grapevine.client.dialogue;

import grapevine.client.json.Dish;
import grapevine.ordering.orders.BasketLine;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * A dish in the basket, with its quantity and choices. The price in the basket is only a preview;
 * the server's quote has the final price.
 *
 * @param note for the kitchen; null if there is none
 */
record BasketEntry(Dish item, int quantity, List<Dish.Choice> choices, String note) {
  BasketEntry {
    choices = List.copyOf(choices);
  }

  long previewPence() {
    return quantity
        * (item.pricePence() + item.options().stream().mapToLong(it -> it.pence(choices)).sum());
  }

  BasketEntry times(int number) {
    return new BasketEntry(item, number, choices, note);
  }

  boolean isSameFoodAs(BasketEntry other) {
    return item.id().equals(other.item.id())
        && sortedChoices().equals(other.sortedChoices())
        && Objects.equals(note, other.note);
  }

  private List<String> sortedChoices() {
    return choices.stream().map(Dish.Choice::id).sorted().toList();
  }

  BasketEntry noted(String text) {
    return new BasketEntry(item, quantity, choices, text.isEmpty() ? null : text);
  }

  String label() {
    String name = "%2d x %s".formatted(quantity, item.name());
    String chosen = choices.stream().map(choice -> choice.name()).collect(Collectors.joining(", "));
    String all = chosen.isEmpty() ? name : name + " (" + chosen + ")";
    return note == null ? all : all + " \"" + note + "\"";
  }

  BasketLine line() {
    return new BasketLine(
        item.id(), quantity, choices.stream().map(choice -> choice.id()).toList(), note);
  }
}

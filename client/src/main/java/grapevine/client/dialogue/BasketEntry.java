package grapevine.client.dialogue;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.client.text.Printable;
import grapevine.ordering.orders.BasketLine;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A dish with its quantity and choices. Its price is only a preview; the quote has the final price.
 *
 * @param note for the kitchen; null if there is none
 */
record BasketEntry(JsonNode item, int quantity, List<JsonNode> choices, String note) {
  BasketEntry {
    choices = List.copyOf(choices);
  }

  BasketEntry(JsonNode item, int quantity, List<JsonNode> choices) {
    this(item, quantity, choices, null);
  }

  long previewPence() {
    long each = item.path("pricePence").asLong();
    for (JsonNode choice : choices) {
      each += choice.path("pricePence").asLong();
    }
    return each * quantity;
  }

  BasketEntry times(int number) {
    return new BasketEntry(item, number, choices, note);
  }

  BasketEntry noted(String text) {
    return new BasketEntry(item, quantity, choices, text.isEmpty() ? null : text);
  }

  String label() {
    String name = "%2d x %s".formatted(quantity, Printable.of(item, "name"));
    String chosen =
        choices.stream()
            .map(choice -> Printable.of(choice, "name"))
            .collect(Collectors.joining(", "));
    String all = chosen.isEmpty() ? name : name + " (" + chosen + ")";
    return note == null ? all : all + " \"" + note + "\"";
  }

  BasketLine line() {
    return new BasketLine(
        item.path("id").asText(),
        quantity,
        choices.stream().map(choice -> choice.path("id").asText()).toList(),
        note);
  }
}

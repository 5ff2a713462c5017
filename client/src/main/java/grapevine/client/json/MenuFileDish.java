package grapevine.client.json;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;

/**
 * A dish as read from an imported menu file. {@code allergens} is null if the file does not declare
 * them.
 */
public record MenuFileDish(
    String section,
    String name,
    long pricePence,
    List<String> diet,
    @JsonSetter(nulls = Nulls.SET) List<String> allergens,
    List<Dish.Option> options) {}

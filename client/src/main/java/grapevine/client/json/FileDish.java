package grapevine.client.json;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;

/** A dish as a menu's file has it. {@code allergens} is null if the file does not state them. */
public record FileDish(
    String section,
    String name,
    long pricePence,
    List<String> diet,
    @JsonSetter(nulls = Nulls.SET) List<String> allergens,
    List<Dish.Option> options) {}

package grapevine.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.OptionalInt;

/** A dish on the menu of a restaurant. */
public final class Dish extends Document {
  Dish(String category, JsonNode json) {
    super(json.<ObjectNode>deepCopy().put("category", category));
  }

  /** Identifies the dish within its restaurant. */
  public String id() {
    return text("id");
  }

  /** The heading under which the menu has the dish. */
  public String category() {
    return text("category");
  }

  /** The display name. */
  public String name() {
    return text("name");
  }

  /** The price without options, in pence. For a dish with variants, it is the lowest price. */
  public long pricePence() {
    return number("pricePence");
  }

  /** Whether the dish can be ordered now. */
  public boolean isInStock() {
    return isTrue("inStock");
  }

  /** What the customer selects with the dish, such as its size. */
  public List<Option> options() {
    return list("options", Option::new);
  }

  /**
   * A group of choices for a dish, such as side dishes. The customer selects between {@link #min}
   * and {@link #max} of them.
   */
  public static final class Option extends Document {
    private Option(JsonNode json) {
      super(json);
    }

    /** The display name. */
    public String name() {
      return text("name");
    }

    /** How many choices must be selected at least. Each repetition counts. */
    public int min() {
      return (int) number("min");
    }

    /** How many choices can be selected. Each repetition counts. */
    public int max() {
      return (int) number("max");
    }

    /** Whether the choices are the dish's variants, such as its sizes. Exactly one is selected. */
    public boolean isVariants() {
      return isTrue("variants");
    }

    /** Whether a choice can be selected several times, by repeating its id. */
    public boolean isRepeatable() {
      return isTrue("repeatable");
    }

    /** How many choices cost nothing. The dearest of the selected ones are free. */
    public int free() {
      return at("free").asInt();
    }

    /** What can be selected. */
    public List<Choice> choices() {
      return list("choices", Choice::new);
    }
  }

  /** One choice of an {@link Option}. */
  public static final class Choice extends Document {
    private Choice(JsonNode json) {
      super(json);
    }

    /** Selects this choice, in {@link Basket#with}. */
    public String id() {
      return text("id");
    }

    /** The display name. */
    public String name() {
      return text("name");
    }

    /** Whether the choice can be ordered now. */
    public boolean isInStock() {
      return at("soldOut").isMissingNode();
    }

    /**
     * The surcharge on the dish's price, in pence. It can depend on the variant and the service, so
     * only a {@link Quote} has the final price.
     */
    public long pricePence() {
      return number("pricePence");
    }

    /** How often the choice can be selected; empty if only its option limits that. */
    public OptionalInt max() {
      return at("max").isInt() ? OptionalInt.of(at("max").asInt()) : OptionalInt.empty();
    }

    /** Whether the restaurant suggests the choice. A basket still has to name it. */
    public boolean isPreselected() {
      return at("rules").path("preselected").asBoolean();
    }

    /** Whether the choice can go on one half. Add {@code @left} or {@code @right} to its id. */
    public boolean canGoOnHalf() {
      return at("rules").has("halfPrice");
    }

    /** The names of the dish's variants that lack this choice. */
    public List<String> notWith() {
      return at("rules").path("notWith").valueStream().map(JsonNode::asText).toList();
    }
  }
}

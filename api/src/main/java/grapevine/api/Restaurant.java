package grapevine.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** A restaurant, as {@link Grapevine#restaurants} lists it. */
public final class Restaurant extends Document {
  Restaurant(JsonNode json) {
    super(json);
  }

  /** Identifies the restaurant in other calls. */
  public String id() {
    return text("id");
  }

  /** The display name. */
  public String name() {
    return text("name");
  }

  /** The restaurant's cuisines, such as {@code burger}. */
  public List<String> cuisines() {
    return list("cuisines", JsonNode::asText);
  }

  /** Whether it takes orders now. */
  public boolean isOpen() {
    return isTrue("openNow");
  }

  /** The minimum order value, in pence. */
  public long minimumOrderPence() {
    return number("minimumOrderPence");
  }

  /** The fee for a delivery to the postcode of the search, in pence. */
  public long deliveryFeePence() {
    return number("deliveryFeePence");
  }
}

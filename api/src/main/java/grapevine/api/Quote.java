package grapevine.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The price of a basket. A quote creates at most one order, however often it is {@linkplain
 * Grapevine#place placed}. To order the same basket again, get a new quote.
 */
public final class Quote extends Document {
  private final Basket basket;
  private final String key = UUID.randomUUID().toString();

  Quote(Basket basket, JsonNode json) {
    super(json);
    this.basket = basket;
  }

  /** What the customer pays, in pence. */
  public long totalPence() {
    return number("totalPence");
  }

  /** The tax on top of the menu's prices, in pence, which the total includes; else 0. */
  public long addedTaxPence() {
    return at("addedTax").path("pence").asLong();
  }

  /** The fee for the delivery, in pence, which the total includes. */
  public long deliveryFeePence() {
    return number("deliveryFeePence");
  }

  /** What offers and the voucher take off the total, in pence. */
  public long discountPence() {
    return number("discountPence");
  }

  /** The names of the offers that apply. A voucher's name is its code. */
  public List<String> offers() {
    return list(at("breakdown").path("offers"), offer -> offer.path("name").asText());
  }

  /** Sentences for the customer about offers that do not apply, such as what to add for one. */
  public List<String> offerHints() {
    return list("offerHints", hint -> hint.path("detail").asText());
  }

  /** Whether the basket can be ordered, which means that there are no {@link #issues}. */
  public boolean isOrderable() {
    return isTrue("orderable");
  }

  /** What has to be changed before the basket can be ordered. */
  public List<Issue> issues() {
    return list("issues", Issue::new);
  }

  /** The accepted payment methods; empty if the restaurant has set none. */
  public List<PaymentMethod> paymentMethods() {
    return list("paymentMethods", name -> PaymentMethod.of(name.asText())).stream()
        .flatMap(Optional::stream)
        .toList();
  }

  Basket basket() {
    return basket;
  }

  /** The idempotency key of the order. */
  String key() {
    return key;
  }

  /** A reason why a basket cannot be ordered. */
  public static final class Issue extends Document {
    private Issue(JsonNode json) {
      super(json);
    }

    /** The kind of issue, such as {@code BELOW_MINIMUM}. Later releases can have more. */
    public String code() {
      return text("code");
    }

    /** A readable description of the issue. */
    public String detail() {
      return text("detail");
    }
  }
}

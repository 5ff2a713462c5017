package grapevine.frontend.api.orders;

import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.PhoneNumbers;
import grapevine.frontend.api.places.PostcodeField;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.Bounds;
import grapevine.ordering.FulfilmentType;
import grapevine.ordering.orders.DeliverTo;
import grapevine.ordering.orders.OrderRequest;
import grapevine.ordering.orders.QuoteRequest;
import grapevine.ordering.places.Postcode;
import grapevine.ordering.text.FoldedText;
import grapevine.ordering.text.PostcodeParser;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Validates an order's fields before the cluster is called. Checks that depend on the restaurant
 * are made later, when the basket is priced.
 */
final class OrderValidation {
  private static final Pattern SIGNS = Pattern.compile("[^\\p{L}\\p{N}]+");

  /** Nothing, a single letter, and what people type to get past a field; all without signs. */
  private static final Pattern NO_HOUSE =
      Pattern.compile("[a-z]?|0+|x+|na|none|null|unknown|tb[acd]|collection");

  private OrderValidation() {}

  static void require(ApiCallContext call, OrderRequest order) {
    Postcode postcode = postcode(call, order.postcode());
    if (order.service() == FulfilmentType.DELIVERY && order.deliverTo() == null) {
      throw ProblemCode.FIELD_INVALID.refusedAt(
          "/deliverTo", "deliverTo is required for DELIVERY: the name and address.");
    }
    if (order.deliverTo() != null) {
      requireRecipient(call, order.service(), order.deliverTo(), postcode);
    }
    Long expected = order.expectedTotalPence();
    if (expected != null && expected < 0) {
      throw ProblemCode.FIELD_INVALID.refusedAt(
          "/expectedTotalPence", "expectedTotalPence must not be negative.");
    }
  }

  /** For a telephone order. */
  static void requireCaller(OrderRequest order) {
    if (order.deliverTo() == null) {
      throw ProblemCode.FIELD_INVALID.refusedAt(
          "/deliverTo", "deliverTo is required: the caller's name.");
    }
  }

  static void requireRecipient(
      ApiCallContext call, FulfilmentType service, DeliverTo to, Postcode postcode) {
    if (service == FulfilmentType.DELIVERY) {
      requireHouse(call, to.line1(), postcode);
    }
    requirePhone(call, to.phone());
  }

  /** For what a customer sends. */
  static void requireNoZone(QuoteRequest basket) {
    if (basket.zone() != null) {
      throw ProblemCode.FIELD_INVALID.refusedAt(
          "/zone", "Only staff can choose a zone, for a telephone order.");
    }
  }

  /** For what a customer sends. Staff may type zeros for a caller who withholds their number. */
  static void requireRealPhone(ApiCallContext call, DeliverTo to) {
    if (to != null && to.phone() != null && PhoneNumbers.isFiller(to.phone(), call.region())) {
      throw ProblemCode.FIELD_INVALID.refusedAt(
          "/deliverTo/phone",
          call.translator()
              .text(
                  "Write a phone number on which the restaurant can reach you, like {{example}}.",
                  Map.of("example", PhoneNumbers.example(call.region()))));
    }
  }

  /** The body of a request for a quote. A quote binds nobody, so its lookup needs no signature. */
  static QuoteRequest basket(ApiCallContext call) {
    QuoteRequest basket = call.body(QuoteRequest.class);
    postcode(call, basket.postcode());
    return basket
        .withLookup(basket.lookup() == null ? null : basket.lookup().unsigned())
        .spelledFor(call.region());
  }

  /** A missing postcode is accepted here, as null. The quote requires one for DELIVERY. */
  private static Postcode postcode(ApiCallContext call, String typed) {
    return typed == null ? null : PostcodeField.requireInBody(call, typed);
  }

  /** Houses have names in any script, or only a number. So only what cannot be one is refused. */
  private static void requireHouse(ApiCallContext call, String line1, Postcode postcode) {
    String text = SIGNS.matcher(FoldedText.of(line1)).replaceAll("");
    boolean isOutcode = postcode != null && postcode.outcode().equalsIgnoreCase(text);
    if (isOutcode
        || NO_HOUSE.matcher(text).matches()
        || PostcodeParser.isOnlyPostcodes(text, call.region())) {
      throw ProblemCode.FIELD_INVALID.refusedAt(
          "/deliverTo/line1",
          call.translator()
              .text(
                  "A delivery needs the number or name of the house, and the street, like 1 North Road."));
    }
  }

  /**
   * The number is for people, who can read "07700 900123 ext 4, or 0191 334 2000". So only a text
   * without a number is refused.
   */
  private static void requirePhone(ApiCallContext call, String phone) {
    if (phone != null
        && phone.chars().filter(Character::isDigit).count() < Bounds.PHONE_DIGITS_MIN) {
      throw ProblemCode.FIELD_INVALID.refusedAt(
          "/deliverTo/phone",
          call.translator()
              .text(
                  "Write a phone number with at least 7 digits, like {{example}}.",
                  Map.of("example", PhoneNumbers.example(call.region()))));
    }
  }
}

package grapevine.frontend.api.contacts;

import grapevine.common.InvalidFieldException;
import grapevine.ordering.Bounds;
import grapevine.ordering.contacts.PushSubscription;
import grapevine.ordering.deliveries.OfferArea;

/**
 * The body of {@code POST /v1/push-subscriptions}.
 *
 * @param restaurantId only for a kitchen
 * @param postcode only for a courier, like {@code withinMetres} and {@code districts}
 */
record PushSubscriptionRequest(
    String endpoint,
    String p256dh,
    String auth,
    PushSubscription.Purpose purpose,
    String restaurantId,
    String postcode,
    Integer withinMetres,
    String districts) {
  /** RFC 8291: an uncompressed point of the curve P-256, and a secret of 16 bytes. */
  private static final int KEY_BYTES = 65;

  private static final int SECRET_BYTES = 16;

  PushSubscriptionRequest {
    endpoint = Bounds.required("endpoint", endpoint, PushSubscription.ENDPOINT_CHARS_MAX).strip();
    p256dh = base64Url("p256dh", p256dh, KEY_BYTES);
    auth = base64Url("auth", auth, SECRET_BYTES);
    Bounds.present("purpose", purpose);
    Bounds.optional("restaurantId", restaurantId, Bounds.ID_CHARS);
    Bounds.optional("postcode", postcode, Bounds.ID_CHARS);
    Bounds.optional("districts", districts, Bounds.TEXT_CHARS);
    if ((purpose == PushSubscription.Purpose.KITCHEN) != (restaurantId != null)) {
      throw new InvalidFieldException(
          "restaurantId",
          "restaurantId is required for the purpose KITCHEN, and not allowed for other purposes");
    }
    if (postcode != null && districts != null) {
      throw new InvalidFieldException("districts", "districts cannot be combined with postcode");
    }
    if (purpose != PushSubscription.Purpose.COURIER && (postcode != null || districts != null)) {
      throw new InvalidFieldException(
          "purpose", "postcode and districts are allowed only for the purpose COURIER");
    }
    if (withinMetres != null && postcode == null) {
      throw new InvalidFieldException("withinMetres", "withinMetres needs a postcode");
    }
    if (withinMetres != null) {
      Bounds.number("withinMetres", withinMetres, OfferArea.METRES_MIN, OfferArea.METRES_MAX);
    }
  }

  /** Libraries differ in alphabet and padding, so this takes all and gives one spelling. */
  private static String base64Url(String field, String text, int length) {
    String urlSafe =
        Bounds.required(field, text, Bounds.ID_CHARS).replace('+', '-').replace('/', '_');
    String bare = urlSafe.replaceFirst("={1,2}$", "");
    if (!bare.matches("[\\w-]{" + (length * 4 + 2) / 3 + "}")) {
      throw new InvalidFieldException(
          field,
          field + " must be " + length + " bytes in base64url, exactly as the browser provides it");
    }
    return bare;
  }
}

package grapevine.frontend.api.shops;

import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.RequestRefused;
import grapevine.ordering.Bounds;
import grapevine.ordering.shops.PhotoPaths;
import grapevine.ordering.shops.SetShopBranding;
import grapevine.ordering.shops.Shop;
import grapevine.ordering.shops.ShopSlug;
import grapevine.ordering.text.TextCleaner;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A request to change a shop, as the user typed it. A null field leaves the value unchanged, and an
 * empty string removes it.
 */
record ShopEdit(String address, String colour, String logo, String cover) {
  private static final Pattern COLOUR = Pattern.compile("#? ?([0-9a-f]{3}|[0-9a-f]{6})");
  private static final Pattern LINK = Pattern.compile("^.*/r/|[/#?]+$", Pattern.CASE_INSENSITIVE);

  /** Empty if the address stays. A whole link counts as its end. */
  Optional<String> newAddress(Shop now) {
    if (address == null) {
      return Optional.empty();
    }
    if (address.length() > Bounds.NOTE_CHARS) {
      throw wrongLength();
    }
    String typed = LINK.matcher(TextCleaner.plain(address)).replaceAll("");
    if (typed.equals(now.address())) {
      return Optional.empty();
    }
    if (ShopSlug.hasOtherScript(typed)) {
      throw ProblemCode.FIELD_INVALID.refusedAt(
          "/address", "Write the shop's web address with the letters a to z, digits and dashes.");
    }
    String wish = ShopSlug.of(typed);
    if (wish.length() < ShopSlug.CHARS_MIN || wish.length() > ShopSlug.CHARS_MAX) {
      throw wrongLength();
    }
    if (ShopSlug.isLikeId(wish)) {
      throw ProblemCode.FIELD_INVALID.refusedAt(
          "/address",
          "This web address looks like the id of a restaurant. Begin it with your restaurant's name.");
    }
    return Optional.of(wish).filter(other -> !other.equals(now.address()));
  }

  /** Empty if the look is not named. */
  Optional<SetShopBranding> newLook(Shop now, long atMillis) {
    if (colour == null && logo == null && cover == null) {
      return Optional.empty();
    }
    return Optional.of(
        new SetShopBranding(
            now.restaurantId(),
            colour == null ? now.colour() : cleanColour(),
            hash("/logo", logo, now.logo()),
            hash("/cover", cover, now.cover()),
            atMillis));
  }

  static String requireHash(String pointer, String picture) {
    return PhotoPaths.hashIn(picture == null ? null : picture.strip())
        .orElseThrow(
            () ->
                ProblemCode.FIELD_INVALID.refusedAt(
                    pointer,
                    "Upload a photo first, and send the path from the response: /photos/HASH."));
  }

  private static RequestRefused wrongLength() {
    return ProblemCode.FIELD_INVALID.refusedAt(
        "/address",
        "An address has {{min}} to {{max}} letters, digits and dashes.",
        Map.of("min", ShopSlug.CHARS_MIN, "max", ShopSlug.CHARS_MAX));
  }

  /** A drawing that is sent back as it was shown stays the demo's, and is not stored. */
  private static String hash(String pointer, String typed, String now) {
    if (typed == null || typed.equals(now)) {
      return PhotoPaths.hashIn(now).orElse(null);
    }
    return typed.isBlank() ? null : requireHash(pointer, typed);
  }

  private String cleanColour() {
    if (colour.isBlank()) {
      return null;
    }
    Matcher hex = COLOUR.matcher(TextCleaner.plain(colour).toLowerCase(Locale.ROOT));
    if (!hex.matches()) {
      throw ProblemCode.FIELD_INVALID.refusedAt(
          "/colour", "Give the colour as six hex digits, such as #1f7a4d.");
    }
    String digits = hex.group(1);
    return "#" + (digits.length() == 3 ? digits.replaceAll("[0-9a-f]", "$0$0") : digits);
  }
}

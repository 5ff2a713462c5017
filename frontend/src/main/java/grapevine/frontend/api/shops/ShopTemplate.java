package grapevine.frontend.api.shops;

import com.github.benmanes.caffeine.cache.Cache;
import grapevine.common.Caches;
import grapevine.common.region.Translator;
import grapevine.frontend.api.PageTemplate;
import grapevine.frontend.api.WebFile;
import java.util.Map;

/** Renders the customer's page from the template web/index.html, and caches it. Thread-safe. */
final class ShopTemplate {
  /** Roughly: a page, its compressed form, and the content that it was made from. */
  private static final int BYTES_MAX = 24 << 20;

  private final PageTemplate page =
      new PageTemplate(
          "index", translator -> new Model(ShopManifestApi.Links.PLAIN, null, null, null));
  private final PageTemplate unknown =
      new PageTemplate(
          "missing",
          translator ->
              Map.of(
                  "title",
                  translator.text("There is no shop at this address"),
                  "advice",
                  translator.text(
                      "Check the spelling of the link, or look for the restaurant by your postcode.")));
  private final PageTemplate unavailable =
      new PageTemplate(
          "missing",
          translator ->
              Map.of(
                  "title", translator.text("This shop cannot be shown right now"),
                  "advice", translator.text("Reload this page in a moment.")));
  private final Cache<Version, Made> made = Caches.ofWeight(BYTES_MAX, it -> 3 * it.file.length());

  /**
   * The values that the page template reads. On a page without a shop, all but {@code app} are
   * null.
   */
  private record Model(
      ShopManifestApi.Links app, ShopPageMetadata head, MenuView menu, String searchData) {}

  private record Version(String restaurantId, Translator translator) {}

  private record Made(ShopContent content, WebFile file) {}

  /** The page without a shop. */
  WebFile plain(Translator translator) {
    return page.render(translator);
  }

  WebFile of(ShopContent content, Translator translator) {
    Version version = new Version(content.shop().restaurantId(), translator);
    Made known = made.getIfPresent(version);
    if (known != null && known.content.equals(content)) {
      return known.file;
    }
    Model model =
        new Model(
            ShopManifestApi.Links.of(content.shop()),
            ShopPageMetadata.of(content, translator),
            MenuView.of(content, translator),
            ShopJsonLd.of(content, translator.region()));
    WebFile file = page.render(translator, model);
    made.put(version, new Made(content, file));
    return file;
  }

  WebFile unknown(Translator translator) {
    return unknown.render(translator);
  }

  WebFile unavailable(Translator translator) {
    return unavailable.render(translator);
  }
}

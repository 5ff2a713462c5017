package grapevine.frontend.api.shops;

import com.github.benmanes.caffeine.cache.Cache;
import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.Template;
import grapevine.common.Caches;
import grapevine.frontend.api.WebFile;
import grapevine.frontend.api.WebPages;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * Renders the customer's page from the Mustache template web/index.html. The template escapes all
 * text, and loads its partials from the same folder. Thread-safe.
 */
final class ShopTemplate {
  /** Roughly: a page, its compressed form, and the content that it was made from. */
  private static final int BYTES_MAX = 24 << 20;

  private static final List<String> MODULES = JavaScriptImports.of("customer.js");
  private static final Template PAGE = compile("index");
  private static final Template MISSING = compile("shops/missing");

  private final WebFile plain =
      WebFile.html(PAGE.execute(new Model(ShopManifestApi.Links.PLAIN, null, null, null)));
  private final Cache<String, Made> made = Caches.ofWeight(BYTES_MAX, it -> 3 * it.file.length());

  /**
   * The values that the page template reads. On a page without a shop, all but {@code app} are
   * null.
   */
  private record Model(
      ShopManifestApi.Links app, ShopPageMetadata head, MenuView menu, String searchData) {
    @SuppressWarnings("UnusedMethod") // The template calls it.
    List<String> modules() {
      return MODULES;
    }
  }

  private record Made(ShopContent content, WebFile file) {}

  /** The page without a shop. */
  WebFile plain() {
    return plain;
  }

  WebFile of(ShopContent content) {
    String id = content.shop().restaurantId();
    Made known = made.getIfPresent(id);
    if (known != null && known.content.equals(content)) {
      return known.file;
    }
    Model model =
        new Model(
            ShopManifestApi.Links.of(content.shop()),
            ShopPageMetadata.of(content),
            MenuView.of(content),
            ShopJsonLd.of(content));
    WebFile file = WebFile.html(PAGE.execute(model));
    made.put(id, new Made(content, file));
    return file;
  }

  /** A page that says why there is no shop to show. */
  WebFile missing(String title, String advice) {
    return WebFile.html(MISSING.execute(Map.of("title", title, "advice", advice)));
  }

  private static Template compile(String name) {
    return Mustache.compiler().withLoader(ShopTemplate::source).compile(source(name));
  }

  private static Reader source(String name) {
    return new StringReader(new String(WebPages.bytes(name + ".html"), StandardCharsets.UTF_8));
  }
}

package grapevine.frontend.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.benmanes.caffeine.cache.Cache;
import com.samskivert.mustache.Escapers;
import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.Template;
import grapevine.common.Caches;
import grapevine.common.Json;
import grapevine.common.region.Language;
import grapevine.common.region.Region;
import grapevine.common.region.Translator;
import grapevine.frontend.bundles.BundledPage;
import grapevine.frontend.http.ApiRequest;
import grapevine.ordering.payments.OnlineCurrencies;
import grapevine.ordering.restaurants.DishSizeDetector;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.eclipse.jetty.http.QuotedQualityCSV;

/**
 * A page's Mustache template from the folder {@code web}, which also holds its partials. The
 * template escapes all text, and translates what stands in a section {@code t}. Each page carries
 * the region and the texts that its scripts need, so they cost no request. Thread-safe.
 */
public final class PageTemplate {
  /** The language picker sets it, in i18n.js. */
  private static final String LANGUAGE_COOKIE = "language";

  /** Enough for every language, before and after the region is chosen. */
  private static final int VERSIONS_MAX = 16;

  private final String name;
  private final Function<Translator, ?> usualModel;
  private final Cache<Translator, WebFile> rendered = Caches.ofSize(VERSIONS_MAX);
  private Template template;

  /** A button of the language picker. */
  record Choice(String tag, String name, boolean isCurrent) {}

  /**
   * @param name the file's name without {@code .html}
   * @param usualModel gives the values for {@link #render(Translator)}
   */
  public PageTemplate(String name, Function<Translator, ?> usualModel) {
    this.name = name;
    this.usualModel = usualModel;
  }

  /** It is made at its first use, because bundling would delay the front end's start. */
  private synchronized Template template() {
    if (template == null) {
      template =
          Mustache.compiler()
              .withLoader(partial -> new StringReader(WebPages.text(partial + ".html")))
              .compile(WebPages.bundled(name).template());
    }
    return template;
  }

  /** The reader's language is the one that they picked, else their browser's, else the region's. */
  public static Translator translatorFor(ApiRequest request, Region region) {
    return new Translator(
        region,
        request
            .cookie(LANGUAGE_COOKIE)
            .flatMap(Language::find)
            .or(() -> accepted(request))
            .orElseGet(() -> Language.of(region)));
  }

  private static Optional<Language> accepted(ApiRequest request) {
    QuotedQualityCSV tags = new QuotedQualityCSV();
    try {
      request.headerLines("Accept-Language").forEach(tags::addValue);
      return tags.getValues().stream().flatMap(tag -> Language.nearest(tag).stream()).findFirst();
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  /** The page with its usual values. The result is cached. */
  public WebFile render(Translator translator) {
    return rendered.get(translator, it -> render(it, usualModel.apply(it)));
  }

  public WebFile render(Translator translator, Object model) {
    Mustache.Lambda translate =
        (key, out) -> out.write(Escapers.HTML.escape(translator.text(key.execute())));
    Map<String, Object> shared =
        Map.of(
            "t", translate,
            "language", translator.language().tag(),
            "languages", choices(translator.language()),
            "localeJson", localeJson(translator));
    StringWriter page = new StringWriter();
    template().execute(model, shared, page);
    return WebFile.html(page.toString());
  }

  private static List<Choice> choices(Language current) {
    return Language.TAGS.stream()
        .map(tag -> new Choice(tag, Language.ownName(tag), tag.equals(current.tag())))
        .toList();
  }

  /** What i18n.js reads. */
  private String localeJson(Translator translator) {
    ObjectNode region = Json.mapper().valueToTree(translator.region().conventions());
    region.setAll(Json.mapper().<ObjectNode>valueToTree(translator.region()));
    region.put("priceStep", translator.region().priceStep());
    region.put("cashStep", translator.region().cashStep());
    region.put("hasLocalMethods", OnlineCurrencies.hasLocalMethods(translator.region().currency()));
    region.put("hasPayPal", OnlineCurrencies.hasPayPal(translator.region()));
    region.put("isInEu", translator.region().inEuropeanUnion());
    region.put("browserTimeZone", translator.region().timeZoneForBrowsers());
    ObjectNode page = catalogue(translator);
    page.set("region", region);
    page.set("sizes", Json.mapper().valueToTree(DishSizeDetector.VOCABULARY));
    return scriptData(page);
  }

  /** A script falls back to the key, so English needs few texts. */
  private ObjectNode catalogue(Translator translator) {
    BundledPage bundled = WebPages.bundled(name);
    ObjectNode page = Json.mapper().createObjectNode();
    page.put("taxName", translator.taxName());
    page.put("language", translator.language().tag());
    page.put("fullTag", translator.language().fullTag());
    page.put("hasTwelveHourClock", translator.hasTwelveHourClock());
    page.put("locale", translator.locale().toLanguageTag());
    ObjectNode texts = page.putObject("texts");
    translator
        .language()
        .texts()
        .forEach(
            (key, text) -> {
              if (!text.equals(key) && bundled.usesText(Language.withoutPluralForm(key))) {
                texts.put(key, text);
              }
            });
    return page;
  }

  /** JSON that is safe inside a script element: it has no "<", so no text can end the element. */
  public static String scriptData(ObjectNode data) {
    return Json.text(data).replace("<", "\\u003c");
  }
}

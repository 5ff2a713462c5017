package grapevine.frontend.api;

import grapevine.common.region.PostcodeFormat;
import grapevine.common.region.Region;
import grapevine.common.region.Translator;
import grapevine.frontend.bundles.BundledPage;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.cluster.Settings;
import grapevine.ordering.office.OfficeQuery;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Serves the web pages from the folder {@code web} of this jar. */
public final class WebPages {

  /** The templates by operationId. */
  private static final Map<String, String> TRANSLATED_PAGES =
      Map.of(
          "getKitchenPage", "kitchen",
          "getCourierPage", "courier",
          "getReceiptPage", "receipt",
          "getMailPage", "mail",
          "getJoinPage", "join",
          "getPrivacyPage", "privacy");

  private static final Map<String, String> TYPES =
      Map.of(
          "html",
          WebFile.HTML,
          "css",
          "text/css; charset=utf-8",
          "js",
          "text/javascript; charset=utf-8",
          "map",
          "application/json",
          "svg",
          "image/svg+xml",
          "png",
          "image/png",
          "webmanifest",
          "application/manifest+json");

  /** This folder is served from Leaflet's WebJar, whose version is in its paths. */
  private static final String LEAFLET = "leaflet/";

  private static final String LEAFLET_JAR = "/META-INF/resources/webjars/leaflet/1.9.4/dist/";

  private static final Duration OFFICE_PATIENCE = Duration.ofSeconds(1);

  /** By the page's name. The jar does not change, so each page is bundled once. */
  private static final Map<String, BundledPage> BUNDLED = new ConcurrentHashMap<>();

  /** Cached files by name. */
  private final Map<String, WebFile> files = new TreeMap<>();

  private final Map<String, PageTemplate> templates = new ConcurrentHashMap<>();
  private final ClusterEndpointWrapper calls;
  private final BiFunction<ApiRequest, Translator, CompletableFuture<WebFile>> start;

  /** Once this is known, the office's page needs no search. */
  private volatile boolean hasRestaurant;

  /**
   * @param start gives the customer's page for {@code /}
   */
  public WebPages(
      ClusterEndpointWrapper calls,
      BiFunction<ApiRequest, Translator, CompletableFuture<WebFile>> start) {
    this.calls = calls;
    this.start = start;
  }

  public void addTo(Router router) {
    router.bindOpen("getHomePage", this::home);
    TRANSLATED_PAGES.forEach(
        (id, name) -> router.bindOpen(id, request -> translatedPage(name, request)));
    router.bindOpen("getOfficePage", this::officePage);
    router.bindOpen("getClusterPage", this::clusterPage);
    // Browsers request it without being told to.
    router.bindOpen("getFavicon", request -> done(asset("icon.svg").reply(200, request)));
    // A worker serves only the pages at and below its own folder.
    router.bindOpen("getServiceWorker", request -> done(part("service-worker.js", request)));
    router.bindOpen("getAsset", request -> done(part(request.capture(0), request)));
    router.bindOpen(
        "getFeatureAsset",
        request -> done(part(request.capture(0) + "/" + request.capture(1), request)));
    router.bindOpen("getGalleryPage", request -> done(asset(pictured(request)).page(request)));
  }

  /** Pages are not served here, because they need their content policy. */
  private Reply part(String file, ApiRequest request) {
    if (file.endsWith(".html")) {
      throw ProblemCode.NOT_FOUND.refused();
    }
    return asset(file).reply(200, request);
  }

  /** The simulator generates the gallery's pages, and the build adds them to this jar. */
  private static String pictured(ApiRequest request) {
    String file = request.capture(0);
    return "gallery/" + (file.isEmpty() ? "index.html" : file);
  }

  /** Browsers get the page; programs get links to the API. */
  private CompletableFuture<Reply> home(ApiRequest request) {
    boolean isBrowser = request.header("Accept").orElse("").contains("text/html");
    CompletableFuture<Reply> reply =
        isBrowser
            ? translated(request, translator -> start.apply(request, translator))
            : calls
                .regionForPage(request)
                .thenApply(region -> Reply.json(200, welcome(region.orElse(Region.byDefault()))));
    return reply.thenApply(it -> it.with("Vary", "Accept"));
  }

  private static <T> CompletableFuture<T> done(T value) {
    return CompletableFuture.completedFuture(value);
  }

  private CompletableFuture<Reply> translatedPage(String name, ApiRequest request) {
    return translated(request, translator -> done(template(name).render(translator)));
  }

  private CompletableFuture<Reply> translated(
      ApiRequest request, Function<Translator, CompletableFuture<WebFile>> page) {
    return inRegion(
        request,
        region ->
            page.apply(PageTemplate.translatorFor(request, region))
                .thenApply(file -> file.translatedPage(200, request)));
  }

  private CompletableFuture<Reply> officePage(ApiRequest request) {
    CompletableFuture<Void> refreshed = calls.recentSettings().refresh();
    return inRegion(
        request,
        region ->
            refreshed
                .thenCompose(known -> isMarketplace(request))
                .thenApply(isEnglishOnly -> renderOffice(request, region, isEnglishOnly)));
  }

  /** A marketplace's office is English, so it has no language picker. */
  private Reply renderOffice(ApiRequest request, Region region, boolean isEnglishOnly) {
    PageTemplate office =
        templates.computeIfAbsent(
            isEnglishOnly ? "office in English" : "office",
            it -> new PageTemplate("office", translator -> Map.of("isEnglishOnly", isEnglishOnly)));
    return isEnglishOnly
        ? office.render(Translator.english(region)).page(request)
        : office.render(PageTemplate.translatorFor(request, region)).translatedPage(200, request);
  }

  /**
   * The settings also say MARKETPLACE until the owner of a new cluster has chosen. So, as in
   * set-up.js, a marketplace counts only once it has a restaurant. False if the cluster does not
   * tell in time.
   */
  private CompletableFuture<Boolean> isMarketplace(ApiRequest request) {
    Optional<Settings> settings = calls.recentSettings().last();
    if (settings.isEmpty() || settings.get().business() != Settings.Business.MARKETPLACE) {
      return done(false);
    }
    if (settings.get().demo() || hasRestaurant) {
      return done(true);
    }
    ApiCallContext call = calls.forPage(request);
    return call.ask(new OfficeQuery.SearchRestaurants("", null))
        .thenApply(seen -> hasRestaurant = !seen.answer().items().isEmpty())
        .exceptionally(failure -> false)
        .applyToEither(call.after(OFFICE_PATIENCE).thenApply(late -> false), found -> found);
  }

  /** It shows no money, and operators need it most while the cluster does not answer. */
  private CompletableFuture<Reply> clusterPage(ApiRequest request) {
    return calls
        .regionForPage(request)
        .thenApply(region -> Translator.english(region.orElse(Region.byDefault())))
        .thenCombine(
            calls.recentSettings().refresh(),
            (english, known) ->
                template("cluster").render(english, Map.of("teaches", teaches())).page(request));
  }

  /** A cluster that has not said that it is the demo may be a real shop. */
  private boolean teaches() {
    return calls.isPlayground() || calls.recentSettings().last().filter(Settings::demo).isPresent();
  }

  /** A page with a guessed region could show amounts in the wrong currency. */
  private CompletableFuture<Reply> inRegion(
      ApiRequest request, Function<Region, CompletableFuture<Reply>> page) {
    return calls
        .regionForPage(request)
        .thenCompose(region -> region.map(page).orElseGet(() -> done(waitingPage(request))));
  }

  private Reply waitingPage(ApiRequest request) {
    Translator translator = PageTemplate.translatorFor(request, Region.byDefault());
    Map<String, Object> model =
        Map.of(
            "title", translator.text("The service is not available at the moment"),
            "advice", translator.text("This page will try again in a few seconds."),
            "reloads", true);
    return template("missing").render(translator, model).translatedPage(503, request);
  }

  private PageTemplate template(String name) {
    return templates.computeIfAbsent(name, it -> new PageTemplate(it, translator -> Map.of()));
  }

  private synchronized WebFile asset(String file) {
    return files.computeIfAbsent(file, WebPages::read);
  }

  private static WebFile read(String file) {
    String type = TYPES.get(file.substring(file.lastIndexOf('.') + 1));
    // An encoded slash can arrive here, so the name is checked.
    if (type == null || !file.matches("([a-z]+/)?[a-z0-9-]+\\.[a-z]+")) {
      throw ProblemCode.NOT_FOUND.refused();
    }
    Optional<String> page = BundledPage.pageOf(file);
    if (page.isEmpty()) {
      return new WebFile(type, bytes(file));
    }
    byte[] bundle = bundled(page.get()).file(file).orElseThrow(ProblemCode.NOT_FOUND::refused);
    // A new comment changes a source map, but not its name.
    return file.endsWith(".map") ? new WebFile(type, bundle) : WebFile.immutable(type, bundle);
  }

  static BundledPage bundled(String page) {
    return BUNDLED.computeIfAbsent(page, name -> new BundledPage(name, WebPages::text));
  }

  static String text(String file) {
    return new String(bytes(file), StandardCharsets.UTF_8);
  }

  /** A file of the folder. Its name is not checked. */
  public static byte[] bytes(String file) {
    try (InputStream found = WebPages.class.getResourceAsStream(resourceOf(file))) {
      if (found == null) {
        throw ProblemCode.NOT_FOUND.refused();
      }
      return found.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read a page from the jar", e);
    }
  }

  private static String resourceOf(String file) {
    return file.startsWith(LEAFLET)
        ? LEAFLET_JAR + file.substring(LEAFLET.length())
        : "/web/" + file;
  }

  private static Map<String, String> welcome(Region region) {
    PostcodeFormat format = region.conventions().postcode();
    String place = format == null || format.example() == null ? "AREA" : format.example();
    Map<String, String> welcome = new LinkedHashMap<>();
    welcome.put("name", "Grapevine front end, API v1");
    welcome.put("restaurants", "/v1/restaurants?postcode=" + place.replace(" ", "%20"));
    welcome.put("cluster", "/v1/cluster");
    welcome.put("contract", OpenApiSpecApi.PATH);
    welcome.put("documentation", "README.md and docs/ of the project");
    return welcome;
  }
}

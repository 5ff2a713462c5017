package grapevine.frontend.api;

import grapevine.common.Sha256;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.zip.GZIPOutputStream;

/**
 * Serves the web pages from the folder {@code web} of this jar. A page loads scripts, styles and
 * pictures only from its own front end, but may call any, so that it keeps working when its front
 * end fails (ADR 19). Browsers check every cached file before they use it, so that a page never
 * mixes files of two releases.
 */
public final class WebPages {
  private static final String CONTENT_POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:;"
          + " connect-src 'self' http: https:; manifest-src 'self'; base-uri 'none'; form-action 'self';"
          + " frame-ancestors 'none'; require-trusted-types-for 'script';"
          + " trusted-types service-worker";

  /** The page files by path. */
  private static final Map<String, String> PAGES =
      Map.of(
          "/kitchen",
          "kitchen.html",
          "/courier",
          "courier.html",
          "/cluster",
          "cluster.html",
          "/join",
          "join.html",
          "/receipt",
          "receipt.html",
          "/office",
          "office.html");

  private static final Map<String, String> TYPES =
      Map.of(
          "html",
          "text/html; charset=utf-8",
          "css",
          "text/css; charset=utf-8",
          "js",
          "text/javascript; charset=utf-8",
          "svg",
          "image/svg+xml",
          "png",
          "image/png",
          "webmanifest",
          "application/manifest+json");

  /** Cached files by name. */
  private final Map<String, Asset> files = new TreeMap<>();

  /**
   * @param tag the ETag, which changes with the content
   */
  private record Content(Reply reply, String tag) {
    static Content of(String type, byte[] body) {
      String digest = HexFormat.of().formatHex(Sha256.newDigest().digest(body), 0, 16);
      return new Content(Reply.of(200, type, body), '"' + digest + '"');
    }
  }

  /** A file as it is, and compressed for browsers that can read that. */
  private record Asset(Content plain, Content compressed) {
    Content forReader(ApiRequest request) {
      boolean isAble = request.header("Accept-Encoding").orElse("").contains("gzip");
      return isAble ? compressed : plain;
    }
  }

  public void addTo(Router router) {
    router.getOpen("/", this::home);
    PAGES.forEach((path, file) -> router.getOpen(path, request -> done(page(file, request))));
    // Browsers request it without being told to.
    router.getOpen("/favicon.ico", request -> done(fresh(asset("icon.svg"), request)));
    // A worker serves only the pages at and below its own folder.
    router.getOpen("/service-worker.js", request -> done(part("service-worker.js", request)));
    router.getOpen("/assets/{file}", request -> done(part(request.capture(0), request)));
    router.getOpen(
        "/assets/{folder}/{file}",
        request -> done(part(request.capture(0) + "/" + request.capture(1), request)));
    router.getOpen("/gallery/{file}", request -> done(page(pictured(request), request)));
  }

  /** Pages are not served here, because they need their content policy. */
  private Reply part(String file, ApiRequest request) {
    if (file.endsWith(".html")) {
      throw ProblemCode.NOT_FOUND.refused();
    }
    return fresh(asset(file), request);
  }

  /** The rules of the protocol as moving pictures, from docs/gallery. */
  private static String pictured(ApiRequest request) {
    String file = request.capture(0);
    return "gallery/" + (file.isEmpty() ? "index.html" : file);
  }

  /** Browsers get the page; programs get links to the API. */
  private CompletableFuture<Reply> home(ApiRequest request) {
    boolean isBrowser = request.header("Accept").orElse("").contains("text/html");
    Reply reply = isBrowser ? page("index.html", request) : Reply.json(200, welcome());
    return done(reply.with("Vary", "Accept"));
  }

  private static CompletableFuture<Reply> done(Reply reply) {
    return CompletableFuture.completedFuture(reply);
  }

  private Reply page(String file, ApiRequest request) {
    return fresh(asset(file), request)
        .with("Content-Security-Policy", CONTENT_POLICY)
        .with("Referrer-Policy", "no-referrer");
  }

  private static Reply fresh(Asset asset, ApiRequest request) {
    Content content = asset.forReader(request);
    boolean isKept =
        request.headerLines("If-None-Match").stream().anyMatch(kept -> kept.contains(content.tag));
    return (isKept ? Reply.empty(304) : content.reply)
        .with("ETag", content.tag)
        .with("Vary", "Accept-Encoding")
        .with("Cache-Control", "no-cache");
  }

  private synchronized Asset asset(String file) {
    return files.computeIfAbsent(file, WebPages::read);
  }

  private static Asset read(String file) {
    String type = TYPES.get(file.substring(file.lastIndexOf('.') + 1));
    // An encoded slash can arrive here, so the name is checked.
    if (type == null || !file.matches("([a-z]+/)?[a-z0-9-]+\\.[a-z]+")) {
      throw ProblemCode.NOT_FOUND.refused();
    }
    try (InputStream found = WebPages.class.getResourceAsStream("/web/" + file)) {
      if (found == null) {
        throw ProblemCode.NOT_FOUND.refused();
      }
      byte[] content = found.readAllBytes();
      Content compressed = Content.of(type, compressed(content));
      return new Asset(
          Content.of(type, content),
          new Content(compressed.reply.with("Content-Encoding", "gzip"), compressed.tag));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read a page from the jar", e);
    }
  }

  private static byte[] compressed(byte[] content) throws IOException {
    ByteArrayOutputStream smaller = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(smaller)) {
      gzip.write(content);
    }
    return smaller.toByteArray();
  }

  private static Map<String, String> welcome() {
    Map<String, String> welcome = new LinkedHashMap<>();
    welcome.put("name", "Grapevine front end, API v1");
    welcome.put("restaurants", "/v1/restaurants?postcode=DH1%203LE");
    welcome.put("cluster", "/v1/cluster");
    welcome.put("contract", ContractApi.PATH);
    welcome.put("documentation", "README.md and docs/ of the project");
    return welcome;
  }
}

package grapevine.frontend.api;

import grapevine.common.Sha256;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.Gzip;
import grapevine.frontend.http.Reply;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * A static file for browsers, kept both plain and compressed. Browsers must revalidate a cached
 * copy before using it, unless the file is named after its content.
 */
public final class WebFile {
  static final String HTML = "text/html; charset=utf-8";

  /**
   * A page loads scripts, styles and pictures only from its own front end, but may call any, so
   * that it keeps working when its front end fails (ADR 19). Map tiles are fetched and drawn, so
   * they need no exception. The default policy of places/leaflet.js allows two fixed strings.
   */
  private static final String CONTENT_POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:;"
          + " connect-src 'self' http: https:; manifest-src 'self'; base-uri 'none'; form-action 'self';"
          + " frame-ancestors 'none'; require-trusted-types-for 'script';"
          + " trusted-types service-worker default";

  private final String type;
  private final Content plain;
  private final Content compressed;
  private final String cacheControl;

  WebFile(String type, byte[] bytes) {
    this(type, bytes, "no-cache");
  }

  private WebFile(String type, byte[] bytes, String cacheControl) {
    this.type = type;
    this.cacheControl = cacheControl;
    this.plain = new Content(bytes);
    this.compressed = new Content(Gzip.compress(bytes));
  }

  private static final class Content {
    private final byte[] bytes;
    private final String tag;

    Content(byte[] bytes) {
      this.bytes = bytes;
      this.tag = '"' + HexFormat.of().formatHex(Sha256.newDigest().digest(bytes), 0, 16) + '"';
    }
  }

  static WebFile html(String text) {
    return new WebFile(HTML, text.getBytes(StandardCharsets.UTF_8));
  }

  static WebFile immutable(String type, byte[] bytes) {
    return new WebFile(type, bytes, "public, max-age=31536000, immutable");
  }

  /** In bytes, before compression. */
  public int length() {
    return plain.bytes.length;
  }

  Reply page(ApiRequest request) {
    return page(200, request);
  }

  /** For a page in the language of {@link PageTemplate#translatorFor}. */
  public Reply translatedPage(int status, ApiRequest request) {
    return page(status, request).with("Vary", "Accept-Language, Cookie");
  }

  private Reply page(int status, ApiRequest request) {
    return reply(status, request)
        .with("Content-Security-Policy", CONTENT_POLICY)
        .with("Referrer-Policy", "no-referrer");
  }

  Reply reply(int status, ApiRequest request) {
    boolean isAble = Gzip.isReadBy(request);
    Content content = isAble ? compressed : plain;
    boolean isKept =
        status == 200
            && request.headerLines("If-None-Match").stream()
                .anyMatch(it -> it.contains(content.tag));
    Reply whole = Reply.of(status, type, content.bytes);
    return (isKept ? Reply.empty(304) : isAble ? whole.with("Content-Encoding", "gzip") : whole)
        .with("ETag", content.tag)
        .with("Vary", "Accept-Encoding")
        .with("Cache-Control", cacheControl)
        .with(WebRelease.HEADER, WebRelease.TAG);
  }
}

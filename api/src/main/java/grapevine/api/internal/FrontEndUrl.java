package grapevine.api.internal;

import okhttp3.HttpUrl;

/** Parses the URL of a front end. */
public final class FrontEndUrl {
  public static final String EXAMPLE = "http://127.0.0.1:8080";

  private FrontEndUrl() {}

  /**
   * @throws IllegalArgumentException with a message for people
   */
  public static HttpUrl parse(String text) {
    HttpUrl url = HttpUrl.parse(text.strip());
    if (url == null || !url.encodedPath().equals("/") || url.query() != null) {
      throw new IllegalArgumentException(
          "'" + text.strip() + "' is not a valid URL: give one such as " + EXAMPLE);
    }
    return url;
  }
}

package grapevine.replica.provider;

import grapevine.common.release.ProcessRelease;
import grapevine.ordering.places.OpenDataMode;
import java.net.URI;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The operator's settings for the external APIs.
 *
 * @param overpass the full address of the interpreter; the other addresses are only the part before
 *     the API's paths
 * @param contact whom the providers can contact about the requests; sent with each request
 * @param mayLookUp whether the cluster's settings can switch on the lookup of postcodes
 */
public record ProviderSettings(
    OpenDataMode mode,
    URI postcodes,
    URI overpass,
    URI fsa,
    Optional<String> contact,
    boolean mayLookUp) {
  public static final String POSTCODES_URL = "https://api.postcodes.io";
  public static final String OVERPASS_URL = "https://overpass-api.de/api/interpreter";
  public static final String FSA_URL = "https://api.ratings.food.gov.uk";

  /**
   * Sends no requests, whatever the cluster's settings say. Only the built-in catalogue and what
   * the cluster already knows are used.
   */
  public static final ProviderSettings OFFLINE =
      new ProviderSettings(
          OpenDataMode.OFFLINE,
          URI.create(POSTCODES_URL),
          URI.create(OVERPASS_URL),
          URI.create(FSA_URL),
          Optional.empty(),
          false);

  /** The contact is sent in a header, inside a comment. */
  private static final Pattern CONTACT = Pattern.compile("[!-~&&[^()\\\\]]{3,100}");

  public ProviderSettings {
    requireUrl("--postcodes-url", postcodes);
    requireUrl("--overpass-url", overpass);
    requireUrl("--fsa-url", fsa);
    if (contact.filter(text -> !CONTACT.matcher(text).matches()).isPresent()) {
      throw new IllegalArgumentException(
          "--contact must be an address or URL of 3 to 100 characters without spaces or brackets");
    }
  }

  public ProviderSettings(
      OpenDataMode mode, URI postcodes, URI overpass, URI fsa, Optional<String> contact) {
    this(mode, postcodes, overpass, fsa, contact, true);
  }

  public ProviderSettings forPostcodesOnly() {
    return withMode(OpenDataMode.POSTCODES);
  }

  public ProviderSettings withMode(OpenDataMode other) {
    return new ProviderSettings(other, postcodes, overpass, fsa, contact);
  }

  /** Parses an option's text. If that fails, the exception's message names the option. */
  public static URI url(String option, String text) {
    try {
      URI url = URI.create(text.strip());
      requireUrl(option, url);
      return url;
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          option + " must consist of http:// or https://, a host and a path, not '" + text + "'",
          e);
    }
  }

  /** Whether requests go to the default Overpass server, under any of its host names. */
  boolean usesPublicOverpass() {
    String host = "." + overpass.getHost().toLowerCase(Locale.ROOT);
    return host.endsWith("." + URI.create(OVERPASS_URL).getHost());
  }

  /** Overpass refuses the default user agents of HTTP libraries. */
  String userAgent() {
    return "Grapevine/"
        + ProcessRelease.HERE
        + " (food-ordering backend"
        + contact.map(text -> "; contact " + text).orElse("")
        + ")";
  }

  private static void requireUrl(String option, URI url) {
    boolean isHttp = "http".equals(url.getScheme()) || "https".equals(url.getScheme());
    if (!isHttp
        || url.getHost() == null
        || url.getUserInfo() != null
        || url.getRawQuery() != null
        || url.getRawFragment() != null) {
      throw new IllegalArgumentException(
          option + " must consist of http:// or https://, a host and a path, not '" + url + "'");
    }
  }
}

package grapevine.stripe;

import grapevine.common.HostPort;
import grapevine.common.region.Phrase;
import grapevine.common.security.SecretFile;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The Stripe secret key, and the base URL that it is sent to. The secret key never appears in this
 * class's output or exceptions.
 */
public final class StripeCredentials {
  private static final String FLAG = "--stripe-key-file";

  private static final String KEY = "[sr]k_(test|live)_\\w+";

  /** A made-up key for a stand-in in live mode. Stripe's own keys have no third underscore. */
  private static final String LIVE_KEY_OF_STAND_IN = "[sr]k_live_standin_\\w+";

  private static final int KEY_CHARS_MAX = 255;
  private static final String STRIPE = "https://api.stripe.com";

  private final String key;
  private final String url;

  /**
   * @param url of a stand-in; null for Stripe itself
   * @throws IllegalArgumentException if the two do not go together; the message is for people
   */
  public StripeCredentials(String key, String url) {
    this.key = key;
    this.url = url == null ? STRIPE : baseUrl(url);
    if (url != null && isLive() && !key.matches(LIVE_KEY_OF_STAND_IN)) {
      throw new IllegalArgumentException(
          "a live key is sent only to Stripe: leave out --stripe-url, or use a key of the stand-in");
    }
  }

  /** The same with the key in a file. */
  public static StripeCredentials read(Path file, String url) {
    List<String> lines = SecretFile.lines(file, FLAG);
    if (lines.size() == 1 && lines.get(0).matches(KEY)) {
      return new StripeCredentials(lines.get(0), url);
    }
    String cause =
        switch (lines.size()) {
          case 0 -> "is empty";
          case 1 -> "holds " + SecretFile.describe(lines.get(0));
          default -> "has " + lines.size() + " lines";
        };
    throw new IllegalArgumentException(
        "%s: %s %s. Save only Stripe's secret key there (sk_live_..., sk_test_... or rk_...)"
            .formatted(FLAG, file, cause));
  }

  /**
   * The key in what somebody has pasted, without spaces, line breaks and quotes.
   *
   * @throws Phrase.Refusal if it is no key
   */
  public static String keyIn(String pasted) {
    String bare = pasted.replaceAll("[\\s\\p{Z}\\p{Cf}\\p{Pi}\\p{Pf}\"'`]", "");
    if (bare.matches(KEY) && bare.length() <= KEY_CHARS_MAX) {
      return bare;
    }
    String what = bare.matches("[sr]k_\\w*") ? "not one whole key" : SecretFile.describe(bare);
    throw new Phrase.Refusal(
        bare.isEmpty() || what.equals("other text")
            ? Phrase.of(
                "Paste Stripe's secret key (sk_...) or a restricted key (rk_...), from API keys in Stripe's dashboard.")
            : Phrase.of(
                "This is {{what}}. Paste Stripe's secret key (sk_...) or a restricted key (rk_...), from API keys in Stripe's dashboard.",
                Map.of("what", Phrase.of(what))));
  }

  /** Says for the log whether money moves. */
  @Override
  public String toString() {
    if (!url.equals(STRIPE)) {
      return "a stand-in for Stripe at " + url;
    }
    return isLive() ? "Stripe, with a live key" : "Stripe, with a test key";
  }

  String key() {
    return key;
  }

  String url() {
    return url;
  }

  boolean isRestricted() {
    return key.startsWith("rk_");
  }

  public boolean isLive() {
    return key.startsWith("k_live_", 1);
  }

  /**
   * @throws IllegalArgumentException if it is not the URL of a stand-in; the message is for people
   */
  public static String baseUrl(String typed) {
    String text = typed.strip();
    try {
      URI url = new URI(text);
      if (String.valueOf(url.getScheme()).matches("(?i)https?")
          && url.getHost() != null
          && url.getPort() <= HostPort.PORT_MAX
          && url.getUserInfo() == null
          && url.getQuery() == null
          && url.getFragment() == null) {
        return text.replaceFirst("(/v1)?/*$", "");
      }
    } catch (URISyntaxException e) {
      // Reported below, like any other text that is not a URL.
    }
    throw new IllegalArgumentException("--stripe-url takes a URL such as http://127.0.0.1:8090");
  }
}

package grapevine.replica.push;

import com.github.benmanes.caffeine.cache.Cache;
import com.interaso.webpush.WebPush;
import grapevine.common.Caches;
import java.time.Duration;

/**
 * Caches the VAPID token for each push service (RFC 8292), because Apple wants a new one at most
 * once an hour. Thread-safe.
 */
final class VapidTokens {
  /** Push services refuse a token that lasts more than a day. */
  private static final Duration VALID = Duration.ofHours(12);

  static final Duration KEPT = VALID.dividedBy(2);

  private static final int SERVICES_MAX = 256;

  private record Token(String text, String contact, long madeAtMillis) {}

  private final Cache<String, Token> tokens = Caches.ofSize(SERVICES_MAX);

  String of(WebPush sender, String endpoint, long nowMillis) {
    String service = sender.getAudience(endpoint);
    Token token = tokens.getIfPresent(service);
    if (token == null
        || !token.contact.equals(sender.getSubject())
        || Math.abs(nowMillis - token.madeAtMillis) > KEPT.toMillis()) {
      String text = sender.getToken(service, (int) VALID.toSeconds());
      token = new Token(text, sender.getSubject(), nowMillis);
      tokens.put(service, token);
    }
    return token.text;
  }
}

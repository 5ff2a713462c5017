package grapevine.frontend.api;

import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.ProblemCode;
import java.util.List;
import java.util.UUID;

/**
 * The key by which a client identifies one write. A request with the same idempotency key from the
 * same customer is a retry of the same write.
 */
public record IdempotencyKey(String text) {
  private static final int CHARS_MAX = 128;

  public static IdempotencyKey of(ApiRequest request) {
    List<String> lines = request.headerLines(ApiRequest.IDEMPOTENCY_KEY);
    if (lines.isEmpty()) {
      throw ProblemCode.IDEMPOTENCY_KEY_REQUIRED.refused();
    }
    if (lines.size() > 1 || !isKey(lines.get(0))) {
      throw ProblemCode.IDEMPOTENCY_KEY_INVALID.refused();
    }
    return new IdempotencyKey(lines.get(0));
  }

  /** For writes that are harmless to repeat. Without a key, every request counts as a new write. */
  public static IdempotencyKey ofOrFresh(ApiRequest request) {
    return request.headerLines(ApiRequest.IDEMPOTENCY_KEY).isEmpty()
        ? new IdempotencyKey(UUID.randomUUID().toString())
        : of(request);
  }

  /** The key of another update that the same request makes. It cannot be a client's own key. */
  public IdempotencyKey step(String name) {
    return new IdempotencyKey(text + " " + name);
  }

  /** A key has 1 to 128 visible ASCII characters. */
  private static boolean isKey(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) < '!' || text.charAt(i) > '~') {
        return false;
      }
    }
    return !text.isEmpty() && text.length() <= CHARS_MAX;
  }
}

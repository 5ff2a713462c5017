package grapevine.replica.provider;

import java.time.Duration;
import java.time.Instant;
import java.util.OptionalLong;
import okhttp3.Headers;

/** Parses the HTTP {@code Retry-After} header, which is a number of seconds or a date. */
public final class RetryAfter {
  private static final String HEADER = "Retry-After";
  private static final String SECONDS = "[0-9]{1,6}";

  private RetryAfter() {}

  /** Empty without the header, or if it is neither. */
  public static OptionalLong millis(Headers headers, Instant now, long millisMax) {
    String text = headers.get(HEADER);
    if (text == null) {
      return OptionalLong.empty();
    }
    if (text.matches(SECONDS)) {
      return OptionalLong.of(bounded(Duration.ofSeconds(Integer.parseInt(text)), millisMax));
    }
    Instant until = headers.getInstant(HEADER);
    if (until == null) {
      return OptionalLong.empty();
    }
    // Count from the server's own time if it tells it, because our clock may differ.
    Instant sentAt = headers.getInstant("Date");
    return OptionalLong.of(
        bounded(Duration.between(sentAt == null ? now : sentAt, until), millisMax));
  }

  private static long bounded(Duration wait, long millisMax) {
    return Math.max(0, Math.min(millisMax, wait.toMillis()));
  }
}

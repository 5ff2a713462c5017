package grapevine.stripe;

import com.stripe.exception.ApiConnectionException;
import com.stripe.exception.StripeException;
import com.stripe.model.StripeError;
import com.stripe.net.StripeResponse;
import grapevine.common.region.Phrase;
import grapevine.ordering.payments.PaymentProvider.Failure;
import java.io.InterruptedIOException;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/**
 * Translates exceptions of the Stripe library into payment failures. The Stripe library's messages
 * quote whole responses, and Stripe's error messages quote parts of the secret key, so the original
 * exception is never rethrown, not even as a cause.
 */
final class StripeErrors {
  private static final Pattern KEY = Pattern.compile("\\b[srp]k_[\\w*.]+");
  private static final int TEXT_MAX = 300;

  private StripeErrors() {}

  static Failure of(StripeException e) {
    if (e instanceof ApiConnectionException) {
      return new Failure(unreachable(e.getCause()), false);
    }
    int status = Objects.requireNonNullElse(e.getStatusCode(), 0);
    StripeError error = e.getStripeError();
    if (status == 401) {
      return new Failure(
          "Stripe does not accept the key. Replace it in the office, or in --stripe-key-file.",
          false);
    }
    if (error == null) {
      return unreadable(" (HTTP " + status + ")");
    }
    String text = KEY.matcher(Objects.toString(error.getMessage(), "")).replaceAll("[key]");
    text = text.replaceAll("\\p{Cntrl}", " ");
    return new Failure(
        Phrase.of(
            "Stripe answers {{status}}: {{text}}",
            Map.of("status", status, "text", text.substring(0, Math.min(text.length(), TEXT_MAX)))),
        isRefusal(status, error),
        isReplayed(error.getLastResponse()));
  }

  static Failure unreadable(String detail) {
    return new Failure(
        Phrase.of("Stripe's answer cannot be read{{detail}}.", Map.of("detail", detail)),
        false,
        false);
  }

  /**
   * A refused refund is repaid by hand, so a doubt is never a refusal. A key that was used with
   * other parameters leaves one: the first call may have moved money. A missing permission or a
   * wrong address can be mended.
   */
  private static boolean isRefusal(int status, StripeError error) {
    String code = Objects.toString(error.getCode(), "");
    return switch (status) {
      case 400, 402 ->
          !"idempotency_error".equals(error.getType()) && !code.matches("rate_limit|lock_timeout");
      case 403 -> code.equals("account_invalid");
      case 404 -> code.equals("resource_missing");
      default -> false;
    };
  }

  private static boolean isReplayed(StripeResponse response) {
    return response != null && response.headers().allValues("Idempotent-Replayed").contains("true");
  }

  private static String unreachable(Throwable cause) {
    if (cause instanceof InterruptedIOException) {
      return "Stripe did not answer in time.";
    }
    if (cause instanceof UnknownHostException) {
      return "Stripe's address was not found. Check this machine's DNS.";
    }
    return cause instanceof SSLException
        ? "No secure connection to Stripe could be made. Check this machine's clock and certificates."
        : "The connection to Stripe was refused, or it broke.";
  }
}

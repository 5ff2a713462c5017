package grapevine.api;

import com.fasterxml.jackson.databind.JsonNode;
import org.jspecify.annotations.NullMarked;

/**
 * What an authenticator app needs to make an account's codes. Unlike other answers, its {@code
 * toString} does not show its contents, so that they stay out of logs.
 */
@NullMarked
public final class AuthenticatorSecret {
  private final JsonNode json;

  AuthenticatorSecret(JsonNode json) {
    this.json = json;
  }

  /** The secret in Base32, to be typed into the app. */
  public String secret() {
    return json.path("secret").asText();
  }

  /** The same as an {@code otpauth:} URI, to be shown as a QR code. */
  public String uri() {
    return json.path("uri").asText();
  }
}

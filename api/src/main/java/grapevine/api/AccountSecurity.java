package grapevine.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.api.internal.Answer;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The password and the second factor of the account that is {@linkplain Grapevine#logIn logged in}.
 * Thread-safe.
 *
 * <p>A {@code code} is six digits from the authenticator app, or a recovery code, and works once.
 * It is null for an account without a second factor.
 *
 * <p>Some of these calls end every session of the account. The {@link Grapevine} then goes on with
 * a new one. If such a call throws {@code OUTCOME_UNKNOWN}, repeat it with the same arguments,
 * before any other call.
 */
@NullMarked
public final class AccountSecurity {
  private static final String SECOND_FACTOR = "/v1/second-factor";

  private final Grapevine grapevine;

  /** The last request, if it got no definite answer. Its retry must have the same key. */
  private final AtomicReference<@Nullable Request> unanswered = new AtomicReference<>();

  AccountSecurity(Grapevine grapevine) {
    this.grapevine = grapevine;
  }

  /**
   * Renews the session, so that for ten minutes no call throws {@code PASSWORD_REQUIRED}. A request
   * that was refused with that code has changed nothing, and can be sent again.
   *
   * @return the answer, which says when the login ends
   */
  public Response confirmPassword(String password, @Nullable String code) {
    return grapevine.exchange(
        Request.put("/v1/sessions").withJson(body(password, code).toString()));
  }

  /**
   * Sets a new password, and ends all other sessions.
   *
   * @return the answer, whose {@code toCheck} lists the access that keeps working
   */
  public Response changePassword(String oldPassword, String newPassword, @Nullable String code) {
    ObjectNode body = body(newPassword, code).put("oldPassword", oldPassword);
    return new Response(sendOrRetry(Request.put("/v1/password").withJson(body.toString())));
  }

  /**
   * Ends all other sessions.
   *
   * @return the answer, whose {@code toCheck} lists the access that keeps working
   */
  public Response logOutEverywhereElse(String password, @Nullable String code) {
    String body = body(password, code).toString();
    return new Response(sendOrRetry(Request.post("/v1/sessions/others").withJson(body)));
  }

  /** Whether the account has a second factor, and whether it must have one. */
  public SecondFactor secondFactor() {
    return new SecondFactor(grapevine.send(Request.get(SECOND_FACTOR).toCall(false)).json());
  }

  /** A secret for an authenticator app. Nothing changes until {@link #turnOnSecondFactor}. */
  public AuthenticatorSecret newSecret() {
    Request request = Request.post(SECOND_FACTOR + "/secrets").withoutKey();
    return new AuthenticatorSecret(grapevine.send(request.toCall(false)).json());
  }

  /**
   * Turns the second factor on, or replaces it, and ends all other sessions.
   *
   * @param secret from {@link #newSecret}
   * @param code the one that the app shows for this secret
   * @return the recovery codes, which cannot be read again
   */
  public List<String> turnOnSecondFactor(String secret, String code) {
    ObjectNode body = JsonNodeFactory.instance.objectNode().put("secret", secret).put("code", code);
    return recoveryCodes(sendOrRetry(Request.put(SECOND_FACTOR).withJson(body.toString())));
  }

  /** Replaces all recovery codes, and returns the new ones. */
  public List<String> newRecoveryCodes() {
    return recoveryCodes(sendOrRetry(Request.post(SECOND_FACTOR + "/recovery-codes")));
  }

  /** Removes the account's second factor. */
  public void turnOffSecondFactor() {
    sendOrRetry(Request.delete(SECOND_FACTOR));
  }

  /** Removes the second factor of somebody who has lost it. Only operators may. */
  public void resetSecondFactorOf(String name) {
    sendOrRetry(Request.delete("/v1/accounts/{name}/second-factor", name));
  }

  private Answer sendOrRetry(Request wanted) {
    Request earlier = unanswered.getAndSet(null);
    Request request = earlier != null && asksTheSame(earlier, wanted) ? earlier : wanted;
    try {
      return grapevine.send(request.toCall(false));
    } catch (GrapevineException e) {
      if (e.isRetryable()) {
        unanswered.set(request);
      }
      throw e;
    }
  }

  private static boolean asksTheSame(Request one, Request other) {
    return one.toString().equals(other.toString()) && one.json().equals(other.json());
  }

  private static ObjectNode body(String password, @Nullable String code) {
    ObjectNode body = JsonNodeFactory.instance.objectNode().put("password", password);
    return code == null ? body : body.put("code", code);
  }

  private static List<String> recoveryCodes(Answer answer) {
    return Document.list(answer.json().path("recoveryCodes"), JsonNode::asText);
  }
}

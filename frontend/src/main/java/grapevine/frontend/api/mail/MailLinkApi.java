package grapevine.frontend.api.mail;

import com.fasterxml.jackson.annotation.JsonProperty;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.accounts.PasswordCheck;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Bounds;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.mail.ConfirmEmailAddress;
import grapevine.ordering.mail.MailQuery;
import grapevine.ordering.mail.MailTokensAndHashes;
import grapevine.ordering.mail.OrderStatusText;
import grapevine.ordering.mail.Recipient;
import grapevine.ordering.mail.SetMailOptOut;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * {@code /v1/mail-links}: handles the links in emails. Links in emails work on any device,
 * regardless of who is logged in there. Each link's action is a POST request, so that the link's
 * secret appears in no log and a link scanner cannot trigger the action.
 */
record MailLinkApi(
    ClusterEndpointWrapper calls, PasswordCheck passwords, MailTokensAndHashes keys) {
  private static final int SECRET_CHARS_MAX = 2 * Bounds.ID_CHARS;

  /** A mailbox can pass to somebody else. */
  private static final long ORDER_LINK_MILLIS = TimeUnit.DAYS.toMillis(90);

  void addTo(Router router) {
    router
        .bind("getOrderOfMailLink", request -> calls.answerGuest(request, this::order))
        .bind("confirmEmail", calls.firstWrite(this::confirm))
        .bind("unsubscribeFromMail", calls.firstWrite(this::stop));
  }

  record OrderLinkRequest(String secret) {
    OrderLinkRequest {
      Bounds.required("secret", secret, SECRET_CHARS_MAX);
    }

    @Override
    public String toString() {
      return "look at an order";
    }
  }

  /**
   * @param password that of the account, if the address is an account's
   */
  record ConfirmRequest(String secret, String password, String code) {
    ConfirmRequest {
      Bounds.optional("code", code, Bounds.NAME_CHARS);
      Bounds.required("secret", secret, SECRET_CHARS_MAX);
      Bounds.optional("password", password, Bounds.NOTE_CHARS);
    }

    @Override
    public String toString() {
      return "confirmation of an address";
    }
  }

  record UnsubscribeRequest(String secret, @JsonProperty(required = true) boolean stopped) {
    UnsubscribeRequest {
      Bounds.required("secret", secret, SECRET_CHARS_MAX);
    }

    @Override
    public String toString() {
      return "stop of mails";
    }
  }

  private CompletableFuture<Reply> order(ApiCallContext call) {
    String secret = call.body(OrderLinkRequest.class).secret();
    String orderId = subjectOf(secret);
    require(keys.isOrderSecret(secret, call.nowMillis()));
    return call.askIfKnown(new MailQuery.GetOrderStatusText(orderId, call.languageTag()))
        .thenApply(
            seen -> {
              OrderStatusText news = seen.orElseThrow(MailLinkApi::missingOrder).answer().news();
              require(
                  call.nowMillis() - Rfc3339.toMillis(news.receipt().placedAt())
                      < ORDER_LINK_MILLIS);
              return Reply.json(200, news);
            });
  }

  /**
   * The link is genuine, so the order was placed. A restore has lost it, or it is on the other side
   * of a partition; a front end cannot tell which.
   */
  private static RuntimeException missingOrder() {
    return ProblemCode.LINK_GONE.refused(
        "We cannot find this order. If our server has just failed, the order may be lost. Call the restaurant before you order again: it may be cooking your food, and it can return any payment.");
  }

  private CompletableFuture<Reply> confirm(ApiCallContext call) {
    ConfirmRequest body = call.body(ConfirmRequest.class);
    String person = subjectOf(body.secret());
    return EmailApi.find(call, person)
        .thenApply(MailQuery.FoundRecipient::recipient)
        .thenCompose(
            to -> {
              require(
                  to.email() != null
                      && MailTokensAndHashes.isSame(
                          keys.confirmSecret(person, to.email().email()), body.secret()));
              MailTokensAndHashes.Hashes hashes = keys.hashes(to.email().email());
              return checkPassword(call, to, body.password(), body.code())
                  .thenCompose(
                      right ->
                          ForcedCall.decide(
                              call,
                              hashes,
                              new ConfirmEmailAddress(person, hashes, call.nowMillis())));
            })
        .thenApply(done -> Reply.json(200, Map.of("confirmed", true)));
  }

  /**
   * A confirmed address can reset the password. So neither the thief of a session nor the stranger
   * at a mistyped address may confirm one.
   */
  private CompletableFuture<Void> checkPassword(
      ApiCallContext call, Recipient to, String password, String code) {
    if (to.accountName() == null) {
      return CompletableFuture.completedFuture(null);
    }
    if (password == null) {
      throw ProblemCode.FIELD_INVALID.refusedAt("/password", "Enter the password of your account.");
    }
    return passwords.require(call, to.accountName(), password, code);
  }

  private CompletableFuture<Reply> stop(ApiCallContext call) {
    UnsubscribeRequest body = call.body(UnsubscribeRequest.class);
    String mailbox = subjectOf(body.secret());
    require(MailTokensAndHashes.isSame(keys.stopSecret(mailbox), body.secret()));
    SetMailOptOut operation = new SetMailOptOut(mailbox, body.stopped());
    return ForcedCall.decide(call, operation, operation)
        .thenApply(done -> Reply.json(200, Map.of("stopped", body.stopped())));
  }

  private static String subjectOf(String secret) {
    String subject = MailTokensAndHashes.subjectOf(secret);
    require(!subject.isBlank() && subject.length() <= Bounds.ID_CHARS);
    return subject;
  }

  private static void require(boolean isValid) {
    if (!isValid) {
      throw ProblemCode.LINK_GONE.refused(
          "This link is out of date or incomplete. Open the newest email, and use the whole link.");
    }
  }
}

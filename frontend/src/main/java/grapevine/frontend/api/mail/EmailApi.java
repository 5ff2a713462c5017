package grapevine.frontend.api.mail;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.Hash128;
import grapevine.common.InvalidFieldException;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.contacts.CallerOpenOrders;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Bounds;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.RevokeResetLinks;
import grapevine.ordering.accounts.Session;
import grapevine.ordering.contacts.GetContacts;
import grapevine.ordering.contacts.SetEmail;
import grapevine.ordering.grants.Ending;
import grapevine.ordering.mail.AnswerAddressQuestion;
import grapevine.ordering.mail.HashedRecipient;
import grapevine.ordering.mail.MailQuery;
import grapevine.ordering.mail.MailTokensAndHashes;
import grapevine.ordering.mail.Recipient;
import grapevine.ordering.mail.RequestConfirmationMail;
import grapevine.ordering.mail.UnsentReason;
import grapevine.ordering.secondfactor.AccountNotice;
import grapevine.ordering.secondfactor.WarnOfAddressChange;
import grapevine.ordering.text.EmailParser;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** {@code /v1/email}: manages the caller's email address, and shows whether email reaches it. */
record EmailApi(ClusterEndpointWrapper calls, MailTokensAndHashes keys) {

  void addTo(Router router) {
    router
        .bind("getEmail", calls.endpoint(call -> own(call).thenApply(found -> shown(call, found))))
        .bind("setEmail", calls.firstRepeatableWrite(this::set))
        .bind("removeEmail", calls.firstRepeatableWrite(this::remove))
        .bind("keepEmail", calls.repeatableWrite(this::keep))
        .bind("requestEmailConfirmation", calls.firstWrite(this::askToConfirm));
  }

  record EmailRequest(String email) {
    EmailRequest {
      Bounds.present("email", email);
      try {
        email = EmailParser.parse(email);
      } catch (IllegalArgumentException e) {
        throw new InvalidFieldException("email", e.getMessage());
      }
    }

    @Override
    public String toString() {
      return "an e-mail address";
    }
  }

  /**
   * @param keptBack null unless the last mail to this address has not gone
   * @param reasonToCheck null unless the person has yet to keep or remove the address
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Shown(
      boolean mailIsOn,
      String email,
      boolean confirmed,
      UnsentMail keptBack,
      Ending reasonToCheck) {}

  private record UnsentMail(UnsentReason cause, String detail, String at) {}

  static CompletableFuture<MailQuery.FoundRecipient> find(ApiCallContext call, String person) {
    return call.ask(new MailQuery.GetRecipient(person))
        .thenApply(ApiCallContext.QueryResult::answer);
  }

  static MailQuery.FoundRecipient requireOn(MailQuery.FoundRecipient found) {
    if (!found.mailIsOn()) {
      throw ProblemCode.MAIL_OFF.refused();
    }
    return found;
  }

  /** Makes the body's address the caller's own, and asks for a mail to it. */
  CompletableFuture<Void> mail(ApiCallContext call, boolean isTest) {
    String email = call.body(EmailRequest.class).email();
    HashedRecipient to = new HashedRecipient(person(call), keys.hashes(email), network(call));
    return own(call)
        .thenApply(EmailApi::requireOn)
        .thenCompose(before -> write(call, before, email))
        .thenCompose(
            written ->
                ForcedCall.decide(
                    call,
                    to.hashes(),
                    new RequestConfirmationMail(
                        call.callId(), to, isTest, call.nowMillis(), call.languageTag())));
  }

  private CompletableFuture<Reply> set(ApiCallContext call) {
    String email = call.body(EmailRequest.class).email();
    return own(call)
        .thenCompose(before -> write(call, before, email))
        .thenCompose(written -> CallerOpenOrders.tell(call))
        .thenCompose(told -> readBack(call));
  }

  private CompletableFuture<Reply> remove(ApiCallContext call) {
    return own(call)
        .thenCompose(before -> write(call, before, null))
        .thenCompose(written -> readBack(call));
  }

  /** The body names the address, so that nobody keeps one that they have not seen. */
  private CompletableFuture<Reply> keep(ApiCallContext call) {
    CallerPermissions.requireAccount(call);
    String email = call.body(EmailRequest.class).email();
    return own(call)
        .thenCompose(
            found -> {
              SetEmail present = found.recipient().email();
              if (present == null || !present.email().equals(email)) {
                throw ProblemCode.FIELD_INVALID.refusedAt(
                    "/email",
                    "Your account no longer has this email address. Check the address under Account.");
              }
              return answerQuestion(call, found, found.recipient().isConfirmed(keys));
            })
        .thenCompose(answered -> readBack(call));
  }

  /** Does nothing unless a question about the address is open. */
  private static CompletableFuture<Void> answerQuestion(
      ApiCallContext call, MailQuery.FoundRecipient found, boolean keepsConfirmed) {
    if (found.reasonToCheck() == null) {
      return CompletableFuture.completedFuture(null);
    }
    Session session = call.customer().session().orElseThrow();
    Hash128 callId = call.callIdOfStep("address-question");
    return call.force(
            callId,
            callId,
            new AnswerAddressQuestion(
                session.accountId(), session.id(), session.passwordTurn(), keepsConfirmed))
        .thenAccept(ruled -> ForcedCall.requireDone(ruled.result()));
  }

  private CompletableFuture<Reply> askToConfirm(ApiCallContext call) {
    return mail(call, false).thenCompose(done -> readBack(call));
  }

  /** The request's hash is kept for ever, so it is made from the keyed hash of the address. */
  private CompletableFuture<?> write(
      ApiCallContext call, MailQuery.FoundRecipient before, String email) {
    SetEmail old = before.recipient().email();
    if (Objects.equals(old == null ? null : old.email(), email)) {
      return CompletableFuture.completedFuture(null);
    }
    SetEmail set =
        new SetEmail(person(call), email, email == null ? null : network(call), call.nowMillis());
    Hash128 requestHash = call.requestHash(email == null ? "" : keys.hashes(email));
    boolean isMove =
        email != null
            && old != null
            && old.email() != null
            && before.recipient().accountName() != null;
    // The address is set last, because a retry that finds it does nothing.
    return endResetLinks(call, before.recipient())
        .thenCompose(ended -> warnOldAddress(call, before.recipient(), set))
        .thenCompose(warned -> answerQuestion(call, before, false))
        .thenCompose(
            answered ->
                isMove
                    ? ConsentApi.withdrawEverywhere(call, old.email())
                    : CompletableFuture.completedFuture(null))
        .thenCompose(withdrawn -> call.update(call.callIdOfStep("email"), requestHash, set));
  }

  /** Only an account's confirmed address gets such links, so other changes need no majority. */
  private CompletableFuture<?> endResetLinks(ApiCallContext call, Recipient before) {
    if (before.accountName() == null || !before.isConfirmed(keys)) {
      return CompletableFuture.completedFuture(null);
    }
    // A hash of the request would let anybody test a guess of the name in its path.
    Hash128 callId = call.callIdOfStep("reset-links");
    return call.force(callId, callId, new RevokeResetLinks(person(call)))
        .thenAccept(ruled -> ForcedCall.requireDone(ruled.result()));
  }

  private CompletableFuture<?> warnOldAddress(
      ApiCallContext call, Recipient before, SetEmail change) {
    if (before.accountName() == null
        || !before.isConfirmed(keys)
        || call.level() < FeatureLevel.SECOND_FACTOR) {
      return CompletableFuture.completedFuture(null);
    }
    Hash128 callId = call.callIdOfStep("address-warning");
    AccountNotice notice = new AccountNotice(callId, change.atMillis(), call.languageTag());
    return call.force(callId, callId, new WarnOfAddressChange(change.person(), notice))
        .thenAccept(ruled -> ForcedCall.requireDone(ruled.result()));
  }

  private CompletableFuture<Reply> readBack(ApiCallContext call) {
    return call.readBack(new MailQuery.GetRecipient(person(call)))
        .thenApply(seen -> shown(call, seen.answer()));
  }

  private Reply shown(ApiCallContext call, MailQuery.FoundRecipient found) {
    Recipient own = found.recipient();
    return Reply.json(
        200,
        new Shown(
            found.mailIsOn(),
            own.email() == null ? null : own.email().email(),
            own.isConfirmed(keys),
            own.lastKeptBack(keys)
                .map(
                    last ->
                        new UnsentMail(
                            last.hindrance(),
                            call.translator().text(last.hindrance().words()),
                            Rfc3339.ofMillis(last.atMillis())))
                .orElse(null),
            own.email() == null ? null : found.reasonToCheck()));
  }

  private String network(ApiCallContext call) {
    return keys.network(call.request().remoteAddress());
  }

  static CompletableFuture<MailQuery.FoundRecipient> own(ApiCallContext call) {
    return find(call, person(call));
  }

  private static String person(ApiCallContext call) {
    return GetContacts.of(call.viewer()).person();
  }
}

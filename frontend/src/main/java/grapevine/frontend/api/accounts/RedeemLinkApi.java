package grapevine.frontend.api.accounts;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.ReadRetry;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Bounds;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.accounts.CreateAccount;
import grapevine.ordering.accounts.NameKind;
import grapevine.ordering.accounts.OneTimeLink;
import grapevine.ordering.accounts.RedeemLink;
import grapevine.ordering.accounts.UniqueName;
import grapevine.ordering.grants.Ending;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Shows what a one-time link (for setup, an invitation or a password reset) allows, and redeems the
 * link. The link's secret is sent in the request body, so that it appears in no log. The client
 * logs in afterwards with name and password. Only a reset that has taken a code gives a session.
 */
record RedeemLinkApi(
    ClusterEndpointWrapper calls,
    PasswordHasher passwords,
    FailedLoginLimits attempts,
    CodeCheck codes,
    SessionOpener opener) {
  void addTo(Router router) {
    router
        .bind("lookUpOneTimeLink", request -> calls.answerGuest(request, RedeemLinkApi::look))
        .bind("redeemOneTimeLink", calls.firstWrite(this::use));
  }

  record PreviewRequest(String secret) {
    PreviewRequest {
      Bounds.required("secret", secret, Bounds.ID_CHARS);
    }

    @Override
    public String toString() {
      return "look at a link";
    }
  }

  /**
   * The body of a request that redeems a link. Creating an account needs a name and a password, and
   * a password reset needs the password, and a code if the account has a second factor. With
   * neither, the link applies to the caller's account.
   */
  record RedeemRequest(String secret, String name, String password, String code) {
    RedeemRequest {
      Bounds.optional("code", code, Bounds.NAME_CHARS);
      Bounds.required("secret", secret, Bounds.ID_CHARS);
      Bounds.optional("name", name, Bounds.NAME_CHARS);
      if (name != null || password != null) {
        PasswordHasher.require(password);
      }
    }

    @Override
    public String toString() {
      return "use of a link";
    }
  }

  /**
   * The parts of the request that a retry must repeat. The cluster stores a fast hash of them, so
   * the password is left out.
   */
  private record RetryFingerprint(String linkId, String name) {}

  private static CompletableFuture<Reply> look(ApiCallContext call) {
    String id = idOf(call.body(PreviewRequest.class).secret());
    return find(call, id)
        .thenCompose(
            found -> {
              if (!found.usable()) {
                throw ProblemCode.LINK_GONE.refused();
              }
              return shown(call, id, found);
            });
  }

  /** A used link goes on to the decision, because this may be a retry of the call that used it. */
  private CompletableFuture<Reply> use(ApiCallContext call) {
    RedeemRequest body = call.body(RedeemRequest.class);
    String id = idOf(body.secret());
    return find(call, id)
        .thenCompose(
            found ->
                requireCode(call, found, body)
                    .thenCompose(right -> operation(call, id, found.link(), body))
                    .thenCompose(
                        operation ->
                            ForcedCall.decide(
                                    call,
                                    call.salted(new RetryFingerprint(id, body.name())),
                                    operation)
                                .thenRun(() -> forget(operation, found)))
                    .thenCompose(
                        done -> ApiCallContext.afterAWrite(redeemed(call, id, found, body))));
  }

  /** A mailbox or a reset link alone must not open an account that has a second factor. */
  private CompletableFuture<Void> requireCode(
      ApiCallContext call, AccountQuery.FoundLink found, RedeemRequest body) {
    if (found.accountName() == null || body.password() == null) {
      return CompletableFuture.completedFuture(null);
    }
    return AccountApi.find(call, found.accountName())
        .thenCompose(
            named -> {
              Account account = named.filter(it -> it.secondFactor().isPresent()).orElse(null);
              if (account == null) {
                return CompletableFuture.completedFuture(null);
              }
              if (found.usable()) {
                return codes.require(call, account, body.code());
              }
              // The holder of an old link gets no guesses.
              return codes
                  .isRetry(call, account, body.code())
                  .thenAccept(
                      isRetry -> {
                        if (!isRetry) {
                          throw ProblemCode.LINK_GONE.refused();
                        }
                      });
            });
  }

  private CompletableFuture<RedeemLink> operation(
      ApiCallContext call, String id, OneTimeLink link, RedeemRequest body) {
    long now = call.nowMillis();
    if (body.password() == null) {
      String account = call.viewer().accountId();
      if (account == null || !link.suits(call.viewer().role())) {
        throw ProblemCode.FIELD_INVALID.refusedAt("/password", whatIsMissing(link, account));
      }
      return CompletableFuture.completedFuture(new RedeemLink(id, now, null, account, null));
    }
    call.request().giveUpPlace();
    if (link.purpose() == OneTimeLink.Purpose.RESET) {
      return passwords
          .hash(body.password())
          .thenApply(hash -> new RedeemLink(id, now, null, null, hash));
    }
    UniqueName name = UniqueNameKeys.parse(body.name() == null ? "" : body.name());
    String account = DerivedIds.accountId(call.callId());
    return passwords
        .hash(body.password())
        .thenCompose(
            hash ->
                UniqueNameKeys.key(call, NameKind.ACCOUNT, name, account)
                    .thenApply(
                        key ->
                            new CreateAccount(
                                account, name.shown(), key, link.role(), hash, null, now)))
        .thenApply(created -> new RedeemLink(id, now, created, null, null));
  }

  private static String whatIsMissing(OneTimeLink link, String account) {
    if (link.purpose() == OneTimeLink.Purpose.RESET) {
      return "Choose a new password.";
    }
    return account == null
        ? "Choose a name and a password."
        : "This link is not for the account that is logged in. Choose a name and a password.";
  }

  private void forget(RedeemLink done, AccountQuery.FoundLink found) {
    Optional.ofNullable(done.accountId())
        .or(() -> Optional.ofNullable(found.link().accountId()))
        .ifPresent(calls.sessions()::changed);
    if (found.accountName() != null) {
      // People try all the passwords that they remember before they ask for a reset.
      attempts.forgive(found.accountName());
    }
  }

  private static String idOf(String secret) {
    return OneTimeLink.idOf(secret.strip().toLowerCase(Locale.ROOT));
  }

  /** Refuses only a link that never existed. */
  static CompletableFuture<AccountQuery.FoundLink> find(ApiCallContext call, String id) {
    return ReadRetry.ask(
            call, new AccountQuery.GetLink(id, call.nowMillis()), found -> found.link() == null)
        .thenApply(
            seen ->
                Optional.of(seen.answer())
                    .filter(found -> found.link() != null)
                    .orElseThrow(() -> ProblemCode.LINK_GONE.refused()));
  }

  private record Reset(
      @JsonUnwrapped ShownLink link,
      List<ShownAccess> toCheck,
      @JsonInclude(JsonInclude.Include.NON_NULL) SessionOpener.LoggedIn login) {}

  private CompletableFuture<Reply> redeemed(
      ApiCallContext call, String id, AccountQuery.FoundLink found, RedeemRequest body) {
    if (found.link().invites()) {
      return shown(call, id, found);
    }
    ShownLink link = ShownLink.of(id, found.link(), null, found.accountName());
    return AccessToCheck.addressOf(call, found.link().accountId(), Ending.NEW_PASSWORD)
        .thenCompose(
            toCheck ->
                loginAfterReset(call, found.accountName(), body)
                    .thenApply(
                        login -> Reply.json(200, new Reset(link, toCheck, login.orElse(null)))));
  }

  /**
   * Empty unless the account has a second factor. A separate login would take another code, and the
   * reset may have taken the last recovery code. The password is checked as at a login, because a
   * retry can come with any password.
   */
  private CompletableFuture<Optional<SessionOpener.LoggedIn>> loginAfterReset(
      ApiCallContext call, String name, RedeemRequest body) {
    return AccountApi.find(call, name)
        .thenCompose(
            named -> {
              Account account = named.filter(it -> it.secondFactor().isPresent()).orElse(null);
              if (account == null) {
                return CompletableFuture.completedFuture(Optional.empty());
              }
              return new PasswordCheck(passwords, attempts, codes)
                  .require(call, name, body.password(), body.code())
                  .thenCompose(right -> opener.open(call, account))
                  .thenApply(session -> Optional.of(opener.loggedIn(call.request(), session)))
                  // The reset is done all the same. The client then logs in, and learns what is
                  // wrong.
                  .exceptionally(refused -> Optional.empty());
            });
  }

  private static CompletableFuture<Reply> shown(
      ApiCallContext call, String id, AccountQuery.FoundLink found) {
    return ShownLink.restaurantName(call, found.link().restaurantId())
        .thenApply(
            name -> Reply.json(200, ShownLink.of(id, found.link(), name, found.accountName())));
  }
}

package grapevine.frontend.api.accounts;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import grapevine.common.Hash128;
import grapevine.common.release.FeatureLevel;
import grapevine.common.security.MacKey;
import grapevine.common.security.SecretBox;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.QrCode;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.frontend.secondfactor.AppSecret;
import grapevine.frontend.secondfactor.RecoveryCodes;
import grapevine.frontend.secondfactor.TypedCode;
import grapevine.ordering.Bounds;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.SecondFactor;
import grapevine.ordering.accounts.Session;
import grapevine.ordering.restaurants.RestaurantQuery;
import grapevine.ordering.secondfactor.AccountNotice;
import grapevine.ordering.secondfactor.EnrolSecondFactor;
import grapevine.ordering.secondfactor.RemoveSecondFactor;
import grapevine.ordering.secondfactor.ReplaceRecoveryCodes;
import grapevine.ordering.secondfactor.SecondFactorQuery;
import grapevine.ordering.shops.ShopQuery;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** {@code /v1/second-factor}: a person sets up, replaces and removes their second factor. */
@NullMarked
record SecondFactorApi(
    ClusterEndpointWrapper calls, SessionOpener opener, SecretBox box, MacKey recoveryKey) {
  void addTo(Router router) {
    router
        .bind("getSecondFactor", calls.endpoint(SecondFactorApi::show))
        .bind("createSecondFactorSecret", calls.endpoint(SecondFactorApi::newSecret))
        .bind("enrolSecondFactor", calls.lastWrite(this::repeatEnrolment, this::enrol))
        .bind("replaceRecoveryCodes", calls.write(this::replaceRecoveryCodes))
        .bind("removeSecondFactor", calls.repeatableWrite(this::remove));
  }

  record Enrolment(String secret, String code) {
    Enrolment {
      Bounds.required("secret", secret, Bounds.NOTE_CHARS);
      Bounds.required("code", code, Bounds.NAME_CHARS);
    }

    AppSecret parsedSecret() {
      return AppSecret.parse(secret)
          .orElseThrow(
              () ->
                  ProblemCode.FIELD_INVALID.refusedAt(
                      "/secret", "Send the secret that POST /v1/second-factor/secrets gave you."));
    }

    @Override
    public String toString() {
      return "enrolment of a second factor";
    }
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Shown(
      boolean enrolled,
      @Nullable String enrolledAt,
      @Nullable Integer recoveryCodesLeft,
      boolean required) {}

  private record NewSecret(String secret, String uri, String qrCode) {}

  private record Enrolled(
      List<String> recoveryCodes, @JsonUnwrapped SessionOpener.LoggedIn login) {}

  static CompletableFuture<SecondFactorQuery.FoundSecondFactor> find(
      ApiCallContext call, String accountId) {
    return call.whenOn(FeatureLevel.SECOND_FACTOR)
        .thenCompose(on -> call.ask(new SecondFactorQuery.GetSecondFactor(accountId)))
        .thenApply(seen -> seen.answer());
  }

  static Reply shown(SecondFactorQuery.FoundSecondFactor found) {
    return Reply.json(
        200,
        Optional.ofNullable(found.account())
            .flatMap(Account::secondFactor)
            .map(
                factor ->
                    new Shown(
                        true,
                        Rfc3339.ofMillis(factor.enrolledAtMillis()),
                        found.recoveryCodesLeft(),
                        found.required()))
            .orElseGet(() -> new Shown(false, null, null, found.required())));
  }

  static AccountNotice notice(ApiCallContext call) {
    return new AccountNotice(call.callId(), call.nowMillis(), call.languageTag());
  }

  private static CompletableFuture<Reply> show(ApiCallContext call) {
    return find(call, CallerPermissions.requireAccount(call)).thenApply(SecondFactorApi::shown);
  }

  /** Nothing is stored yet, so a set-up that is given up locks nobody out. */
  private static CompletableFuture<Reply> newSecret(ApiCallContext call) {
    return own(call).thenCompose(account -> siteName(call).thenApply(site -> offer(site, account)));
  }

  private static Reply offer(String site, Account account) {
    AppSecret secret = AppSecret.random();
    String uri = secret.uri(site, account.name());
    return Reply.json(200, new NewSecret(secret.base32(), uri, QrCode.dataUrl(uri)));
  }

  /** The restaurant's name in a single shop, and otherwise the host. */
  private static CompletableFuture<String> siteName(ApiCallContext call) {
    String host = Objects.requireNonNullElse(URI.create(call.ownOrigin()).getHost(), "Grapevine");
    return call.askIfKnown(new ShopQuery.GetOnlyShop())
        .thenCompose(
            only ->
                only.map(seen -> restaurantName(call, seen.answer().shop().restaurantId()))
                    .orElseGet(() -> CompletableFuture.completedFuture(host)));
  }

  private static CompletableFuture<String> restaurantName(ApiCallContext call, String id) {
    return call.ask(new RestaurantQuery.GetRestaurant(id, call.nowMillis()))
        .thenApply(seen -> seen.answer().restaurant().name());
  }

  private CompletableFuture<Reply> enrol(ApiCallContext call) {
    CallerPermissions.requireAccount(call);
    Enrolment body = call.body(Enrolment.class);
    AppSecret secret = body.parsedSecret();
    TypedCode code = TypedCode.of(body.code()).orElse(new TypedCode(""));
    return own(call)
        .thenCompose(
            account ->
                CodeUse.ofAppCode(call, secret, secret.seal(account.id(), box), code)
                    .record()
                    .thenAccept(result -> CodeCheck.requireAccepted(call, result))
                    .thenCompose(confirmed -> store(call, account, secret)))
        .thenCompose(done -> ApiCallContext.afterAWrite(repeatEnrolment(call)))
        .thenApply(reply -> reply.orElseThrow(ProblemCode.IDEMPOTENCY_KEY_REUSED::refused));
  }

  private CompletableFuture<Void> store(ApiCallContext call, Account account, AppSecret secret) {
    int turn = account.standingOrFirst().passwordTurn();
    SecretBox.Sealed sealed = secret.seal(account.id(), box);
    List<Hash128> hashes = codesOfEnrolment(call, account.id(), secret, turn + 1).hashes();
    SecondFactor factor = new SecondFactor(sealed, hashes, call.nowMillis());
    return ForcedCall.decide(
        call, sealed, new EnrolSecondFactor(account.id(), factor, turn, notice(call)));
  }

  /**
   * Answers if this request has made the account's second factor. The enrolment has ended the
   * caller's session, so a retry proves itself by the same key and secret: only they derive the
   * stored recovery codes, and only until the account's sessions end again.
   */
  private CompletableFuture<Optional<Reply>> repeatEnrolment(ApiCallContext call) {
    String accountId = call.viewer().accountId();
    if (accountId == null || call.tablet().isPresent()) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    return find(call, accountId)
        .thenCompose(
            found ->
                Optional.ofNullable(found.account())
                    .filter(account -> account.secondFactor().isPresent())
                    .map(account -> enrolled(call, account))
                    .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty())));
  }

  private CompletableFuture<Optional<Reply>> enrolled(ApiCallContext call, Account account) {
    SecondFactor factor = account.secondFactor().orElseThrow();
    RecoveryCodes codes =
        codesOfEnrolment(
            call,
            account.id(),
            call.body(Enrolment.class).parsedSecret(),
            account.standingOrFirst().passwordTurn());
    if (!codes.hashes().equals(factor.recoveryCodes())
        || call.nowMillis() - factor.enrolledAtMillis() >= CodeUse.RETRY_MILLIS) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    calls.sessions().changed(account.id());
    // Every retry gets the same session, so a logout ends them all.
    String sessionId = "s-" + call.callIdOfStep("session").hex();
    return opener
        .open(call, sessionId, account, factor.enrolledAtMillis())
        .thenApply(session -> new Enrolled(codes.shown(), opener.loggedIn(call.request(), session)))
        .thenApply(enrolled -> Optional.of(Reply.json(200, enrolled)));
  }

  private RecoveryCodes codesOfEnrolment(
      ApiCallContext call, String accountId, AppSecret secret, int passwordTurn) {
    String seed = passwordTurn + " " + secret.base32() + " " + call.idempotencyKey();
    return RecoveryCodes.derive(recoveryKey, accountId, seed);
  }

  private CompletableFuture<Reply> replaceRecoveryCodes(ApiCallContext call) {
    String accountId = CallerPermissions.requireAccount(call);
    RecoveryCodes codes = RecoveryCodes.derive(recoveryKey, accountId, call.idempotencyKey());
    return own(call)
        .thenCompose(
            account -> {
              if (account.secondFactor().isEmpty()) {
                throw ProblemCode.SECOND_FACTOR_REQUIRED.refused(
                    "Recovery codes belong to a second factor. Set one up first.");
              }
              int turn = account.standingOrFirst().passwordTurn();
              return ForcedCall.decide(
                  call,
                  accountId,
                  new ReplaceRecoveryCodes(accountId, codes.hashes(), turn, notice(call)));
            })
        .thenCompose(done -> ApiCallContext.afterAWrite(own(call)))
        .thenApply(
            account -> {
              // A key that was used long ago would show codes that have been replaced since.
              if (account
                  .secondFactor()
                  .filter(it -> it.recoveryCodes().equals(codes.hashes()))
                  .isEmpty()) {
                throw ProblemCode.IDEMPOTENCY_KEY_REUSED.refused();
              }
              return Reply.json(200, Map.of("recoveryCodes", codes.shown()));
            });
  }

  private CompletableFuture<Reply> remove(ApiCallContext call) {
    String accountId = CallerPermissions.requireAccount(call);
    return own(call)
        .thenCompose(
            account ->
                ForcedCall.decide(
                    call, accountId, new RemoveSecondFactor(accountId, false, notice(call))))
        .thenRun(() -> calls.sessions().changed(accountId))
        .thenCompose(done -> ApiCallContext.afterAWrite(show(call)));
  }

  /** Asks the cluster, because the check of the session may be five seconds old. */
  private static CompletableFuture<Account> own(ApiCallContext call) {
    String accountId = CallerPermissions.requireAccount(call);
    Session session = call.customer().session().orElseThrow();
    return find(call, accountId)
        .thenApply(
            found ->
                Optional.ofNullable(found.account())
                    .filter(
                        it -> !it.standingOrFirst().hasEnded(session.id(), session.passwordTurn()))
                    .orElseThrow(ProblemCode.SESSION_INVALID::refused));
  }
}

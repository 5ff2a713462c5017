package grapevine.frontend.api.accounts;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.Hash128;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.JsonBody;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Bounds;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.Operation;
import grapevine.ordering.Rfc3339;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.accounts.EndSession;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.accounts.Session;
import grapevine.ordering.accounts.SessionSigner;
import grapevine.ordering.accounts.StaffRole;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.mail.MailTokensAndHashes;
import grapevine.ordering.text.EmailParser;
import grapevine.ordering.text.TextCleaner;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** {@code /v1/sessions}: logs users in and out, and returns the current user. */
record SessionApi(
    ClusterEndpointWrapper calls,
    PasswordHasher passwords,
    FailedLoginLimits attempts,
    CodeCheck codes,
    MailTokensAndHashes keys,
    SessionOpener opener) {

  void addTo(Router router) {
    router
        .bind("logIn", this::logIn)
        .bind("getSession", calls.endpoint(this::whoAmI))
        .bind("renewSession", calls.endpoint(this::renew))
        .bind("logOut", calls.endpoint(this::logOut));
  }

  /**
   * The body of a login request. A password of the wrong length is accepted here, and then simply
   * does not match.
   *
   * @param name that of the account, or its confirmed email address
   * @param reauthentication has no effect. Pages of the previous release send it
   */
  record LoginRequest(String name, String password, String code, Boolean reauthentication) {
    LoginRequest {
      Bounds.optional("code", code, Bounds.NAME_CHARS);
      boolean isThere = name != null && password != null;
      if (!isThere
          || TextCleaner.length(name) > EmailParser.CHARS_MAX
          || password.length() > Bounds.NOTE_CHARS) {
        throw new IllegalArgumentException(
            "name and password are required, and must not be too long");
      }
    }

    @Override
    public String toString() {
      return "a login";
    }
  }

  /**
   * @param reauthentication has no effect, as at a login
   * @param password lets the session do what needs a recent password, for ten minutes
   */
  record RenewalRequest(Boolean reauthentication, String password, String code) {
    RenewalRequest {
      Bounds.optional("code", code, Bounds.NAME_CHARS);
      Bounds.optional("password", password, Bounds.NOTE_CHARS);
    }

    @Override
    public String toString() {
      return "a renewal";
    }
  }

  private record Me(
      String customerId,
      AccountApi.Shown account,
      String expiresAt,
      List<String> restaurants,
      Map<String, StaffRole> jobs,
      Map<String, List<Permission>> permissions,
      boolean deliversForAll,
      @JsonInclude(JsonInclude.Include.NON_NULL) Set<String> secondFactorMissingAt) {}

  private CompletableFuture<Reply> logIn(ApiRequest request) {
    return calls.answerGuest(
        request,
        call -> {
          LoginRequest body = JsonBody.read(request, LoginRequest.class);
          return new LoginCheck(passwords, attempts, keys)
              .account(call, body.name(), body.password(), opener.deviceOf(request))
              .thenApply(found -> found.orElseThrow(ProblemCode.CREDENTIALS_WRONG::refused))
              .thenCompose(
                  account ->
                      codes
                          .require(call, account, body.code())
                          .thenCompose(right -> opener.open(call, account)))
              .thenApply(session -> Reply.json(201, opener.loggedIn(request, session)));
        });
  }

  /** The session keeps its id, so a logout ends it with all its renewals. */
  private CompletableFuture<Reply> renew(ApiCallContext call) {
    RenewalRequest body =
        JsonBody.readOr(call.request(), RenewalRequest.class, new RenewalRequest(null, null, null));
    CallerPermissions.requireAccount(call);
    Session session = call.customer().session().orElseThrow();
    if (body.password() == null) {
      return CompletableFuture.completedFuture(renewed(call, session));
    }
    // A tablet can have the name of an account.
    CallerPermissions.requirePerson(call);
    return new PasswordCheck(passwords, attempts, codes)
        .require(call, session.name(), body.password(), body.code())
        .thenApply(right -> renewed(call, session.authenticatedAt(call.nowMillis())));
  }

  private Reply renewed(ApiCallContext call, Session session) {
    Session renewed = session.until(call.nowMillis() + SessionSigner.LIFETIME_MILLIS);
    calls.sessions().noteRenewal(renewed);
    return Reply.json(200, opener.loggedIn(call.request(), renewed));
  }

  private CompletableFuture<Reply> whoAmI(ApiCallContext call) {
    Optional<Session> session = call.customer().session();
    AccountApi.Shown account = session.map(SessionOpener::accountOf).orElse(null);
    String expiresAt = session.map(SessionApi::expiry).orElse(null);
    // Pages ask this to learn what has just changed, perhaps at another front end.
    return session
        .map(own -> calls.sessions().checkAgain(call, own))
        .orElseGet(() -> CompletableFuture.completedFuture(call.viewer()))
        .thenCompose(
            viewer ->
                restaurants(call)
                    .thenApply(
                        owned ->
                            new Me(
                                call.customer().id(),
                                account,
                                expiresAt,
                                owned,
                                viewer.jobs(),
                                permissions(viewer),
                                viewer.deliversForAll(),
                                viewer.rights() == null
                                    ? null
                                    : viewer.rights().secondFactorMissingAt())))
        .thenApply(me -> calls.renewGuest(Reply.json(200, me), call.request()));
  }

  private static CompletableFuture<List<String>> restaurants(ApiCallContext call) {
    return call.viewer().canOwn()
        ? call.ask(new AccountQuery.GetOwnedRestaurants(call.viewer().accountId()))
            .thenApply(seen -> seen.answer().restaurantIds())
        : CompletableFuture.completedFuture(List.of());
  }

  private static String expiry(Session session) {
    return Rfc3339.ofMillis(session.expiresAtMillis());
  }

  private CompletableFuture<Reply> logOut(ApiCallContext call) {
    Session session =
        call.customer().session().orElseThrow(() -> ProblemCode.SESSION_INVALID.refused());
    Operation operation = new EndSession(session.id(), session.accountId(), calls.nowMillis());
    return call.update(Session.endCallId(session.id()), endHash(call.request(), session), operation)
        .thenApply(
            acknowledged -> {
              calls.sessions().ended(session.id());
              return Reply.json(200, Map.of("loggedOut", true));
            });
  }

  private static Hash128 endHash(ApiRequest request, Session session) {
    return DerivedIds.requestHash(request.path(), session.id().getBytes(StandardCharsets.UTF_8));
  }

  /** So that pages need no copy of the table. */
  private static Map<String, List<Permission>> permissions(Viewer viewer) {
    Map<String, List<Permission>> byRestaurant = new TreeMap<>();
    viewer.jobs().forEach((id, job) -> byRestaurant.put(id, Permission.of(job)));
    return byRestaurant;
  }
}

package grapevine.frontend.api;

import static grapevine.frontend.http.ApiRequest.GUEST;

import grapevine.common.security.GuestIdSigner;
import grapevine.common.security.TokenRefusal;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.RequestRefused;
import grapevine.ordering.accounts.Session;
import grapevine.ordering.accounts.SessionSigner;
import grapevine.ordering.accounts.Viewer;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies the sender of a request: a guest by a signed id, or an account by its session. The
 * client stores these credentials and sends them with each request; a guest who has logged in sends
 * both.
 */
public record Authenticator(GuestIdSigner signer, SessionSigner sessions, LongSupplier nowMillis) {
  public static final Duration COOKIE_LIFE = Duration.ofDays(365);

  private static final Pattern BEARER = Pattern.compile("(?i:Bearer) +(\\S+)");

  /** Where the guest id came from, which decides whether the response sends it to the client. */
  enum Origin {
    /** The client sent it. */
    SHOWN,
    /** Created at random for this request. Every reply hands it out. */
    NEW,
    /**
     * Derived from the idempotency key of a first write. Only a success hands it out; otherwise,
     * anybody could get a guest's identity by guessing a key.
     */
    DERIVED
  }

  /**
   * @param namespace the guest id under which idempotency keys are looked up. It stays the same
   *     after login, so that a retry is still recognised
   * @param session empty for a guest
   */
  public record Customer(
      String namespace, Viewer viewer, Optional<Session> session, Origin origin) {
    static Customer guest(String id, Origin origin) {
      return new Customer(id, Viewer.guest(id), Optional.empty(), origin);
    }

    private Customer loggedIn(Session session) {
      return new Customer(namespace, session.viewer(), Optional.of(session), origin);
    }

    /** The id that the caller's own orders belong to. */
    public String id() {
      return viewer.customerId();
    }
  }

  Customer identify(ApiRequest request) {
    return known(request).orElseGet(() -> Customer.guest(signer.newGuest(), Origin.NEW));
  }

  /** The guest who sent the request. Any session is ignored. */
  Customer identifyGuest(ApiRequest request) {
    return shown(request).orElseGet(() -> Customer.guest(signer.newGuest(), Origin.NEW));
  }

  /** For a first write: a retry at any front end gets the same guest id. */
  Customer identify(ApiRequest request, IdempotencyKey key) {
    return known(request)
        .orElseGet(() -> Customer.guest(signer.guestOf(key.text()), Origin.DERIVED));
  }

  Reply attach(Reply reply, Customer customer) {
    boolean isHandedOut =
        customer.origin() == Origin.NEW
            || (customer.origin() == Origin.DERIVED && reply.isSuccess());
    return isHandedOut ? handOut(reply, customer) : reply;
  }

  /**
   * Lets a browser keep its guest both in its storage and in the cookie, and get either from the
   * other. Other sites cannot read the reply ({@code CorsPolicy}). A guest who is the account that
   * is logged in gets no cookie, because it would outlive the logout.
   */
  Reply renew(Reply reply, ApiRequest request) {
    Optional<Customer> guest = shown(request);
    if (guest.isEmpty()) {
      return reply;
    }
    if (session(request).filter(own -> own.customerId().equals(guest.get().id())).isEmpty()) {
      return handOut(reply, guest.get());
    }
    // A client that has nothing but the cookie keeps it.
    return request.header(GUEST).isPresent() ? reply.with(Cookies.clear(GUEST)) : reply;
  }

  private Reply handOut(Reply reply, Customer customer) {
    String credential = signer.sign(customer.namespace());
    return reply.with(GUEST, credential).with(Cookies.set(GUEST, credential, COOKIE_LIFE));
  }

  /** A session that is not valid gets its refusal later. */
  public boolean isOfStaff(ApiRequest request, SessionChecks checks) {
    try {
      return session(request).filter(checks::isOfStaff).isPresent();
    } catch (RequestRefused e) {
      return false;
    }
  }

  /** Such a session only names a tablet. It must allow nothing, because its key may be stolen. */
  Optional<Session> tabletBeforeRevocation(ApiRequest request) {
    return request
        .header("Authorization")
        .map(text -> BEARER.matcher(text.strip()))
        .filter(Matcher::matches)
        .flatMap(
            bearer -> sessions.ofTabletBeforeRevocation(bearer.group(1), nowMillis.getAsLong()));
  }

  private Optional<Customer> known(ApiRequest request) {
    Optional<Session> session = session(request);
    // An account that sends no guest id has a namespace of its own.
    return shown(request)
        .or(() -> session.map(own -> Customer.guest(own.customerId(), Origin.SHOWN)))
        .map(guest -> session.map(guest::loggedIn).orElse(guest));
  }

  private Optional<Session> session(ApiRequest request) {
    return request.session(
        text -> {
          Matcher bearer = BEARER.matcher(text.strip());
          return bearer.matches() ? verified(bearer.group(1)) : refuse(TokenRefusal.INVALID);
        });
  }

  private Session verified(String text) {
    SessionSigner.Verdict verdict = sessions.verify(text, nowMillis.getAsLong());
    if (verdict instanceof SessionSigner.Verdict.Valid valid) {
      return valid.session();
    }
    if (sessions.ofTabletBeforeRevocation(text, nowMillis.getAsLong()).isPresent()) {
      throw SessionChecks.kitRevoked();
    }
    return refuse(((SessionSigner.Verdict.Refused) verdict).refusal());
  }

  private static Session refuse(TokenRefusal refusal) {
    throw Problem.of(
            refusal == TokenRefusal.EXPIRED
                ? ProblemCode.SESSION_EXPIRED
                : ProblemCode.SESSION_INVALID)
        .refused();
  }

  private Optional<Customer> shown(ApiRequest request) {
    Optional<String> credential = request.guestCredential();
    return credential.map(
        text ->
            signer
                .verifyWithGrace(text, nowMillis.getAsLong())
                .map(id -> Customer.guest(id, Origin.SHOWN))
                .orElseThrow(
                    () ->
                        Problem.of(ProblemCode.GUEST_INVALID)
                            .withHeader(Cookies.clear(GUEST))
                            .refused()));
  }
}

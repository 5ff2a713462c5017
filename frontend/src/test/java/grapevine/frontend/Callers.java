package grapevine.frontend;

import grapevine.frontend.contract.Caller;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.accounts.Role;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * All kinds of callers: those with the right credentials, those with wrong ones, and those who use
 * a credential for something that it is not for.
 */
final class Callers {
  private static final String GUEST = "Grapevine-Guest";
  private static final String SESSION = "Authorization";
  private static final String BEARER = "Bearer ";
  private static final String TOKEN = "Causal-Token";
  private static final String CREDENTIAL = "Grapevine-Credential";

  private final List<Entry> all = new ArrayList<>();

  /**
   * @param headers what the caller sends, as alternating names and values
   */
  record Entry(Caller caller, Function<Scene, List<String>> headers) {}

  private Callers() {
    addRight();
    addStaff();
    addWrong();
    addMistaken();
  }

  static List<Entry> all() {
    return List.copyOf(new Callers().all);
  }

  private void addRight() {
    add(guest("nobody"), scene -> List.of());
    add(guest("a guest"), scene -> List.of(GUEST, Scene.otherGuest()));
    add(guest("the customer as a guest", "its-customer"), scene -> List.of(GUEST, scene.guest()));
    add(
        account("the customer's account", Role.CUSTOMER, "its-customer", "itself"),
        scene -> List.of(SESSION, BEARER + scene.customer()));
    add(account("another account", Role.CUSTOMER), Scene.ANN);
    // Clients keep their guest id after a login, so that their retries are recognised.
    add(
        account("another account with the customer's guest id", Role.CUSTOMER),
        scene -> List.of(SESSION, BEARER + scene.session(Scene.ANN), GUEST, scene.guest()));
    add(account("the restaurant's owner", Role.RESTAURANT, "its-owner"), Scene.OWNER);
    add(account("another restaurant's owner", Role.RESTAURANT), Scene.OTHER_OWNER);
    add(
        account(
            "the delivery's courier",
            Role.COURIER,
            "its-courier",
            "approved-courier",
            "ever-approved-courier"),
        Scene.COURIER);
    add(
        account("another courier", Role.COURIER, "approved-courier", "ever-approved-courier"),
        Scene.OTHER_COURIER);
    add(account("an operator", Role.OPERATOR), Scene.OPERATOR);
    add(
        new Caller("the cluster's credential", roles(), "clusterCredential", null),
        scene -> List.of(CREDENTIAL, RunningFrontEnd.KEY.linkCredential()));
    add(
        new Caller(
            "the credential for metrics",
            roles(),
            "metricsCredential",
            ProblemCode.SESSION_INVALID),
        scene -> List.of(SESSION, BEARER + RunningFrontEnd.KEY.metricsCredential()));
  }

  private void addStaff() {
    add(account("a manager", Role.CUSTOMER, "its-manager"), Scene.MANAGER);
    add(account("a cook", Role.CUSTOMER, "its-cook"), Scene.COOK);
    add(account("a driver", Role.COURIER, "its-driver"), Scene.DRIVER);
    add(account("a cook who was removed", Role.CUSTOMER), Scene.REMOVED_COOK);
    add(account("a courier who waits for an approval", Role.COURIER), Scene.WAITING_COURIER);
    add(
        account("a courier whose approval was withdrawn", Role.COURIER, "ever-approved-courier"),
        Scene.WITHDRAWN_COURIER);
  }

  private void addWrong() {
    add(
        wrong("a forged guest id", ProblemCode.GUEST_INVALID),
        scene -> List.of(GUEST, scene.forgedGuest()));
    add(
        wrong("a session with a forged role", ProblemCode.SESSION_INVALID),
        scene -> List.of(SESSION, BEARER + scene.forged()));
    add(
        wrong("an expired session", ProblemCode.SESSION_EXPIRED),
        scene -> List.of(SESSION, BEARER + scene.expired()));
    add(
        wrong("a session after its logout", ProblemCode.SESSION_INVALID),
        scene -> List.of(SESSION, BEARER + scene.ended()));
    add(
        wrong("a wrong credential", ProblemCode.CREDENTIAL_REQUIRED),
        scene -> List.of(CREDENTIAL, "0".repeat(64)));
  }

  private void addMistaken() {
    add(
        wrong("a guest id as session", ProblemCode.SESSION_INVALID),
        scene -> List.of(SESSION, BEARER + scene.guest()));
    add(
        wrong("a causal token as session", ProblemCode.SESSION_INVALID),
        scene -> List.of(SESSION, BEARER + scene.causalToken()));
    add(
        wrong("a session as guest id", ProblemCode.GUEST_INVALID),
        scene -> List.of(GUEST, scene.session(Scene.OPERATOR)));
    add(
        wrong("a causal token as guest id", ProblemCode.GUEST_INVALID),
        scene -> List.of(GUEST, scene.causalToken()));
    add(
        wrong("a session as causal token", ProblemCode.TOKEN_INVALID),
        scene -> List.of(TOKEN, scene.session(Scene.OPERATOR)));
    add(
        wrong("a guest id as causal token", ProblemCode.TOKEN_INVALID),
        scene -> List.of(TOKEN, scene.guest()));
    add(
        wrong("a session as credential", ProblemCode.CREDENTIAL_REQUIRED),
        scene -> List.of(CREDENTIAL, scene.session(Scene.OPERATOR)));
    add(
        wrong("the credential for metrics as the cluster's", ProblemCode.CREDENTIAL_REQUIRED),
        scene -> List.of(CREDENTIAL, RunningFrontEnd.KEY.metricsCredential()));
  }

  private void add(Caller caller, Function<Scene, List<String>> headers) {
    all.add(new Entry(caller, headers));
  }

  private void add(Caller caller, String account) {
    add(caller, scene -> List.of(SESSION, BEARER + scene.session(account)));
  }

  private static Caller guest(String name, String... more) {
    return new Caller(name, roles(more), null, null);
  }

  private static Caller account(String name, Role role, String... more) {
    Set<String> roles = roles(more);
    roles.addAll(List.of(Caller.ACCOUNT, role.name()));
    return new Caller(name, roles, null, null);
  }

  /** Where operations do not read the credential, this caller is nobody. */
  private static Caller wrong(String name, ProblemCode refusal) {
    return new Caller(name, roles(), null, refusal);
  }

  private static Set<String> roles(String... more) {
    Set<String> roles = new HashSet<>(List.of(more));
    roles.addAll(List.of("anybody", "any-person"));
    return roles;
  }
}

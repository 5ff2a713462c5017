package grapevine.api.internal;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * What the client remembers between calls: the signed guest identity, the newest causal token and
 * the login. Each field may be null. The client never parses a causal token, but may join several
 * tokens with commas.
 *
 * @param login the bearer token that the front end returned at login; it gives access to the
 *     account
 * @param device shows at the next login that this client has logged in before; it outlasts a logout
 */
public record Session(String guest, String causalToken, String login, String device) {
  public static final Session EMPTY = new Session(null, null, null, null);

  public Session withGuest(String newGuest) {
    return new Session(newGuest, causalToken, login, device);
  }

  public Session withCausalToken(String newToken) {
    return new Session(guest, newToken, login, device);
  }

  /** The causal tokens, the newest first. */
  List<String> tokens() {
    return causalToken == null
        ? List.of()
        : Arrays.stream(causalToken.split(",", -1)).map(String::strip).toList();
  }

  /** The same session with no more causal tokens than this. */
  Session withTokensMax(int max) {
    return tokens().size() <= max
        ? this
        : withCausalToken(String.join(",", tokens().subList(0, max)));
  }

  /** The same session with one more causal token, and without those that it covers. */
  Session withAnother(String token, List<String> covered) {
    Set<String> tokens = new LinkedHashSet<>(tokens());
    covered.forEach(tokens::remove);
    tokens.remove(token);
    return withCausalToken(tokens.isEmpty() ? token : token + "," + String.join(",", tokens));
  }

  Session without(String token) {
    List<String> others = tokens().stream().filter(known -> !known.equals(token)).toList();
    return withCausalToken(others.isEmpty() ? null : String.join(",", others));
  }

  public Session withLogin(String newLogin) {
    return new Session(guest, causalToken, newLogin, device);
  }

  Session withDevice(String newDevice) {
    return new Session(guest, causalToken, login, newDevice);
  }

  /** Leaves out the contents, because they are secret. */
  @Override
  public String toString() {
    return "session of " + (login == null ? "a guest" : "an account");
  }
}

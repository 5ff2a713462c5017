package grapevine.api.internal;

import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;

/**
 * The session of a client whose calls can run at the same time. This class keeps the session in
 * memory; {@link SessionFile} also saves it to disk. Thread-safe.
 */
public class CurrentSession {
  private Session session = Session.EMPTY;

  public final synchronized Session session() {
    return session;
  }

  public synchronized void replace(Session next) {
    session = next;
  }

  final synchronized void change(UnaryOperator<Session> change) {
    replace(change.apply(session));
  }

  /**
   * Learns from the answer to a request.
   *
   * @param sent the session that the request had
   * @param guest null if the answer has none
   * @param token null if the answer has none
   */
  final synchronized void learn(Session sent, String guest, String token) {
    Session next = session;
    // Another call has brought a guest meanwhile, who may have ordered already.
    if (guest != null && Objects.equals(next.guest(), sent.guest())) {
      next = next.withGuest(guest);
    }
    if (token != null) {
      next = next.withAnother(token, sent.tokens());
    }
    replace(next);
  }

  /**
   * Learns from an event, whose id is a causal token.
   *
   * @param before the id of the stream's last event, which the new one covers; null if it is the
   *     first
   */
  final synchronized void learnEvent(String before, String id) {
    replace(session.withAnother(id, before == null ? List.of() : List.of(before)));
  }

  /**
   * Forgets a login that was refused. Returns false if another thread has got a new one meanwhile,
   * which stays.
   */
  synchronized boolean dropLogin(String refused) {
    if (refused.equals(session.login())) {
      replace(session.withLogin(null));
    }
    return session.login() == null;
  }

  /** Leaves out the id of an event that was refused. */
  final void forgetEvent(String id) {
    change(known -> known.without(id));
  }

  /** Whether the front ends have not accepted the session yet. */
  boolean isForeign() {
    return false;
  }

  /** The front ends belong to another cluster than the session. */
  void startAnew() {
    replace(Session.EMPTY);
  }

  /** The front ends know the session. */
  void accepted() {}
}

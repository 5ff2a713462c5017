package grapevine.ordering.accounts;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What has been decided about an account since it was created.
 *
 * @param passwordTurn how often the password has changed. Sessions of earlier turns have ended
 * @param keptSession the session that made the last change, and goes on; null after a reset
 * @param jobs by restaurant
 */
public record Standing(
    int passwordTurn, String keptSession, Approval approval, SortedMap<String, Job> jobs) {

  static final Standing FIRST = new Standing(0, null, Approval.APPROVED, new TreeMap<>());

  public Standing {
    jobs = Collections.unmodifiableSortedMap(new TreeMap<>(jobs));
  }

  Standing with(Approval decided) {
    return new Standing(passwordTurn, keptSession, decided, jobs);
  }

  /**
   * @param job null if the account no longer works there
   */
  Standing with(String restaurantId, Job job) {
    SortedMap<String, Job> changed = new TreeMap<>(jobs);
    changed.compute(restaurantId, (id, before) -> job);
    return new Standing(passwordTurn, keptSession, approval, changed);
  }

  Standing withNextPassword(String session) {
    return new Standing(passwordTurn + 1, session, approval, jobs);
  }

  /**
   * @param turn that of the session's login; null for the first
   */
  boolean hasEnded(String sessionId, Integer turn) {
    return passwordTurn > (turn == null ? 0 : turn) && !sessionId.equals(keptSession);
  }
}

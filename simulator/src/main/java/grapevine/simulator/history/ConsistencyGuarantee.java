package grapevine.simulator.history;

import grapevine.simulator.check.InvariantViolated;
import java.util.Locale;

/**
 * The consistency guarantees that clients get. A separate guarantee that an order's status never
 * goes backwards is not needed: the status is the join of the visible writes, and a write stays
 * visible once it has been seen.
 */
enum ConsistencyGuarantee {
  /** A session sees its own acknowledged writes in all later answers. */
  READ_YOUR_WRITES,
  /** A session always sees again what it has seen, even a write whose outcome was unknown. */
  MONOTONIC_READS,
  /**
   * A write is never shown without the writes it depends on, even after a token was handed over.
   */
  WRITES_FOLLOW_READS,
  /** A session's later write is never shown without its earlier ones. */
  MONOTONIC_WRITES,
  /** Answers show only what a client has written. */
  THIN_AIR,
  /** A write has only one effect, and an answer shows an order only once. */
  DUPLICATE,
  /** An order has the contents that it was placed with. */
  WRONG_BODY,
  /** An order's status is the join of the writes shown with it. */
  WRONG_STATUS,
  /** A failed write is never shown to anybody. */
  NO_EFFECT,
  /** At the end every replica has all writes that were acknowledged or shown to a client. */
  LOST_WRITE,
  /** At the end all replicas are equal. */
  DIVERGENCE,
  /** Every operation gets an answer. */
  UNANSWERED,
  /** Not a promise: the events of the history contradict each other, so the test is wrong. */
  BAD_HISTORY;

  InvariantViolated broken(String detail) {
    return new InvariantViolated(name().toLowerCase(Locale.ROOT).replace('_', '-'), detail);
  }
}

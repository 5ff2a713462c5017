package grapevine.ordering.state;

import grapevine.protocol.CallId;
import java.util.Comparator;
import org.jspecify.annotations.NullMarked;

/**
 * An executed update with its Lamport timestamp: a stored row, or a parsed event. All replica
 * managers sort such updates alike.
 */
@NullMarked
public interface LamportOrdered {
  /** Clocks can be wrong, but an update has a higher Lamport timestamp than those it has seen. */
  Comparator<LamportOrdered> BY_LAMPORT =
      Comparator.comparingLong(LamportOrdered::lamport).thenComparing(LamportOrdered::callId);

  long lamport();

  CallId callId();
}

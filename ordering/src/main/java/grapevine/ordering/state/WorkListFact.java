package grapevine.ordering.state;

import grapevine.protocol.CallId;
import java.util.List;

/** A fact that can stand in lists of open work. Its type must be named in {@code WorkListFacts}. */
public interface WorkListFact {
  /**
   * Where it stands now. That may depend only on the fact, and must never throw.
   *
   * @param row the call id of the fact's row, which belongs into each place
   */
  List<WorkListEntry> listings(CallId row);
}

package grapevine.ordering.state;

import grapevine.protocol.DurableState.Timestamps;
import grapevine.protocol.Member;
import java.util.List;

/**
 * One committed state, as readers see it: the tables as they were last written, and the rows that
 * were executed since then.
 *
 * @param sequence the sequence number of its last row
 * @param written the sequence number of the last row in the tables
 * @param level the feature level that the cluster had agreed on (R26)
 */
public record ReadView(
    Timestamps timestamps,
    List<Member> members,
    long sequence,
    long written,
    int level,
    RecentRows recent) {}

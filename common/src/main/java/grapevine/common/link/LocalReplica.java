package grapevine.common.link;

import grapevine.common.tls.ProcessIdentity;
import org.jspecify.annotations.NullMarked;

/** A replica manager that runs in the same process as a front end. */
@NullMarked
public interface LocalReplica {
  String name();

  /** The link has not been started yet. */
  Link link(ProcessIdentity frontEnd, LinkClient.Listener listener);
}

package grapevine.common.link;

import grapevine.common.tls.ProcessIdentity;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** A replica manager that runs in the same process as a front end. */
@NullMarked
public interface LocalReplica {
  String name();

  /** How much longer the waiting day of an upgrade keeps the cluster below this feature level. */
  Optional<Duration> heldBelow(int level);

  /** The link has not been started yet. */
  Link link(ProcessIdentity frontEnd, LinkClient.Listener listener);
}

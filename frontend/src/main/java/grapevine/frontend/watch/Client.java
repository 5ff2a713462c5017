package grapevine.frontend.watch;

import grapevine.ordering.accounts.Session;
import grapevine.ordering.accounts.Viewer;
import grapevine.protocol.Token;
import java.util.Optional;

/**
 * Who has opened a stream, and may see all that it watches.
 *
 * @param session empty for a guest
 * @param seen what the client had seen when its rights were checked
 */
public record Client(Viewer viewer, Optional<Session> session, Token seen) {}

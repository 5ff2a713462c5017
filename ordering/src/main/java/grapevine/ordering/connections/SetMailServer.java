package grapevine.ordering.connections;

import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.OperationType;
import grapevine.ordering.grants.AccessRecorder;
import grapevine.ordering.grants.Removal;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Forced update: sets the mail server. A user without a password keeps the stored password, but
 * only for the same user at the same host; otherwise the update is superseded.
 *
 * @param server null to remove it
 */
public record SetMailServer(@Nullable MailServer server) implements ForcedOperation {
  public static final OperationType TYPE =
      new OperationType("set-mail-server", SetMailServer.class);

  @Override
  public ForcedResult decide(ForcedState state) {
    Connections before = Connections.in(state);
    MailServer after = after(before.mailServer());
    if (after != null && after.user() != null && after.password() == null) {
      return ForcedResult.SUPERSEDED;
    }
    state.keep(
        Connections.KEY,
        new Connections(after, before.stripe(), before.stripeRevision(), before.safeguards()));
    MailServer old = before.mailServer();
    if (old != null
        && (after == null
            || !after.host().equals(old.host())
            || !Objects.equals(after.user(), old.user()))) {
      new AccessRecorder(state).recordRemoval(Removal.ofCluster(Removal.Kind.MAIL_SERVER));
    }
    return ForcedResult.DONE;
  }

  /** The server, with the stored password if it may keep that. */
  public @Nullable MailServer after(@Nullable MailServer stored) {
    return server != null
            && server.password() == null
            && stored != null
            && stored.hasSameLogin(server)
        ? server.withPassword(stored.password())
        : server;
  }
}

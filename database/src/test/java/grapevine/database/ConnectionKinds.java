package grapevine.database;

import grapevine.common.security.SecretBox;
import grapevine.ordering.Operation;
import grapevine.ordering.audit.RecordAction;
import grapevine.ordering.connections.BeginKeyChange;
import grapevine.ordering.connections.FinishKeyChange;
import grapevine.ordering.connections.MailServer;
import grapevine.ordering.connections.Safeguards;
import grapevine.ordering.connections.SetMailServer;
import grapevine.ordering.connections.SetSafeguards;
import grapevine.ordering.connections.SetStripeConnection;
import grapevine.ordering.connections.StripeConnection;
import grapevine.ordering.office.AuditedAction;
import grapevine.ordering.office.RecordDateConfirmation;
import grapevine.ordering.office.RecordKitDownload;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** How to make the operations of the mail server, the Stripe key and the safeguards. */
@NullMarked
final class ConnectionKinds {
  private static final SecretBox.Sealed SECRET = new SecretBox.Sealed("c", "sealed");

  private ConnectionKinds() {}

  static void addTo(Map<Class<? extends Operation>, OperationKinds.Generator> all) {
    all.put(
        SetMailServer.class,
        (some, call) ->
            new SetMailServer(
                new MailServer(
                    "mail" + some.below(2) + ".invalid",
                    587,
                    MailServer.Encryption.STARTTLS,
                    "shop",
                    some.chance(0.7) ? SECRET : null)));
    all.put(
        SetSafeguards.class,
        (some, call) ->
            new SetSafeguards(
                new Safeguards(
                    1 + some.below(2),
                    new Safeguards.Backups("/mnt/" + some.below(2), null, SECRET, null, 30, false),
                    false,
                    null)));
    all.put(BeginKeyChange.class, (some, call) -> new BeginKeyChange(1 + some.below(3)));
    all.put(
        FinishKeyChange.class,
        (some, call) -> new FinishKeyChange(some.below(3), "key" + some.below(2)));
    all.put(
        RecordDateConfirmation.class,
        (some, call) ->
            new RecordDateConfirmation(
                "date" + some.below(3), null, some.below(100), "2026-01-07"));
    all.put(
        RecordAction.class,
        (some, call) ->
            new RecordAction(
                "action" + some.below(3),
                null,
                some.below(100),
                AuditedAction.of(
                    AuditedAction.Kind.STRIPE_ACCOUNT_SET, null, "r" + some.below(2), null),
                null));
    all.put(
        RecordKitDownload.class,
        (some, call) -> new RecordKitDownload("download" + some.below(3), null, some.below(100)));
    all.put(
        SetStripeConnection.class,
        (some, call) ->
            new SetStripeConnection(
                some.below(2),
                new StripeConnection(SECRET, "acct_" + some.below(2), null, false, List.of()),
                false));
  }
}

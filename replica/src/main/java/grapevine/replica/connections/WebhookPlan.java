package grapevine.replica.connections;

import grapevine.common.security.SecretBox;
import grapevine.ordering.connections.StripeChange;
import grapevine.ordering.connections.StripeConnection;
import grapevine.ordering.connections.StripeConnection.Webhook;
import grapevine.ordering.payments.PaymentProvider.Failure;
import grapevine.stripe.StripeAccount;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Brings the cluster's webhook endpoints in one Stripe account up to date. It keeps those whose
 * secrets are stored, and deletes nothing until it knows whether the cluster has stored the result.
 */
final class WebhookPlan {
  private final StripeAccount account;
  private final SecretBox box;
  private final List<Webhook> wanted = new ArrayList<>();
  private final List<String> created = new ArrayList<>();
  private final List<String> stale = new ArrayList<>();

  WebhookPlan(StripeAccount account, SecretBox box) {
    this.account = account;
    this.box = box;
  }

  /** Makes or mends the endpoints, and returns them. */
  List<Webhook> prepare(StripeChange.Events events, List<Webhook> stored) throws Failure {
    List<StripeAccount.Endpoint> existing = account.endpoints();
    for (boolean isConnect : List.of(false, true)) {
      Optional<Webhook> kept = keep(events.url(), isConnect, stored, existing);
      if (kept.isPresent()) {
        wanted.add(kept.get());
      } else if (!isConnect || events.ofConnectedAccounts()) {
        wanted.add(create(events.url(), isConnect));
      }
    }
    for (StripeAccount.Endpoint endpoint : existing) {
      // One at our address with another cluster's id was ours before a restore with a new key.
      boolean isOurs =
          endpoint.isOurs() || endpoint.url().equals(events.url()) || has(stored, endpoint.id());
      if (isOurs && !has(wanted, endpoint.id())) {
        stale.add(endpoint.id());
      }
    }
    return List.copyOf(wanted);
  }

  /** Deletes what the stored result replaces. False if something is left. */
  boolean finish() {
    return delete(stale);
  }

  /** Deletes what was made for a result that is not stored. False if something is left. */
  boolean undo() {
    return delete(created);
  }

  /** Whether this plan has found the endpoint, which shows that it is in the same account. */
  boolean covers(Webhook webhook) {
    return has(wanted, webhook.id()) || stale.contains(webhook.id());
  }

  private Optional<Webhook> keep(
      String url, boolean isConnect, List<Webhook> stored, List<StripeAccount.Endpoint> existing)
      throws Failure {
    for (Webhook webhook : stored) {
      for (StripeAccount.Endpoint endpoint : existing) {
        if (webhook.connect() == isConnect
            && box.hasKeyOf(webhook.secret())
            && !box.isExposed(StripeConnection.SECRET_PURPOSE, webhook.secret())
            && endpoint.id().equals(webhook.id())) {
          if (!endpoint.isIntact() || !endpoint.url().equals(url)) {
            account.mend(endpoint.id(), url);
          }
          return Optional.of(new Webhook(webhook.id(), url, isConnect, webhook.secret()));
        }
      }
    }
    return Optional.empty();
  }

  private Webhook create(String url, boolean isConnect) throws Failure {
    StripeAccount.NewEndpoint made = account.create(url, isConnect);
    created.add(made.id());
    return new Webhook(
        made.id(), url, isConnect, box.seal(StripeConnection.SECRET_PURPOSE, made.secret()));
  }

  private boolean delete(List<String> ids) {
    try {
      for (String id : ids) {
        account.delete(id);
      }
      return true;
    } catch (Failure failure) {
      return false;
    }
  }

  private static boolean has(List<Webhook> webhooks, String id) {
    return webhooks.stream().anyMatch(webhook -> webhook.id().equals(id));
  }
}

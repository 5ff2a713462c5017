package grapevine.replica.outbox;

import grapevine.common.security.ClusterKey;
import grapevine.common.tls.VapidKey;
import grapevine.ordering.mail.MailPerformer;
import grapevine.ordering.mail.MailTokensAndHashes;
import grapevine.ordering.notifications.AfterReplicationPerformer;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.outbox.ActionPerformer;
import grapevine.ordering.outbox.ActionPerformers;
import grapevine.ordering.outbox.AttemptResult;
import grapevine.ordering.outbox.Task;
import grapevine.ordering.payments.PaymentPerformer;
import grapevine.ordering.payments.PaymentProvider;
import grapevine.ordering.payments.Reconciler;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.ordering.webhooks.WebhookSecrets;
import grapevine.replica.connections.OutsideServices;
import grapevine.replica.outside.SsrfSafeHttpClient;
import grapevine.replica.process.ReplicaConfiguration;
import grapevine.replica.push.PushPerformer;
import grapevine.replica.webhook.WebhookPerformer;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Maps each kind of outbox action, such as a webhook or an email, to the class that performs it in
 * production. {@link grapevine.ordering.registry.OutboxTriggers} lists what triggers the actions.
 */
public final class ProductionActionPerformers {
  private ProductionActionPerformers() {}

  public static ActionPerformers of(
      OutsideServices services, ReplicaConfiguration configuration, SsrfSafeHttpClient client) {
    ClusterKey key = configuration.clusterKey();
    Map<Task.Kind, ActionPerformer> all = new EnumMap<>(Task.Kind.class);
    all.put(Task.Kind.PAYMENT, new WithProvider(services, PaymentPerformer::new));
    all.put(Task.Kind.RECONCILIATION, new WithProvider(services, Reconciler::new));
    all.put(Task.Kind.WEBHOOK, new WebhookPerformer(new WebhookSecrets(key), client));
    all.put(
        Task.Kind.PUSH,
        new AfterReplicationPerformer(new PushPerformer(new VapidKey(key), client)));
    MailTokensAndHashes mailKeys = new MailTokensAndHashes(key);
    all.put(
        Task.Kind.MAIL,
        new AfterReplicationPerformer(
            (action, states, nowMillis) ->
                new MailPerformer(
                        mail -> services.send(mail, states), mailKeys, configuration.showsDemo())
                    .perform(action, states, nowMillis)));
    all.replaceAll((kind, performer) -> new WithPermission(services, performer));
    return new ActionPerformers(all);
  }

  /** A replica manager that may not call leaves the actions to the others, or for later. */
  private record WithPermission(OutsideServices services, ActionPerformer performer)
      implements ActionPerformer {
    private static final long PAUSE_MILLIS = 5_000;

    @Override
    public boolean isReady(CommittedStateSource states) {
      return services.mayCall() && performer.isReady(states);
    }

    @Override
    public AttemptResult perform(Action action, CommittedStateSource states, long nowMillis) {
      return services.mayCall()
          ? performer.perform(action, states, nowMillis)
          : AttemptResult.failed(
              "This machine makes no outside calls just now.", nowMillis + PAUSE_MILLIS);
    }
  }

  /** A replica manager without a key leaves payments to those that have one. */
  private record WithProvider(
      OutsideServices services, Function<PaymentProvider, ActionPerformer> performer)
      implements ActionPerformer {
    private static final long PAUSE_MILLIS = 10_000;

    @Override
    public boolean isReady(CommittedStateSource states) {
      return services.payments(states).isPresent();
    }

    @Override
    public AttemptResult perform(Action action, CommittedStateSource states, long nowMillis) {
      AttemptResult result =
          services
              .payments(states)
              .map(provider -> performer.apply(provider).perform(action, states, nowMillis))
              .orElseGet(
                  () ->
                      AttemptResult.failed(
                          "The Stripe key was removed.", nowMillis + PAUSE_MILLIS));
      if (result.ending() == AttemptResult.Outcome.FAILED) {
        services.paymentFailed();
      }
      return result;
    }
  }
}

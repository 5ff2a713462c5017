package grapevine.replica.connections;

import grapevine.common.region.Language;
import grapevine.common.region.Phrase;
import grapevine.common.security.ClusterKey;
import grapevine.common.security.SecretBox;
import grapevine.common.time.HostClock;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.cluster.Settings;
import grapevine.ordering.connections.Connections;
import grapevine.ordering.connections.SetStripeConnection;
import grapevine.ordering.connections.StripeChange;
import grapevine.ordering.connections.StripeConnection;
import grapevine.ordering.connections.StripeConnection.Webhook;
import grapevine.ordering.payments.OpenPayments;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.payments.PaymentProvider.Failure;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.replica.input.InputQueue;
import grapevine.replica.input.InternalUpdateSubmitter;
import grapevine.replica.process.HttpProblemDetails;
import grapevine.stripe.StripeAccount;
import grapevine.stripe.StripeCredentials;
import grapevine.stripe.StripeProvider;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/**
 * Carries out an operator's {@link StripeChange}: it checks the key and a checkout, prepares the
 * webhooks, stores both with a forced update, and only then deletes the webhooks that they replace.
 * Whatever an interrupted change leaves at Stripe, the next one removes. Thread-safe.
 */
public final class StripeConnector {
  /** So many open payments show whether a new key belongs to their account. */
  private static final int SAMPLES = 3;

  private static final Phrase CHANGED_MEANWHILE =
      Phrase.of(
          "Somebody else has just changed the connection to Stripe. Check it, and try again.");
  private static final Phrase LEFT_OVER =
      Phrase.of(
          "A webhook that is not needed is left at Stripe. The next test of the connection deletes it.");

  private final OutsideServices services;
  private final SecretBox box;
  private final String clusterId;
  private final HostClock clock;

  // A change waits for Stripe on a thread of the HTTP server, so only one runs at a time.
  private final ReentrantLock running = new ReentrantLock();
  private final CommittedStateSource states;
  private final InternalUpdateSubmitter updates;

  /** The change was not made, or its outcome is unknown. The code is one of the public API. */
  public static final class Refused extends Exception {
    private static final long serialVersionUID = 1;

    private final int status;
    private final String code;
    private final transient Phrase detail;

    private Refused(int status, String code, Phrase detail) {
      super(detail.toString(), null, false, false);
      this.status = status;
      this.code = code;
      this.detail = detail;
    }

    private static Refused failed(Phrase detail) {
      return new Refused(409, "STRIPE_FAILED", detail);
    }

    public HttpProblemDetails problem(Language language) {
      return HttpProblemDetails.of(status, code, detail.in(language));
    }
  }

  public StripeConnector(
      OutsideServices services,
      ClusterKey key,
      CommittedStateSource states,
      InputQueue queue,
      HostClock clock) {
    this.services = services;
    this.states = states;
    this.clock = clock;
    box = key.secretBox();
    clusterId = key.clusterId();
    updates = new InternalUpdateSubmitter(queue);
  }

  /**
   * @param account the connected account to test; empty for the key's own
   */
  public StripeChange.Done carryOut(StripeChange change, String account, Language language)
      throws Refused, InterruptedException {
    if (!services.mayCall()) {
      throw Refused.failed(
          Phrase.of(
              "This machine does not call Stripe: it is a copy of the shop, or it cannot reach the backups. See the list of problems."));
    }
    if (!running.tryLock()) {
      throw new Refused(
          503, "OVERLOADED", Phrase.of("Stripe is being set up just now. Try again soon."));
    }
    try {
      Connections before = states.newest(Connections::in);
      if (before.stripeRevision() < change.revision()) {
        throw new Refused(
            503, "NOT_COVERED", Phrase.of("The last change is still spreading. Try again."));
      }
      Optional<Phrase> warning =
          change.kind() == StripeChange.Kind.REMOVE
              ? remove(change, before)
              : connect(change, account, before);
      return new StripeChange.Done(
          before.stripeRevision() + 1, warning.map(text -> text.in(language)).orElse(null));
    } finally {
      running.unlock();
    }
  }

  private Optional<Phrase> connect(StripeChange change, String tested, Connections before)
      throws Refused, InterruptedException {
    StripeConnection old = before.stripe();
    SecretBox.Sealed key = change.key() == null && old != null ? old.key() : change.key();
    if (key == null) {
      throw Refused.failed(Phrase.of("There is no key to test. Paste one first."));
    }
    StripeCredentials credentials = credentials(key);
    StripeAccount account = new StripeAccount(credentials, clusterId);
    WebhookPlan plan = new WebhookPlan(account, box);
    StripeConnection next;
    Optional<Phrase> unpayable;
    try {
      StripeAccount.Identity identity = account.check();
      if (!change.abandonsOpenPayments() && (old == null || !old.key().equals(key))) {
        requireAccessToOpenPayments(credentials);
      }
      unpayable = testCheckout(change, tested, credentials);
      List<Webhook> webhooks =
          change.events() == null
              ? List.of()
              : plan.prepare(change.events(), old == null ? List.of() : old.webhooks());
      next =
          new StripeConnection(key, identity.id(), identity.name(), credentials.isLive(), webhooks);
    } catch (Failure failure) {
      throw undone(plan, failure.phrase());
    }
    if (!store(new SetStripeConnection(before.stripeRevision(), next, false), change)) {
      throw undone(plan, CHANGED_MEANWHILE);
    }
    boolean isTidy = plan.finish();
    // Webhooks that the new key has not found may be in another account.
    Optional<Phrase> warning =
        old == null || old.webhooks().stream().anyMatch(plan::covers)
            ? Optional.empty()
            : deleteWebhooks(old);
    return Stream.of(unpayable, warning, Optional.of(LEFT_OVER).filter(any -> !isTidy))
        .flatMap(Optional::stream)
        .reduce(Phrase::then);
  }

  /**
   * Returns a warning where a refusal would do harm. A new key must be stored even if payments are
   * paused, because refunds need it. And a marketplace's own account takes no payments.
   */
  private Optional<Phrase> testCheckout(
      StripeChange change, String account, StripeCredentials credentials) throws Refused {
    Settings settings = states.newest(state -> new FactReader(state, false).settings());
    Optional<Phrase> failure =
        new TestCheckout(new StripeProvider(credentials, clusterId), settings, clock.millis())
            .failureIn(account);
    boolean takesPayments =
        !account.isEmpty() || settings.business() == Settings.Business.ONE_RESTAURANT;
    if (failure.isPresent() && change.kind() == StripeChange.Kind.TEST && takesPayments) {
      throw Refused.failed(failure.get());
    }
    return failure;
  }

  private Optional<Phrase> remove(StripeChange change, Connections before)
      throws Refused, InterruptedException {
    StripeConnection old = before.stripe();
    boolean isLastKey = old != null && !services.options().stripeKey();
    int open = isLastKey ? states.newest(OpenPayments::in).size() : 0;
    if (open > 0 && !change.abandonsOpenPayments()) {
      throw paymentsOpen(
          open,
          "Without a key, Grapevine cannot charge, release or refund the online payments that are still open ({{number}}). Switch online payments off, and wait until their orders are finished.");
    }
    if (!store(new SetStripeConnection(before.stripeRevision(), null, isLastKey), change)) {
      throw Refused.failed(CHANGED_MEANWHILE);
    }
    return old == null ? Optional.empty() : deleteWebhooks(old);
  }

  private StripeCredentials credentials(SecretBox.Sealed key) throws Refused {
    try {
      return services.credentials(key);
    } catch (IllegalArgumentException e) {
      throw Refused.failed(
          Phrase.of("This key cannot be used: {{reason}}.", Map.of("reason", Phrase.of(e))));
    }
  }

  /** This asks Stripe, because the earlier key may be in a file, or may be unreadable. */
  private void requireAccessToOpenPayments(StripeCredentials credentials) throws Failure, Refused {
    List<Payment> open = states.newest(OpenPayments::in);
    StripeProvider provider = new StripeProvider(credentials, clusterId);
    for (Payment payment : open.subList(0, Math.min(SAMPLES, open.size()))) {
      try {
        provider.read(payment.checkout(), payment.statement().checkoutId());
      } catch (Failure failure) {
        if (!failure.isRefusal()) {
          throw failure;
        }
        throw paymentsOpen(
            open.size(),
            "This key is of another account or mode. With it, Grapevine cannot charge, release or refund the online payments that are still open ({{number}}). Switch online payments off, and wait until their orders are finished.");
      }
    }
  }

  /** False if another change has come first. */
  private boolean store(SetStripeConnection operation, StripeChange change)
      throws Refused, InterruptedException {
    Optional<ForcedResult> result = updates.forceAudited(operation, change.by(), clock.millis());
    if (result.isEmpty()) {
      throw new Refused(
          504,
          "OUTCOME_UNKNOWN",
          Phrase.of("The cluster has not confirmed the change in time. Repeat it."));
    }
    return result.get() instanceof ForcedResult.Done;
  }

  /** Returns a warning if the old key cannot do that any more. */
  private Optional<Phrase> deleteWebhooks(StripeConnection old) {
    if (old.webhooks().isEmpty()) {
      return Optional.empty();
    }
    try {
      StripeAccount account = new StripeAccount(services.credentials(old.key()), clusterId);
      for (StripeAccount.Endpoint endpoint : account.endpoints()) {
        if (old.webhooks().stream().anyMatch(webhook -> webhook.id().equals(endpoint.id()))) {
          account.delete(endpoint.id());
        }
      }
      return Optional.empty();
    } catch (Failure | IllegalArgumentException e) {
      return Optional.of(
          Phrase.of(
              "The earlier key could not delete its webhook for {{url}}. Delete it in Stripe's dashboard, under Webhooks.",
              Map.of("url", old.webhooks().get(0).url())));
    }
  }

  private static Refused undone(WebhookPlan plan, Phrase reason) {
    return Refused.failed(plan.undo() ? reason : reason.then(LEFT_OVER));
  }

  private static Refused paymentsOpen(int count, String text) {
    return new Refused(409, "PAYMENTS_OPEN", Phrase.of(text, Map.of("number", count)));
  }
}

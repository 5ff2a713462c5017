package grapevine.replica.webhook;

import com.standardwebhooks.exceptions.EmptyWebhookSecretException;
import com.standardwebhooks.exceptions.WebhookSigningException;
import grapevine.common.Json;
import grapevine.common.Placeholders;
import grapevine.ordering.answer.WebhookBody;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.outbox.ActionPerformer;
import grapevine.ordering.outbox.AttemptResult;
import grapevine.ordering.outbox.Task;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.ordering.webhooks.EventType;
import grapevine.ordering.webhooks.SetWebhookState;
import grapevine.ordering.webhooks.Webhook;
import grapevine.ordering.webhooks.WebhookEvent;
import grapevine.ordering.webhooks.WebhookSecrets;
import grapevine.ordering.webhooks.WebhookStorageSchema;
import grapevine.replica.outside.SsrfSafeHttpClient;
import grapevine.replica.provider.RetryAfter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import okhttp3.Headers;
import okhttp3.MediaType;
import okhttp3.RequestBody;

/** Makes one attempt to deliver a webhook, following the Standard Webhooks specification. */
public final class WebhookPerformer implements ActionPerformer {
  /** The waits between the tries. Together they are three days. */
  static final List<Duration> WAITS =
      Stream.of("5S", "1M", "5M", "15M", "1H", "3H", "8H", "12H", "24H", "24H")
          .map(wait -> Duration.parse("PT" + wait))
          .toList();

  private static final long RETRY_AFTER_MILLIS_MAX = TimeUnit.DAYS.toMillis(1);
  private static final MediaType JSON = MediaType.get("application/json");
  private static final int GONE = 410;

  /** These speak of the receiver. Other errors may be about one event only. */
  private static final Set<Integer> OVERLOADED = Set.of(429, 502, 503, 504);

  private final WebhookSecrets secrets;
  private final SsrfSafeHttpClient client;
  private final ReceiverCircuitBreaker silent = new ReceiverCircuitBreaker();

  public WebhookPerformer(WebhookSecrets secrets, SsrfSafeHttpClient client) {
    this.secrets = secrets;
    this.client = client;
  }

  /** What one state says about a delivery. Either it ends without a call, or it has a body. */
  private record PreparedRequest(
      AttemptResult ending, String url, List<String> exceptions, WebhookBody body) {
    static PreparedRequest unsent(AttemptResult ending) {
      return new PreparedRequest(ending, null, List.of(), null);
    }
  }

  @Override
  public AttemptResult perform(Action action, CommittedStateSource states, long nowMillis) {
    long admittedAtMillis =
        isAlwaysTried(action) ? nowMillis : silent.admit(action.task().receiver(), nowMillis);
    PreparedRequest letter =
        states.newest(state -> read(action, admittedAtMillis, state, nowMillis));
    if (letter.ending != null) {
      return letter.ending;
    }
    String body = Json.text(letter.body);
    SsrfSafeHttpClient.Outcome outcome =
        client.post(
            letter.url,
            letter.exceptions,
            headers(action.task(), body, nowMillis),
            RequestBody.create(body.getBytes(StandardCharsets.UTF_8), JSON));
    if (outcome instanceof SsrfSafeHttpClient.Answered answered) {
      return answered(action, answered, nowMillis);
    }
    if (outcome instanceof SsrfSafeHttpClient.Unanswered unanswered) {
      silent.failed(action.task().receiver(), 0, nowMillis);
      return failed(action, unanswered.reason(), 0, nowMillis);
    }
    // A name or an exception can change, so this is tried again too.
    return failed(action, ((SsrfSafeHttpClient.Refused) outcome).reason(), 0, nowMillis);
  }

  /** A person waits for a test, and for what was sent again. Nothing is given up untried. */
  private static boolean isAlwaysTried(Action action) {
    boolean isSentAgain = action.failures() == 0 && action.turn() > 1;
    return isSentAgain
        || action.failures() >= WAITS.size()
        || WebhookEvent.in(action.task()).type() == EventType.TEST;
  }

  /** The owner and the order come from one state, so no former owner sees a later change. */
  private PreparedRequest read(
      Action action, long admittedAtMillis, CommittedState state, long nowMillis)
      throws CommittedState.Outdated {
    WebhookStorageSchema<CommittedState.Outdated> facts = WebhookStorageSchema.rememberedIn(state);
    Optional<Webhook> webhook = facts.find(action.task().receiver());
    Webhook.State now = webhook.map(secrets::stateOf).orElse(Webhook.State.REMOVED);
    if (now != Webhook.State.ON) {
      return PreparedRequest.unsent(AttemptResult.givenUp(now.words()));
    }
    if (admittedAtMillis > nowMillis) {
      String note = "Not tried: the receiver is down, or has asked for a pause.";
      return PreparedRequest.unsent(failed(action, note, admittedAtMillis - nowMillis, nowMillis));
    }
    Optional<WebhookBody> body = WebhookBody.of(action, state);
    return body.isEmpty()
        ? PreparedRequest.unsent(failed(action, "The order was not found.", 0, nowMillis))
        : new PreparedRequest(null, webhook.get().url(), facts.exceptions(), body.get());
  }

  private Headers headers(Task task, String body, long nowMillis) {
    long seconds = TimeUnit.MILLISECONDS.toSeconds(nowMillis);
    try {
      String signature =
          new com.standardwebhooks.Webhook(secrets.of(task.receiver()))
              .sign(task.id(), seconds, body);
      return Headers.of(
          "webhook-id",
          task.id(),
          "webhook-timestamp",
          Long.toString(seconds),
          "webhook-signature",
          signature,
          "User-Agent",
          "Grapevine");
    } catch (EmptyWebhookSecretException | WebhookSigningException e) {
      throw new IllegalStateException("every Java runtime has HMAC-SHA256", e);
    }
  }

  private AttemptResult answered(
      Action action, SsrfSafeHttpClient.Answered answer, long nowMillis) {
    String webhookId = action.task().receiver();
    Map<String, Integer> status = Map.of("status", answer.status());
    String note = Placeholders.fill("Answered {{status}}.", status);
    long pauseMillis =
        RetryAfter.millis(answer.headers(), Instant.ofEpochMilli(nowMillis), RETRY_AFTER_MILLIS_MAX)
            .orElse(0);
    if (OVERLOADED.contains(answer.status())) {
      silent.failed(webhookId, pauseMillis, nowMillis);
    } else {
      silent.heard(webhookId);
    }
    if (answer.status() == GONE) {
      return AttemptResult.givenUp(
              Placeholders.fill("Answered {{status}}. That has switched the webhook off.", status))
          .finding(new SetWebhookState(webhookId, Webhook.State.OFF));
    }
    return switch (answer.status() / 100) {
      case 2 -> AttemptResult.done(note);
      case 3 ->
          failed(
              action,
              Placeholders.fill("Answered {{status}}. Redirects are not followed.", status),
              pauseMillis,
              nowMillis);
      default -> failed(action, note, pauseMillis, nowMillis);
    };
  }

  private static AttemptResult failed(
      Action action, String note, long pauseMillis, long nowMillis) {
    if (action.failures() >= WAITS.size()) {
      return AttemptResult.givenUp(note);
    }
    long waitMillis = Math.max(pauseMillis, WAITS.get(action.failures()).toMillis());
    // Up to a tenth more, so that deliveries that have waited together do not come back together.
    long spreadMillis = Math.floorMod(action.task().id().hashCode(), waitMillis / 10);
    return AttemptResult.failed(note, nowMillis + waitMillis + spreadMillis);
  }
}

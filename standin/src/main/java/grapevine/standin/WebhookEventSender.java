package grapevine.standin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import java.io.IOException;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongSupplier;
import okhttp3.Callback;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;

/**
 * Sends signed events to the webhook endpoints, and retries each event for three days. A restart
 * loses the pending events. Event timestamps come from the real clock, because the receiver checks
 * them. Thread-safe.
 */
public final class WebhookEventSender {
  private static final MediaType JSON = MediaType.get("application/json; charset=utf-8");
  private static final int WAITING_MAX = 100_000;
  private static final int SENDING_MAX = 16;
  private static final long PAUSE_MILLIS_MAX = 60 * 60 * 1_000L;
  private static final long RETRY_MILLIS = 3 * Ledger.DAY_MILLIS;

  private final OkHttpClient http =
      new OkHttpClient.Builder()
          .proxy(Proxy.NO_PROXY)
          .followRedirects(false)
          .callTimeout(Duration.ofSeconds(10))
          .build();
  private final PriorityQueue<Delivery> waiting =
      new PriorityQueue<>(
          Comparator.comparingLong(Delivery::dueAtMillis)
              .thenComparingLong(delivery -> delivery.event().number()));
  private final List<String> sending = new ArrayList<>();
  private final Deque<Event> held = new ArrayDeque<>();
  private final String idPrefix =
      "evt_" + Long.toHexString(UUID.randomUUID().getLeastSignificantBits());
  private final WebhookEndpoints endpoints;
  private final String secret;
  private final LongSupplier clockMillis;
  private List<URI> addresses = List.of();
  private Set<String> types = Set.of();
  private Mode mode = Mode.SEND;
  private boolean isClosed;
  private long published;
  private long delivered;
  private long lost;

  /** What happens to new events. */
  public enum Mode {
    SEND,
    LOSE,
    /** Each is sent three times, with the same id. */
    REPEAT,
    /** They wait until the mode changes, and are then sent in reverse order. */
    HOLD
  }

  /**
   * @param waiting not yet accepted by the receiver, without those that are held
   * @param lost on purpose, after three days, with their endpoint, or because too many were waiting
   */
  public record Counts(long delivered, int waiting, int held, long lost) {}

  /**
   * @param endpointId null for the webhook of {@link #sendTo}
   */
  private record Event(
      long number,
      String type,
      Payment payment,
      Payment.Refund refund,
      long atMillis,
      String endpointId) {}

  private record Delivery(Event event, int tries, long firstAtMillis, long dueAtMillis) {}

  WebhookEventSender(String secret, boolean isLive, LongSupplier clockMillis) {
    endpoints = new WebhookEndpoints(isLive);
    this.secret = secret;
    this.clockMillis = clockMillis;
    http.dispatcher().setMaxRequestsPerHost(SENDING_MAX);
  }

  /** The addresses take turns, as behind a load balancer. They count as one more endpoint. */
  public synchronized void sendTo(List<URI> webhook) {
    addresses = List.copyOf(webhook);
  }

  /** The types that the webhook has subscribed to; empty for all. */
  public synchronized void sendOnly(Set<String> enabled) {
    types = Set.copyOf(enabled);
  }

  public synchronized void setMode(Mode next) {
    mode = next;
    // The queue is ordered by time, so the newest event gets the earliest.
    long dueAt = clockMillis.getAsLong() - held.size();
    while (next != Mode.HOLD && !held.isEmpty()) {
      route(held.removeLast(), dueAt++);
    }
    sendDue();
  }

  public synchronized Counts counts() {
    return new Counts(delivered, waiting.size() + sending.size(), held.size(), lost);
  }

  WebhookEndpoints endpoints() {
    return endpoints;
  }

  /** The events that are sent and not answered yet, each as "URL ID". */
  synchronized List<String> unanswered() {
    return List.copyOf(sending);
  }

  /**
   * @param refund the one that an event of a refund is about
   */
  synchronized void publish(String type, Payment payment, Payment.Refund refund, long atMillis) {
    long now = clockMillis.getAsLong();
    if (!addresses.isEmpty() && (types.isEmpty() || types.contains(type))) {
      route(new Event(published++, type, payment, refund, atMillis, null), now);
    }
    for (WebhookEndpoints.Endpoint endpoint : endpoints.all()) {
      if (endpoint.hears(type, payment.account())) {
        route(new Event(published++, type, payment, refund, atMillis, endpoint.id()), now);
      }
    }
    sendDue();
  }

  synchronized void sendDue() {
    long now = clockMillis.getAsLong();
    while (sending.size() < SENDING_MAX
        && !isClosed
        && !waiting.isEmpty()
        && waiting.peek().dueAtMillis() <= now) {
      send(waiting.remove(), now);
    }
  }

  synchronized void close() {
    isClosed = true;
    http.dispatcher().cancelAll();
    http.dispatcher().executorService().shutdown();
    http.connectionPool().evictAll();
  }

  private void route(Event event, long dueAtMillis) {
    if (mode == Mode.LOSE || waiting.size() + held.size() >= WAITING_MAX) {
      lost++;
    } else if (mode == Mode.HOLD) {
      held.add(event);
    } else {
      for (int copies = mode == Mode.REPEAT ? 3 : 1; copies > 0; copies--) {
        waiting.add(new Delivery(event, 0, dueAtMillis, dueAtMillis));
      }
    }
  }

  private void send(Delivery delivery, long nowMillis) {
    String id = delivery.event().endpointId();
    if (id == null && !addresses.isEmpty()) {
      int turn = (int) ((delivery.event().number() + delivery.tries()) % addresses.size());
      send(delivery, addresses.get(turn).toString(), secret, nowMillis);
      return;
    }
    Optional.ofNullable(id)
        .flatMap(endpoints::find)
        .filter(WebhookEndpoints.Endpoint::isEnabled)
        .ifPresentOrElse(to -> send(delivery, to.url(), to.secret(), nowMillis), () -> lost++);
  }

  private void send(Delivery delivery, String url, String signingSecret, long nowMillis) {
    byte[] body = Json.bytes(json(delivery.event()));
    String sent = url + " " + idPrefix + delivery.event().number();
    sending.add(sent);
    Request request =
        new Request.Builder()
            .url(url)
            .header("Stripe-Signature", StripeSignature.header(signingSecret, body, nowMillis))
            .post(RequestBody.create(body, JSON))
            .build();
    http.newCall(request)
        .enqueue(
            new Callback() {
              @Override
              public void onResponse(okhttp3.Call call, Response response) {
                response.close();
                ended(delivery, sent, response.isSuccessful());
              }

              @Override
              public void onFailure(okhttp3.Call call, IOException e) {
                ended(delivery, sent, false);
              }
            });
  }

  private synchronized void ended(Delivery tried, String sent, boolean isAccepted) {
    sending.remove(sent);
    long pause = Math.min(1_000L << Math.min(tried.tries(), 20), PAUSE_MILLIS_MAX);
    long dueAt = clockMillis.getAsLong() + pause;
    if (isAccepted) {
      delivered++;
    } else if (dueAt > tried.firstAtMillis() + RETRY_MILLIS) {
      lost++;
    } else {
      waiting.add(new Delivery(tried.event(), tried.tries() + 1, tried.firstAtMillis(), dueAt));
    }
    sendDue();
  }

  private ObjectNode json(Event event) {
    ObjectNode json =
        Json.mapper()
            .createObjectNode()
            .put("id", idPrefix + event.number())
            .put("object", "event")
            .put("api_version", StripeJson.VERSION)
            .put("created", event.atMillis() / 1_000)
            .put("livemode", event.payment().inLiveMode())
            .put("type", event.type());
    if (!event.payment().account().isEmpty()) {
      json.put("account", event.payment().account());
    }
    json.putObject("data").set("object", subject(event));
    return json;
  }

  private static ObjectNode subject(Event event) {
    Payment payment = event.payment();
    return switch (event.type().substring(0, event.type().lastIndexOf('.'))) {
      case "checkout.session" -> StripeJson.session(payment, "", List.of());
      case "payment_intent" -> StripeJson.intent(payment, List.of());
      case "charge" -> StripeJson.charge(payment, List.of());
      case "refund" -> StripeJson.refund(payment, event.refund(), List.of());
      case "charge.dispute" -> StripeJson.dispute(payment, payment.dispute(), List.of());
      default -> throw new IllegalArgumentException(event.type());
    };
  }
}

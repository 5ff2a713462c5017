package grapevine.standin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import okhttp3.HttpUrl;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The webhook endpoints that were made through the API, and the operations on them. A restart loses
 * them. Unlike Stripe, the stand-in also accepts local addresses. Thread-safe.
 */
@NullMarked
public final class WebhookEndpoints {
  private static final int ENDPOINTS_MAX = 16;

  private final Map<String, Endpoint> all = new LinkedHashMap<>();
  private final boolean isLive;

  /**
   * @param isConnect whether it hears connected accounts instead of the key's own
   * @param version null for the account's default
   */
  public record Endpoint(
      String id,
      String url,
      String secret,
      List<String> events,
      boolean isConnect,
      boolean isEnabled,
      @Nullable String version,
      Map<String, String> metadata) {
    boolean hears(String type, String account) {
      return isEnabled
          && isConnect != account.isEmpty()
          && (events.contains(type) || events.contains("*"));
    }

    private Endpoint with(String newUrl, List<String> newEvents, boolean isOn) {
      return new Endpoint(id, newUrl, secret, newEvents, isConnect, isOn, version, metadata);
    }

    private ObjectNode json(boolean isLive) {
      ObjectNode json = Json.mapper().createObjectNode();
      json.put("id", id).put("object", "webhook_endpoint").put("url", url);
      json.put("api_version", version).put("livemode", isLive);
      json.put("status", isEnabled ? "enabled" : "disabled");
      events.forEach(json.putArray("enabled_events")::add);
      metadata.forEach(json.putObject("metadata")::put);
      return json;
    }
  }

  WebhookEndpoints(boolean isLive) {
    this.isLive = isLive;
  }

  /** The oldest first. */
  public synchronized List<Endpoint> all() {
    return List.copyOf(all.values());
  }

  /** As somebody does in the dashboard, or Stripe after days of failures. */
  public synchronized void disable(String id) {
    Endpoint endpoint = get(id);
    all.put(id, endpoint.with(endpoint.url(), endpoint.events(), false));
  }

  /** As somebody does in the dashboard. */
  public synchronized void delete(String id) {
    all.remove(get(id).id());
  }

  synchronized Optional<Endpoint> find(String id) {
    return Optional.ofNullable(all.get(id));
  }

  Supplier<StandInResponse> prepareCreate(FormParameters form) {
    String token = UUID.randomUUID().toString().replace("-", "");
    form.optional("description");
    Endpoint endpoint =
        new Endpoint(
            "we_" + token,
            url(form),
            StripeStandIn.secret("whsec_"),
            events(form),
            form.has("connect") && isTrue(form, "connect"),
            true,
            form.has("api_version") ? form.oneOf("api_version", List.of(StripeJson.VERSION)) : null,
            form.metadata("metadata"));
    return () -> add(endpoint);
  }

  Supplier<StandInResponse> prepareUpdate(String id, FormParameters form) {
    Endpoint old = get(id);
    Endpoint changed =
        old.with(
            form.has("url") ? url(form) : old.url(),
            form.has("enabled_events[0]") ? events(form) : old.events(),
            form.has("disabled") ? !isTrue(form, "disabled") : old.isEnabled());
    return () -> replace(changed);
  }

  Supplier<StandInResponse> prepareList(FormParameters form) {
    int size = form.has("limit") ? (int) form.number("limit", 1, 100) : 10;
    return () -> {
      List<ObjectNode> objects = all().stream().map(endpoint -> endpoint.json(isLive)).toList();
      return StandInResponse.ok(() -> StripeJson.list("/v1/webhook_endpoints", objects, size));
    };
  }

  Supplier<StandInResponse> prepareDelete(String id) {
    return () -> {
      delete(id);
      ObjectNode gone = Json.mapper().createObjectNode().put("id", id);
      return StandInResponse.ok(() -> gone.put("object", "webhook_endpoint").put("deleted", true));
    };
  }

  private synchronized StandInResponse add(Endpoint endpoint) {
    if (all.size() == ENDPOINTS_MAX) {
      throw StripeApiException.invalid(
          null, "You have reached the maximum of " + ENDPOINTS_MAX + " test webhook endpoints.");
    }
    all.put(endpoint.id(), endpoint);
    return StandInResponse.ok(() -> endpoint.json(isLive).put("secret", endpoint.secret()));
  }

  private synchronized StandInResponse replace(Endpoint changed) {
    all.put(get(changed.id()).id(), changed);
    return StandInResponse.ok(() -> changed.json(isLive));
  }

  private Endpoint get(String id) {
    return find(id).orElseThrow(() -> StripeApiException.missing(id));
  }

  private static String url(FormParameters form) {
    String url = form.text("url");
    if (HttpUrl.parse(url) == null) {
      throw StripeApiException.invalid("url_invalid", "Not a valid URL: url");
    }
    return url;
  }

  private static List<String> events(FormParameters form) {
    List<String> events = form.list("enabled_events");
    if (events.isEmpty()) {
      throw StripeApiException.invalid(
          "parameter_missing", "Missing required param: enabled_events.");
    }
    return events;
  }

  private static boolean isTrue(FormParameters form, String name) {
    return form.oneOf(name, List.of("true", "false")).equals("true");
  }
}

package grapevine.standin;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import okhttp3.Headers;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;

/** Calls a stand-in without Stripe's library, so that it can make the mistakes that that cannot. */
record Caller(StripeStandIn standIn, Map<String, String> headers) {
  static final String SESSIONS = "/v1/checkout/sessions";
  static final String SESSION =
      "mode=payment&payment_method_types[0]=card&line_items[0][quantity]=1"
          + "&line_items[0][price_data][currency]=gbp&line_items[0][price_data][unit_amount]=1250"
          + "&line_items[0][price_data][product_data][name]=Fish+%26+%3Cchips%3E"
          + "&payment_intent_data[capture_method]=manual&metadata[grapevine_order]=o1"
          + "&success_url=http://127.0.0.1:1/paid&cancel_url=http://127.0.0.1:1/back";

  /** In euros, with the account's methods, and a hold for cards only. */
  static final String LOCAL_SESSION =
      SESSION
          .replace("gbp", "eur")
          .replace("payment_method_types[0]=card", "excluded_payment_method_types[0]=sepa_debit")
          .replace("payment_intent_data", "payment_method_options[card]");

  private static final OkHttpClient HTTP =
      new OkHttpClient.Builder().followRedirects(false).readTimeout(Duration.ofMinutes(1)).build();

  record Reply(int status, Headers headers, String text) {
    JsonNode json() {
      return Json.read(text, JsonNode.class);
    }

    String id() {
      return json().path("id").asText();
    }
  }

  Caller(StripeStandIn standIn) {
    this(
        standIn,
        Map.of("Authorization", "Bearer " + standIn.key(), "Stripe-Version", StripeJson.VERSION));
  }

  Caller with(String header, String value) {
    Map<String, String> more = new TreeMap<>(headers);
    more.put(header, value);
    return new Caller(standIn, more);
  }

  Reply get(String path) throws IOException {
    return send(path, new Request.Builder());
  }

  Reply post(String path, String form) throws IOException {
    MediaType type = MediaType.get("application/x-www-form-urlencoded");
    return send(path, new Request.Builder().post(RequestBody.create(form, type)));
  }

  Reply open() throws IOException {
    return post(SESSIONS, SESSION);
  }

  private Reply send(String path, Request.Builder request) throws IOException {
    request.url(standIn.url() + path).headers(Headers.of(headers));
    try (Response response = HTTP.newCall(request.build()).execute()) {
      return new Reply(response.code(), response.headers(), response.body().string());
    }
  }
}

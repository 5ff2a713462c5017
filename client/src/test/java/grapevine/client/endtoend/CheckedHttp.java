package grapevine.client.endtoend;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.common.Json;
import grapevine.frontend.contract.ContractInterceptor;
import grapevine.frontend.contract.Coverage;
import grapevine.ordering.orders.BasketLine;
import grapevine.ordering.orders.OrderRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import okhttp3.Headers;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;

/** An HTTP client that fails if a request or an answer does not match docs/openapi.yaml. */
final class CheckedHttp {
  private static final MediaType JSON = MediaType.get("application/json");

  private static final OkHttpClient HTTP =
      new OkHttpClient.Builder()
          .readTimeout(Polling.PATIENCE)
          .addInterceptor(new ContractInterceptor(new Coverage()))
          .build();

  /** An answer with its headers and its parsed body. */
  record CheckedResponse(int status, Headers headers, JsonNode json) {}

  CheckedResponse get(String url, String... headers) {
    return send(new Request.Builder().url(url).headers(Headers.of(headers)).build());
  }

  CheckedResponse post(String url, String json, String... headers) {
    return send(
        new Request.Builder()
            .url(url)
            .headers(Headers.of(headers))
            .post(RequestBody.create(json, JSON))
            .build());
  }

  CheckedResponse put(String url, String json, String... headers) {
    return send(
        new Request.Builder()
            .url(url)
            .headers(Headers.of(headers))
            .put(RequestBody.create(json, JSON))
            .build());
  }

  private CheckedResponse send(Request request) {
    try (Response response = HTTP.newCall(request).execute()) {
      JsonNode json = Json.mapper().readTree(response.body().string());
      return new CheckedResponse(response.code(), response.headers(), json);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The request body that orders this basket for delivery. */
  static String order(OrderRequest basket) {
    ObjectNode order = Json.mapper().createObjectNode();
    order.put("restaurantId", basket.restaurantId());
    order.put("service", "DELIVERY");
    order.put("postcode", basket.postcode());
    for (BasketLine line : basket.lines()) {
      order
          .withArray("lines")
          .addObject()
          .put("itemId", line.itemId())
          .put("quantity", line.quantity());
    }
    order.putObject("deliverTo").put("name", "Ada King").put("line1", "1 North Road");
    return Json.text(order);
  }
}

package grapevine.benchmark;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;
import java.util.function.Consumer;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import okio.BufferedSource;

/** Sends the few setup calls before the load starts. Setup calls are not measured. */
final class LoadSetupClient implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final long ANSWER_BYTES_MAX = 4 << 20;
  private static final int DETAIL_CHARS_MAX = 300;
  private static final String TOKEN = "Causal-Token";
  private static final MediaType JSON = MediaType.get("application/json");

  private final OkHttpClient http =
      new OkHttpClient.Builder().callTimeout(TIMEOUT).connectTimeout(TIMEOUT).build();

  /** Fails if the front end is not ready, with a message that says what to do. */
  void requireReady(String frontEnd) {
    String remedy = "; start one with ./launch.sh --detach, or choose another with --front-end";
    try (Response response = http.newCall(request(frontEnd, "/readyz").build()).execute()) {
      if (!response.isSuccessful()) {
        throw new BenchFailure(
            frontEnd + " is not ready: " + summary(response) + "; see ./launch.sh --status");
      }
    } catch (IOException e) {
      throw new BenchFailure(
          "no front end answers at " + frontEnd + " (" + e.getMessage() + ")" + remedy);
    }
  }

  <T> T get(String frontEnd, String path, Class<T> type) {
    return call(request(frontEnd, path).build(), type, response -> {});
  }

  <T> T post(String frontEnd, String path, Object body, Class<T> type) {
    RequestBody json = RequestBody.create(Json.bytes(body), JSON);
    return call(request(frontEnd, path).post(json).build(), type, response -> {});
  }

  /** A client that passes its token along, and so reads its own writes. Used by one thread. */
  final class Caller {
    private final String session;
    private String token;

    /**
     * @param session of an account that may do what the calls ask for; null for a guest
     */
    Caller(String session) {
      this.session = session;
    }

    /**
     * @param body JSON or a file; null for none
     */
    JsonNode send(String method, String url, byte[] body) {
      Request.Builder request =
          new Request.Builder()
              .url(url)
              .method(method, body == null ? null : RequestBody.create(body, JSON))
              .header("Idempotency-Key", UUID.randomUUID().toString());
      if (session != null) {
        request.header("Authorization", "Bearer " + session);
      }
      if (token != null) {
        request.header(TOKEN, token);
      }
      return call(request.build(), JsonNode.class, response -> token = response.header(TOKEN));
    }
  }

  private <T> T call(Request request, Class<T> type, Consumer<Response> onAnswer) {
    try (Response response = http.newCall(request).execute()) {
      if (!response.isSuccessful()) {
        throw new BenchFailure(request.url() + " answered " + summary(response));
      }
      onAnswer.accept(response);
      return parse(body(response), type);
    } catch (JsonProcessingException e) {
      throw new BenchFailure(
          request.url() + " did not answer like a Grapevine front end: " + e.getOriginalMessage());
    } catch (IOException e) {
      throw new BenchFailure("no answer from " + request.url() + ": " + e.getMessage());
    }
  }

  /** The API adds fields to what the server's own records have, such as a menu's currency. */
  static <T> T parse(byte[] answer, Class<T> type) throws IOException {
    return Json.mapper()
        .readerFor(type)
        .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        .readValue(answer);
  }

  private static Request.Builder request(String frontEnd, String path) {
    return new Request.Builder().url(frontEnd + path);
  }

  private static String summary(Response response) throws IOException {
    String text = new String(body(response), StandardCharsets.UTF_8);
    return response.code() + " " + text.substring(0, Math.min(text.length(), DETAIL_CHARS_MAX));
  }

  private static byte[] body(Response response) throws IOException {
    BufferedSource source = response.body().source();
    if (source.request(ANSWER_BYTES_MAX + 1)) {
      throw new IOException("the answer is longer than " + ANSWER_BYTES_MAX + " bytes");
    }
    return source.getBuffer().readByteArray();
  }

  @Override
  public void close() {
    http.dispatcher().executorService().shutdown();
    http.connectionPool().evictAll();
  }
}

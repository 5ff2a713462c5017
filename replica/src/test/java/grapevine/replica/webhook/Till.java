package grapevine.replica.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.standardwebhooks.exceptions.EmptyWebhookSecretException;
import com.standardwebhooks.exceptions.WebhookVerificationException;
import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.common.port.OnePort;
import grapevine.common.security.ClusterKey;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.Operation;
import grapevine.ordering.webhooks.AddWebhook;
import grapevine.ordering.webhooks.Webhook;
import grapevine.protocol.CallId;
import grapevine.replica.outside.SsrfSafeHttpClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import okhttp3.OkHttpClient;
import okhttp3.tls.HandshakeCertificates;

/** A receiver on loopback. Its clients resolve every name to loopback, and can reach only it. */
public final class Till implements AutoCloseable {
  static final String NAME = "till.test";

  public final List<RecordedRequest> requests = new CopyOnWriteArrayList<>();
  public final List<String> lookUps = new CopyOnWriteArrayList<>();
  public final OnePort sockets;
  private final MockWebServer server = new MockWebServer();
  private volatile Answering answering = request -> status(200).build();

  public interface Answering {
    MockResponse to(RecordedRequest request) throws InterruptedException;
  }

  public Till() {
    server.setDispatcher(
        new Dispatcher() {
          @Override
          public MockResponse dispatch(RecordedRequest request) throws InterruptedException {
            requests.add(request);
            return answering.to(request);
          }
        });
    try {
      server.start(InetAddress.getLoopbackAddress(), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    sockets = new OnePort(port());
  }

  public static MockResponse.Builder status(int code) {
    return new MockResponse.Builder().code(code);
  }

  /** As a receiver checks it, with the specification's library. */
  static JsonNode verified(RecordedRequest request, String secret) {
    String body = request.getBody().utf8();
    try {
      new com.standardwebhooks.Webhook(secret).verify(body, request.getHeaders().toMultimap());
    } catch (EmptyWebhookSecretException | WebhookVerificationException e) {
      throw new AssertionError("the signature is wrong", e);
    }
    return Json.read(body, JsonNode.class);
  }

  /** An order of which webhooks are told. */
  public static Operation order(CallId id, long atMillis) {
    String json =
        """
        {"op":"place-order","orderId":"%s","customerId":"c","requestHash":"%s","placedAtMillis":%d,
        "restaurantId":"r1","restaurantName":"Caf\u00e9","service":"COLLECTION","lines":[],
        "subtotalPence":0,"discountPence":0,"deliveryFeePence":0,"serviceFeePence":0,"tipPence":0,
        "totalPence":0,"announced":true}
        """
            .formatted(DerivedIds.orderId(Hash128.of(id)), Hash128.of(id), atMillis);
    return Json.readOwn(json.getBytes(StandardCharsets.UTF_8), Operation.class);
  }

  /** Registers this till for all restaurants. */
  Operation webhook(CallId id, String path, ClusterKey key) {
    return new AddWebhook(
        Webhook.idOf(Hash128.of(id)), null, null, url(path), List.of(), key.clusterId(), 1);
  }

  public void answer(Answering next) {
    answering = next;
  }

  void speakHttps(HandshakeCertificates certificates) {
    server.useHttps(certificates.sslSocketFactory());
  }

  int port() {
    return server.getPort();
  }

  public String url(String path) {
    return "http://" + NAME + ":" + port() + path;
  }

  public List<String> exception() {
    return List.of(NAME + ":" + port());
  }

  public SsrfSafeHttpClient client() {
    return client(new OkHttpClient.Builder());
  }

  SsrfSafeHttpClient client(OkHttpClient.Builder network) {
    return new SsrfSafeHttpClient(
        name -> {
          lookUps.add(name);
          return List.of(InetAddress.getLoopbackAddress());
        },
        network.socketFactory(sockets));
  }

  @Override
  public void close() {
    server.close();
  }
}

package grapevine.client.admin;

import grapevine.api.GrapevineException;
import grapevine.client.json.ApiResponse;
import grapevine.common.InvalidJsonException;
import grapevine.common.Json;
import grapevine.common.tls.ClusterTls;
import grapevine.common.tls.ForeignCertificateException;
import grapevine.common.tls.ReplicaConnections;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;

/** An operator's calls to a replica manager, authorised by the cluster key. */
public final class ReplicaAdmin {
  /** The code of the problem that a replica manager does not answer. */
  public static final String UNREACHABLE = "REPLICA_UNREACHABLE";

  private static final MediaType JSON = MediaType.get("application/json");

  private final ClusterTls tls;
  private final ReplicaConnections connections;
  private final OkHttpClient http;

  public ReplicaAdmin(ClusterTls tls, Duration timeout) {
    this.tls = tls;
    this.connections = new ReplicaConnections(tls);
    this.http =
        new OkHttpClient.Builder()
            .connectTimeout(Duration.ofSeconds(3))
            .readTimeout(timeout)
            .followRedirects(false)
            // A certificate names a replica manager, not its host.
            .sslSocketFactory(tls.context().getSocketFactory(), tls.trustManager())
            .hostnameVerifier((host, session) -> true)
            .build();
  }

  /** Reads an address such as http://127.0.0.1:8180; empty if the text is none. */
  public static Optional<URI> url(String text) {
    return Optional.ofNullable(HttpUrl.parse(text.strip()))
        .filter(url -> url.encodedPath().equals("/"))
        .map(HttpUrl::uri);
  }

  public ApiResponse get(URI replicaManager, String path) {
    return send(request(replicaManager, path).build());
  }

  public ApiResponse send(URI replicaManager, String method, String path, String json) {
    RequestBody body = RequestBody.create(json.getBytes(StandardCharsets.UTF_8), JSON);
    return send(request(replicaManager, path).method(method, body).build());
  }

  private Request.Builder request(URI replicaManager, String path) {
    HttpUrl plain = HttpUrl.get(replicaManager).newBuilder().encodedPath(path).build();
    HttpUrl target = HttpUrl.get(connections.encrypted(plain.uri()));
    Request.Builder request = new Request.Builder().url(target);
    return target.isHttps() ? request : request.header("Authorization", tls.authorization());
  }

  private ApiResponse send(Request request) {
    try (Response response = http.newCall(request).execute()) {
      String text = response.body().string();
      Json.read(text, Object.class); // refuses what is not JSON
      if (response.code() != 200) {
        throw GrapevineException.fromJson(response.code(), text);
      }
      return new ApiResponse(text, false);
    } catch (IOException e) {
      String detail = request.url().host() + ":" + request.url().port() + ": " + e.getMessage();
      throw ForeignCertificateException.isIn(e)
          ? new GrapevineException(401, "UNAUTHORIZED", "This is not the cluster's key", detail)
          : new GrapevineException(0, UNREACHABLE, "The replica manager is not responding", detail);
    } catch (InvalidJsonException e) {
      throw new GrapevineException(
          0, "NOT_AN_ANSWER", "This response is not from a replica manager", e.getMessage());
    }
  }
}

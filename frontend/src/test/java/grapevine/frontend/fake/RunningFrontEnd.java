package grapevine.frontend.fake;

import static org.awaitility.Awaitility.await;

import grapevine.common.HostPort;
import grapevine.common.security.ClusterKey;
import grapevine.frontend.FrontEndProcess;
import grapevine.frontend.contract.ContractInterceptor;
import grapevine.frontend.contract.Coverage;
import grapevine.frontend.http.Access;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Session;
import grapevine.ordering.accounts.SessionSigner;
import grapevine.protocol.FrontEndSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Runs a real front end with a fake cluster for one test, on a free port. Its client fails the test
 * if a request or answer does not match docs/openapi.yaml.
 */
public final class RunningFrontEnd implements BeforeEachCallback, AfterEachCallback {
  public static final ClusterKey KEY = ClusterKey.of("a key for tests, long enough");
  public static final MediaType JSON = MediaType.get("application/json");

  private static final List<String> REPLICAS = List.of("rm1", "rm2", "rm3");

  private final Coverage coverage = new Coverage();
  private final OkHttpClient http;
  private final Callable<Access> access;
  private final AtomicLong nowMillis = new AtomicLong(1_800_000_000_000L);
  private FakeCluster cluster;
  private FrontEndProcess process;

  /** Speaks plain HTTP. */
  public RunningFrontEnd() {
    this(new OkHttpClient.Builder(), () -> Access.PLAIN);
  }

  public RunningFrontEnd(Access access) {
    this(new OkHttpClient.Builder(), () -> access);
  }

  /**
   * Speaks https.
   *
   * @param directory for the certificate's files; asked before each test
   */
  public RunningFrontEnd(TestAuthority authority, Supplier<Path> directory) {
    this(
        authority.client(),
        () -> new Access(Optional.of(authority.serve(directory.get())), List.of()));
  }

  private RunningFrontEnd(OkHttpClient.Builder client, Callable<Access> access) {
    this.http = client.addInterceptor(new ContractInterceptor(coverage)).build();
    this.access = access;
  }

  @Override
  public void beforeEach(ExtensionContext context) throws Exception {
    cluster = new FakeCluster(REPLICAS, nowMillis::incrementAndGet);
    FrontEndProcess.Identity identity =
        new FrontEndProcess.Identity("fe1", new HostPort("127.0.0.1", 0), Optional.empty());
    process =
        FrontEndProcess.start(
            identity,
            access.call(),
            FrontEndSettings.standard(REPLICAS, 2),
            cluster,
            KEY,
            nowMillis::incrementAndGet);
    await().until(() -> get("/readyz").status() == 200);
  }

  @Override
  public void afterEach(ExtensionContext context) throws Exception {
    context
        .getRoot()
        .getStore(ExtensionContext.Namespace.GLOBAL)
        .computeIfAbsent(Coverage.class, first -> new Coverage(), Coverage.class)
        .addAll(coverage);
    http.connectionPool().evictAll();
    http.dispatcher().executorService().shutdown();
    process.stop();
  }

  public FakeCluster cluster() {
    return cluster;
  }

  /** The operations called in this test, with their outcomes. */
  public Coverage coverage() {
    return coverage;
  }

  public AtomicLong clock() {
    return nowMillis;
  }

  public String url() {
    return process.url();
  }

  public int port() {
    return HostPort.parse(process.url().substring("http://".length())).port();
  }

  /** Creates an account, and returns the value of its Authorization header. */
  public String bearer(String accountId, Role role) {
    Session session =
        new Session(
            "s-" + accountId,
            accountId,
            accountId,
            role,
            accountId,
            nowMillis.get(),
            nowMillis.get() + SessionSigner.LIFETIME_MILLIS);
    return bearer(session);
  }

  /** The same, for the account of this session. */
  public String bearer(Session session) {
    cluster.signUp(session);
    return "Bearer " + new SessionSigner(KEY).sign(session);
  }

  public HttpAnswer get(String path, String... headers) {
    return send(request(path, headers).build());
  }

  public HttpAnswer post(String path, String json, String... headers) {
    return send(
        request(path, headers)
            .post(RequestBody.create(json.getBytes(StandardCharsets.UTF_8), JSON))
            .build());
  }

  public HttpAnswer put(String path, String json, String... headers) {
    RequestBody body = RequestBody.create(json.getBytes(StandardCharsets.UTF_8), JSON);
    return send(request(path, headers).put(body).build());
  }

  /** Sends a file as {@code curl --data-binary} does. */
  public HttpAnswer file(String path, String text, String... headers) {
    RequestBody body =
        RequestBody.create(
            text.getBytes(StandardCharsets.UTF_8), MediaType.get("application/octet-stream"));
    return send(request(path, headers).post(body).build());
  }

  public HttpAnswer send(Request request) {
    return HttpAnswer.of(http.newCall(request));
  }

  /** Opens an event stream, which the caller must close. */
  public Response stream(String path, String... headers) throws IOException {
    return stream(request(path, headers).build());
  }

  /** The same, for any request. */
  public Response stream(Request request) throws IOException {
    return http.newCall(request).execute();
  }

  /**
   * @param headers alternating names and values
   */
  public Request.Builder request(String path, String... headers) {
    Request.Builder request = new Request.Builder().url(process.url() + path);
    for (int i = 0; i < headers.length; i += 2) {
      request.addHeader(headers[i], headers[i + 1]);
    }
    return request;
  }
}

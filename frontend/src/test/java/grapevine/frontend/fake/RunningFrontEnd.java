package grapevine.frontend.fake;

import grapevine.common.HostPort;
import grapevine.common.release.FeatureLevel;
import grapevine.common.security.ClusterKey;
import grapevine.common.time.Scheduler;
import grapevine.common.time.VirtualTime;
import grapevine.frontend.FrontEndProcess;
import grapevine.frontend.contract.ContractInterceptor;
import grapevine.frontend.contract.Coverage;
import grapevine.frontend.http.AccessSettings;
import grapevine.frontend.password.Argon2id;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Session;
import grapevine.ordering.accounts.SessionSigner;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.protocol.FrontEndSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import okhttp3.ConnectionSpec;
import okhttp3.Interceptor;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import okhttp3.ResponseBody;
import okio.Buffer;
import okio.ForwardingSource;
import okio.Okio;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Runs a real front end with a fake cluster for one test, on a free port and in virtual time. The
 * time begins on Friday, 15 January 2027 at 08:00. Each request takes a millisecond, and as long as
 * the front end pauses for it. The client fails the test if a request or answer does not match
 * docs/openapi.yaml.
 */
public final class RunningFrontEnd implements BeforeEachCallback, AfterEachCallback {
  private static final String KEY_TEXT = "a key for tests, long enough";

  public static final ClusterKey KEY = ClusterKey.of(KEY_TEXT);
  public static final MediaType JSON = MediaType.get("application/json");

  private static final ZoneId LONDON = ZoneId.of("Europe/London");

  /** Ends a test that hangs. No test waits for real time. */
  private static final Duration HANG_MAX = Duration.ofSeconds(50);

  private static final List<String> REPLICAS = List.of("rm1", "rm2", "rm3");

  /** Hashes at the lowest cost. PasswordHasherTest and the end-to-end tests pay the real one. */
  private static final Argon2id QUICK_ARGON2ID =
      (password, salt, cost) ->
          Argon2id.IN_JAVA.hash(password, salt, new Argon2id.Cost(8, 1, 1, cost.hashBytes()));

  private final Coverage coverage = new Coverage();
  private final OkHttpClient unchecked;
  private final OkHttpClient http;
  private final Callable<AccessSettings> access;
  private final VirtualTime clock = new VirtualTime(Instant.parse("2027-01-15T08:00:00Z"));
  private final SteppedTime time = new SteppedTime(clock, () -> cluster().hasLeftCallOpen());
  private FakeCluster cluster;
  private FrontEndProcess process;
  private boolean hasOldData;

  /** Speaks plain HTTP. */
  public RunningFrontEnd() {
    this(AccessSettings.PLAIN);
  }

  public RunningFrontEnd(AccessSettings access) {
    // A client that can encrypt would first index all the authorities that the machine trusts.
    this(
        new OkHttpClient.Builder().connectionSpecs(List.of(ConnectionSpec.CLEARTEXT)),
        () -> access);
  }

  /**
   * Speaks https.
   *
   * @param directory for the certificate's files; asked before each test
   */
  public RunningFrontEnd(TestAuthority authority, Supplier<Path> directory) {
    this(
        authority.client(),
        () -> new AccessSettings(Optional.of(authority.serve(directory.get())), List.of()));
  }

  private RunningFrontEnd(OkHttpClient.Builder client, Callable<AccessSettings> access) {
    this.unchecked =
        client
            .socketFactory(time)
            .readTimeout(HANG_MAX)
            .addInterceptor(this::inVirtualTime)
            .build();
    this.http = unchecked.newBuilder().addInterceptor(new ContractInterceptor(coverage)).build();
    this.access = access;
  }

  /**
   * The state begins without a level, so forced updates follow old rules until a test raises it.
   */
  public RunningFrontEnd withOldData() {
    hasOldData = true;
    return this;
  }

  @Override
  public void beforeEach(ExtensionContext context) throws Exception {
    FakeGloriaFood.install();
    cluster = new FakeCluster(REPLICAS, this::nextMillis);
    if (!hasOldData) {
      cluster.force(new RaiseFeatureLevel(FeatureLevel.FLOOR));
    }
    start("fe1", KEY);
  }

  /** Later requests go to another front end of the same cluster, which has seen nothing yet. */
  public void replaceProcess() throws Exception {
    process.stop();
    start("fe2", KEY);
  }

  /** As after a revoked kit. The sessions that this class signs are then refused. */
  public void restartWithNextKey() throws Exception {
    process.stop();
    start("fe1", ClusterKey.of(ClusterKey.nextText(KEY_TEXT, Instant.ofEpochMilli(nowMillis()))));
  }

  private void start(String name, ClusterKey key) throws Exception {
    Scheduler scheduler = time.scheduler();
    FrontEndProcess.Identity identity =
        new FrontEndProcess.Identity(name, new HostPort("127.0.0.1", 0), Optional.empty());
    process =
        FrontEndProcess.start(
            identity,
            access.call(),
            FrontEndSettings.standard(REPLICAS, 2),
            cluster,
            key,
            scheduler,
            server -> scheduler.executor("replies"),
            () -> QUICK_ARGON2ID);
    time.step(VirtualTime::runDue);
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

  public long nowMillis() {
    return clock.millis();
  }

  /** Sets the time of day. No timer notices it. */
  public void setClock(long millis) {
    clock.setInstant(Instant.ofEpochMilli(millis));
  }

  /** Sets the time of day to the next such day and time in London, such as Sunday at 19:00. */
  public void setClock(DayOfWeek day, String timeOfDay) {
    clock.setInstant(
        clock
            .instant()
            .atZone(LONDON)
            .with(TemporalAdjusters.next(day))
            .with(LocalTime.parse(timeOfDay))
            .toInstant());
  }

  /** Lets time pass, and runs each timer at its time. */
  public void advance(Duration duration) {
    time.step(virtual -> virtual.advance(duration));
  }

  /** Lets a long time pass at once. The timers that were missed run at the end. */
  public void skipMillis(long millis) {
    time.step(virtual -> virtual.jump(Duration.ofMillis(millis)));
  }

  /**
   * Does something when this much time has passed, perhaps while a request waits. No client steps
   * to this time by itself: it could do so before its request has arrived.
   */
  public void after(Duration delay, Runnable action) {
    var unused =
        time.scheduler().executor("test").schedule(action, delay.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** No time passes for requests that pause, until the action has returned. */
  public <T> T whileTimeStands(Supplier<T> action) {
    SteppedTime.Awaited before = time.await(SteppedTime.Awaited.NOTHING);
    try {
      return action.get();
    } finally {
      time.await(before);
    }
  }

  /**
   * A client that does not check the contract. Other clients would wait for ever, because they step
   * no time.
   */
  public OkHttpClient uncheckedClient() {
    return unchecked;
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
            nowMillis(),
            nowMillis() + SessionSigner.LIFETIME_MILLIS,
            null);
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
    return file(path, text.getBytes(StandardCharsets.UTF_8), headers);
  }

  public HttpAnswer file(String path, byte[] bytes, String... headers) {
    RequestBody body = RequestBody.create(bytes, MediaType.get("application/octet-stream"));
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

  /** What the fake cluster does is later than all that happened before. */
  private long nextMillis() {
    setClock(nowMillis() + 1);
    return nowMillis();
  }

  private Response inVirtualTime(Interceptor.Chain chain) throws IOException {
    advance(Duration.ofMillis(1));
    String path = chain.request().url().encodedPath();
    if (!path.endsWith("/events")) {
      return chain.proceed(chain.request());
    }
    var before =
        time.await(
            path.startsWith("/v1/cluster")
                ? SteppedTime.Awaited.FIRST_FRAME
                : SteppedTime.Awaited.FIRST_EVENT);
    try {
      Response response = chain.proceed(chain.request());
      return response.isSuccessful() ? withSteppedEvents(response) : response;
    } finally {
      time.await(before);
    }
  }

  private Response withSteppedEvents(Response stream) {
    var events =
        new ForwardingSource(stream.body().source()) {
          @Override
          public long read(Buffer sink, long byteCount) throws IOException {
            var before = time.await(SteppedTime.Awaited.EVENT);
            try {
              return super.read(sink, byteCount);
            } finally {
              time.await(before);
            }
          }
        };
    return stream
        .newBuilder()
        .body(ResponseBody.create(Okio.buffer(events), stream.body().contentType(), -1))
        .build();
  }
}

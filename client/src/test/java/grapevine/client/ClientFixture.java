package grapevine.client;

import grapevine.api.ConnectionSettings;
import grapevine.client.command.RootCommand;
import grapevine.client.command.UserTerminal;
import grapevine.client.dialogue.LineSource;
import grapevine.client.request.Connection;
import grapevine.client.request.WaitIndicator;
import grapevine.client.text.Screen;
import grapevine.common.region.Region;
import grapevine.common.time.TestClock;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.PrintStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.QueueDispatcher;
import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Two fake front ends, a session file, and a client whose output is captured, for each test. */
public final class ClientFixture implements BeforeEachCallback, AfterEachCallback {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /** Holds a port at which nobody listens. */
  private final Socket unused = new Socket();

  private final CountDownLatch testEnds = new CountDownLatch(1);

  final MockWebServer first = new MockWebServer();
  final MockWebServer second = new MockWebServer();
  Path session;

  /** Gives the response to each poll for gossip. */
  volatile Supplier<MockResponse> steps = () -> problem(404, "NOT_FOUND");

  private final Supplier<Path> folder;
  public int width = 80;
  boolean colour;

  /** What a person types at the client's questions; null if there is no terminal. */
  TypedAnswers typed;

  public String out = "";
  public String err = "";

  /** {@link #err} without its line breaks, which depend on the width. */
  public String errText = "";

  /**
   * @param folder is asked before each test, because JUnit makes the folder that late
   */
  public ClientFixture(Supplier<Path> folder) {
    this.folder = folder;
  }

  @Override
  public void beforeEach(ExtensionContext context) throws IOException {
    first.setDispatcher(new FakeFrontEnd());
    second.setDispatcher(new FakeFrontEnd());
    first.start();
    second.start();
    unused.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    session = folder.get().resolve("grapevine").resolve("session.json");
  }

  @Override
  public void afterEach(ExtensionContext context) throws IOException {
    testEnds.countDown();
    unused.close();
    first.close();
    second.close();
  }

  /** A traced command also polls for gossip, which must not use up the queued responses. */
  private final class FakeFrontEnd extends QueueDispatcher {
    @Override
    public MockResponse dispatch(RecordedRequest request) throws InterruptedException {
      return request.getTarget().equals("/v1/cluster/steps")
          ? steps.get()
          : super.dispatch(request);
    }
  }

  /** The URL of a front end that refuses connections. */
  String refused() {
    return "http://127.0.0.1:" + unused.getLocalPort();
  }

  /** Gives the session a guest, so that a write needs no read before it. */
  void becomeGuest() {
    try {
      Files.createDirectories(session.getParent());
      Files.writeString(session, "{\"version\":1,\"guest\":\"guest-1\"}");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A connection to the first front end, as the commands have it. */
  Connection connect() {
    return new Connection(
        ConnectionSettings.of(url(first)).withTimeout(PATIENCE),
        new WaitIndicator(System.err, false),
        region -> {});
  }

  /** Queues a 200 response at the first front end for each JSON body. */
  void respond(String... bodies) {
    for (String body : bodies) {
      first.enqueue(json(200, body).build());
    }
  }

  /** The body of the next request that the first front end has received. */
  String nextBody() throws InterruptedException {
    return first.takeRequest().getBody().utf8();
  }

  int runFirst(String... args) {
    return run(url(first), "", args);
  }

  public int run(String frontEnds, String input, String... args) {
    return run(frontEnds, bytes(input), args);
  }

  /** Runs a command whose user types this, and then only watches. */
  int runAndWatch(String input, String... args) {
    InputStream silence =
        new InputStream() {
          @Override
          public int read() throws IOException {
            try {
              testEnds.await();
              return -1;
            } catch (InterruptedException e) {
              throw new InterruptedIOException();
            }
          }

          @Override
          public int read(byte[] into, int offset, int length) throws IOException {
            return read();
          }
        };
    return run(url(first), new SequenceInputStream(bytes(input), silence), args);
  }

  private static InputStream bytes(String text) {
    return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
  }

  private int run(String frontEnds, InputStream input, String... args) {
    List<String> all = new ArrayList<>(Arrays.asList(args));
    all.addAll(List.of("--session", session.toString()));
    // Only tests of the timeout may depend on the speed of the machine.
    if (!all.contains("--timeout")) {
      all.addAll(List.of("--timeout", Long.toString(PATIENCE.toSeconds())));
    }
    return run(frontEnds, input, all);
  }

  /** Runs a command that calls no front end. */
  public int runBare(String... args) {
    return run(refused(), bytes(""), List.of(args));
  }

  private int run(String frontEnds, InputStream input, List<String> all) {
    ByteArrayOutputStream outBytes = new ByteArrayOutputStream();
    ByteArrayOutputStream errBytes = new ByteArrayOutputStream();
    Screen screen =
        new Screen(
            utf8(outBytes),
            utf8(errBytes),
            width,
            colour,
            false,
            new AtomicReference<>(Region.byDefault()),
            new TestClock());
    UserTerminal terminal =
        new UserTerminal(
            input,
            () -> typed == null ? LineSource.of(input) : typed,
            typed != null,
            screen,
            // The questions for further front ends would use up the queued responses.
            Map.of(
                "GRAPEVINE_DISCOVERY",
                "off",
                "GRAPEVINE_FRONT_ENDS",
                frontEnds,
                "HOME",
                folder.get().toString()),
            new WaitIndicator(screen.err(), false));
    int exitCode = RootCommand.run(terminal, all.toArray(String[]::new));
    out = outBytes.toString(StandardCharsets.UTF_8);
    err = errBytes.toString(StandardCharsets.UTF_8);
    errText = err.replaceAll("\\s+", " ");
    return exitCode;
  }

  static String url(MockWebServer server) {
    return server.url("/").toString();
  }

  static MockResponse.Builder json(int status, String body) {
    return new MockResponse.Builder()
        .code(status)
        .addHeader("Content-Type", "application/json")
        .body(body);
  }

  static MockResponse problem(int status, String code) {
    String body =
        """
        {"type":"about:blank","title":"The title of %s","status":%d,"code":"%s",\
        "detail":"Some detail.","instance":"/x","retryable":false}\
        """
            .formatted(code, status, code);
    return json(status, body).setHeader("Content-Type", "application/problem+json").build();
  }

  private static PrintStream utf8(ByteArrayOutputStream bytes) {
    return new PrintStream(bytes, true, StandardCharsets.UTF_8);
  }
}

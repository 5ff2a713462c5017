package grapevine.browser;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * A shop's connection, which a test can cut. It is a proxy that passes all of a browser's requests
 * to one front end, whatever host they name.
 */
@NullMarked
final class Broadband implements AutoCloseable {
  enum State {
    UP,
    /** Answers take as long as on a phone. */
    SLOW,
    /** Connections fail at once. */
    CUT,
    /** Nothing gets through, and nothing fails. */
    SILENT,
    /** Requests arrive, but their answers are lost. */
    ONE_WAY
  }

  private static final long SLOW_MILLIS = 150;

  /** The start of the ETag of a page or of one of its files. */
  private static final Pattern RELEASE =
      Pattern.compile("(?<=ETag: \")\\w{4}(?=.*\r\n(?:.+\r\n)*Grapevine-Release)");

  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private volatile int frontEndPort;
  private volatile State state = State.UP;
  private final AtomicInteger release = new AtomicInteger();

  Broadband(String frontEnd) throws IOException {
    frontEndPort = URI.create(frontEnd).getPort();
    threads.execute(this::accept);
  }

  int port() {
    return listener.getLocalPort();
  }

  /** For a browser that calls it directly, in place of the front end. */
  String url() {
    return "http://127.0.0.1:" + port();
  }

  void set(State next) {
    State before = state;
    state = next;
    // A connection that has lost bytes is of no use, and a real one would have timed out.
    if (next == State.CUT || before != State.UP) {
      sockets.forEach(this::hangUp);
    }
  }

  /** Another front end takes the place of the first. */
  void leadTo(String frontEnd) {
    frontEndPort = URI.create(frontEnd).getPort();
    sockets.forEach(this::hangUp);
  }

  /** The pages and their files get other ETags from now on, as in another release. */
  void announceRelease() {
    release.incrementAndGet();
  }

  private void accept() {
    try {
      while (true) {
        Socket browser = listener.accept();
        if (state == State.CUT) {
          browser.close();
        } else {
          Socket server = new Socket(InetAddress.getLoopbackAddress(), frontEndPort);
          sockets.addAll(Set.of(browser, server));
          threads.execute(() -> copy(browser, server, this::request));
          threads.execute(() -> copy(server, browser, this::answer));
        }
      }
    } catch (IOException e) {
      if (!listener.isClosed()) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private String request(String bytes) {
    return state == State.CUT || state == State.SILENT ? "" : bytes;
  }

  private String answer(String bytes) {
    if (state == State.SLOW) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(SLOW_MILLIS));
      return bytes;
    }
    return state == State.UP
        ? RELEASE.matcher(bytes).replaceAll("%04d".formatted(release.get()))
        : "";
  }

  private void copy(Socket from, Socket to, UnaryOperator<String> filter) {
    byte[] buffer = new byte[1 << 16];
    try (from;
        to) {
      to.setTcpNoDelay(true);
      for (int count; (count = from.getInputStream().read(buffer)) > 0; ) {
        String bytes = new String(buffer, 0, count, ISO_8859_1);
        to.getOutputStream().write(filter.apply(bytes).getBytes(ISO_8859_1));
      }
    } catch (IOException ignored) {
      // One side has hung up, or the connection was cut.
    } finally {
      sockets.removeAll(Set.of(from, to));
    }
  }

  private void hangUp(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    sockets.forEach(this::hangUp);
    threads.shutdown();
  }
}

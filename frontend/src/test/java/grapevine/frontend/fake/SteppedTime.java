package grapevine.frontend.fake;

import grapevine.common.time.HostClock;
import grapevine.common.time.Scheduler;
import grapevine.common.time.VirtualTime;
import grapevine.frontend.cluster.FrontEndLoop;
import grapevine.protocol.FrontEndSettings;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javax.net.SocketFactory;

/**
 * The virtual time of a front end under test, and the sockets of its clients. A socket that has
 * nothing to read runs the front end's tasks. It lets time pass only if the answer waits for a
 * timer, so a request takes the same virtual time on every machine. Thread-safe.
 */
final class SteppedTime extends SocketFactory {
  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(FrontEndLoop.TICK_MILLIS);

  /** With an open call, the front end's loop sleeps at most until that call is slow. */
  private static final long SLEEP_NANOS_MAX =
      FrontEndSettings.standard(List.of(), 2).suspectTicks() * TICK_NANOS;

  private static final Duration STREAM_STEP = Duration.ofMillis(50);

  /**
   * Streams ask for changes that nobody has announced after ten seconds. That must not hide a
   * fault.
   */
  private static final Duration EVENT_WAIT_MAX = Duration.ofSeconds(8);

  /** What the clients wait for, and so for which timers time passes. */
  enum Awaited {
    /** Time stands still. */
    NOTHING,
    /** The pauses of requests, and the ticks while a call to the cluster is open. */
    ANSWER,
    /** Also the pauses between the rounds of streams. */
    FIRST_EVENT,
    /** The first frame of the live view, which comes with a job that repeats. */
    FIRST_FRAME,
    /** All timers, for a limited time. */
    EVENT
  }

  private record Timer(String executor, ScheduledFuture<?> task) {}

  private final VirtualTime time;
  private final BooleanSupplier mayHaveOpenCall;
  private final List<Timer> timers = new CopyOnWriteArrayList<>();
  private Awaited awaited = Awaited.ANSWER;
  private long awaitedSinceNanos;

  SteppedTime(VirtualTime time, BooleanSupplier mayHaveOpenCall) {
    this.mayHaveOpenCall = mayHaveOpenCall;
    this.time = time;
  }

  /** A scheduler whose timers are known here. */
  Scheduler scheduler() {
    Scheduler virtual = time.scheduler();
    return new Scheduler() {
      @Override
      public HostClock clock() {
        return time;
      }

      @Override
      public ScheduledExecutorService executor(String name) {
        return observed(name, virtual.executor(name));
      }

      @Override
      public void close() {
        virtual.close();
      }
    };
  }

  /** Lets one thread at a time step. */
  synchronized void step(Consumer<VirtualTime> step) {
    step.accept(time);
  }

  /** Returns what was awaited before. */
  synchronized Awaited await(Awaited next) {
    Awaited before = awaited;
    awaited = next;
    awaitedSinceNanos = time.nanos();
    return before;
  }

  private ScheduledExecutorService observed(String name, ScheduledExecutorService executor) {
    return (ScheduledExecutorService)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {ScheduledExecutorService.class},
            (proxy, method, arguments) -> {
              Object result = method.invoke(executor, arguments);
              if (method.getName().equals("schedule")) {
                timers.add(new Timer(name, (ScheduledFuture<?>) result));
              }
              return result;
            });
  }

  /**
   * Runs tasks until there are bytes, or until only another thread or a long wait can bring them.
   */
  private synchronized void stepFor(InputStream in) throws IOException {
    time.runDue();
    while (in.available() == 0) {
      timers.removeIf(timer -> timer.task.isDone());
      var next =
          timers.stream()
              .filter(this::isAwaited)
              .mapToLong(timer -> timer.task.getDelay(TimeUnit.NANOSECONDS))
              .min();
      boolean isPatient =
          awaited == Awaited.FIRST_FRAME
              || (awaited == Awaited.EVENT
                  && time.nanos() - awaitedSinceNanos < EVENT_WAIT_MAX.toNanos());
      if (isPatient) {
        time.advance(STREAM_STEP);
        return; // Only a read shows whether the stream has ended.
      }
      if (next.isEmpty()) {
        return;
      }
      time.advance(Duration.ofNanos(Math.max(0, next.getAsLong())));
    }
  }

  private boolean isAwaited(Timer timer) {
    return switch (timer.executor) {
      case "pauses" -> awaited != Awaited.NOTHING;
      case "loop" ->
          awaited != Awaited.NOTHING
              && timer.task.getDelay(TimeUnit.NANOSECONDS)
                  <= (mayHaveOpenCall.getAsBoolean() ? SLEEP_NANOS_MAX : TICK_NANOS);
      case "cluster-feed" -> false; // It repeats for ever.
      default -> awaited == Awaited.FIRST_EVENT;
    };
  }

  @Override
  public Socket createSocket() {
    return new SteppingSocket();
  }

  @Override
  public Socket createSocket(String host, int port) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Socket createSocket(InetAddress host, int port) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress local, int localPort) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
    throw new UnsupportedOperationException();
  }

  /** It reads for a millisecond at a time, because other threads may bring new tasks meanwhile. */
  private final class SteppingSocket extends Socket {
    private volatile int timeoutMillis;

    @Override
    public synchronized void setSoTimeout(int millis) throws SocketException {
      timeoutMillis = millis;
      super.setSoTimeout(1);
    }

    @Override
    public synchronized int getSoTimeout() {
      return timeoutMillis;
    }

    @Override
    public InputStream getInputStream() throws IOException {
      setSoTimeout(timeoutMillis);
      return new FilterInputStream(super.getInputStream()) {
        @Override
        public int read() throws IOException {
          byte[] one = new byte[1];
          return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
          for (int waitedMillis = 1; ; waitedMillis++) {
            stepFor(in);
            try {
              return in.read(into, offset, length);
            } catch (SocketTimeoutException e) {
              if (waitedMillis == timeoutMillis) {
                throw e;
              }
            }
          }
        }
      };
    }
  }
}

package grapevine.benchmark.evening;

import grapevine.benchmark.http.FrontEndAddress;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The one thread of the evening: it runs timers, and reads all connections. */
final class Loop implements AutoCloseable {
  private static final int BUFFER_BYTES = 1 << 16;
  private static final long WAIT_MILLIS_MAX = 50;

  private final Selector selector = Selector.open();
  private final PriorityQueue<Timer> timers =
      new PriorityQueue<>(Comparator.comparingLong(Timer::dueNanos));
  private final ByteBuffer in = ByteBuffer.allocateDirect(BUFFER_BYTES);
  private final byte[] inBytes = new byte[BUFFER_BYTES];

  private record Timer(long dueNanos, Runnable task) {}

  /** Hears what happens on a connection, until the connection is closed. */
  interface Reader {
    /** The bytes are valid during this call only. */
    void received(byte[] bytes, int count);

    /** The connection could not be made, or has ended. It is closed now. */
    void lost();
  }

  Loop() throws IOException {}

  void after(long millis, Runnable task) {
    at(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis), task);
  }

  void at(long dueNanos, Runnable task) {
    timers.add(new Timer(dueNanos, task));
  }

  void runFor(long millis) throws IOException {
    runUntil(() -> false, millis);
  }

  /** Returns when the condition is true, or after this time. */
  void runUntil(BooleanSupplier condition, long millisMax) throws IOException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millisMax);
    for (long now = System.nanoTime();
        now < end && !condition.getAsBoolean();
        now = System.nanoTime()) {
      while (!timers.isEmpty() && timers.peek().dueNanos() <= now) {
        timers.remove().task().run();
      }
      long next = timers.isEmpty() ? end : Math.min(end, timers.peek().dueNanos());
      long millis = TimeUnit.NANOSECONDS.toMillis(next - System.nanoTime()) + 1;
      selector.select(
          key -> ((Connection) key.attachment()).ready(),
          Math.max(1, Math.min(millis, WAIT_MILLIS_MAX)));
    }
  }

  @Override
  public void close() throws IOException {
    List.copyOf(selector.keys()).forEach(key -> ((Connection) key.attachment()).close());
    selector.close();
  }

  /** A connection to a front end. It never calls its reader from inside a call of the reader. */
  final class Connection {
    private final Reader reader;
    private SocketChannel channel;
    private SelectionKey key;
    private String unsent;
    private boolean isClosed;

    Connection(FrontEndAddress frontEnd, Reader reader) {
      this.reader = reader;
      try {
        channel = SocketChannel.open();
        channel.configureBlocking(false);
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        boolean isConnected = channel.connect(frontEnd.socketAddress()) || channel.finishConnect();
        key =
            channel.register(
                selector, isConnected ? SelectionKey.OP_READ : SelectionKey.OP_CONNECT, this);
      } catch (IOException e) {
        after(0, this::lose);
      }
    }

    /** One request at a time, so it fits into the socket's buffer. */
    void send(String request) {
      if (key == null || !channel.isConnected()) {
        unsent = request;
        return;
      }
      try {
        ByteBuffer bytes = ByteBuffer.wrap(request.getBytes(StandardCharsets.ISO_8859_1));
        if (channel.write(bytes) < request.length()) {
          after(0, this::lose);
        }
      } catch (IOException e) {
        after(0, this::lose);
      }
    }

    /** Closes the connection and tells the reader. */
    void lose() {
      if (!isClosed) {
        close();
        reader.lost();
      }
    }

    void close() {
      isClosed = true;
      try {
        if (channel != null) {
          channel.close();
        }
      } catch (IOException e) {
        // Nothing more is read or written here.
      }
    }

    private void ready() {
      try {
        if (channel.isConnected()) {
          receive();
        } else if (channel.finishConnect()) {
          key.interestOps(SelectionKey.OP_READ);
          send(unsent);
        }
      } catch (IOException e) {
        lose();
      }
    }

    private void receive() throws IOException {
      int count = channel.read(in.clear());
      if (count < 0) {
        lose();
      } else if (count > 0) {
        in.flip().get(inBytes, 0, count);
        reader.received(inBytes, count);
      }
    }
  }
}

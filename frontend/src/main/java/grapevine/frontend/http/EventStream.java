package grapevine.frontend.http;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;

/**
 * An HTTP response that streams server-sent events. Only one write runs at a time, and nothing is
 * queued: the stream's owner gets a callback when it may write again. Thread-safe.
 */
public final class EventStream implements EventSink {
  private static final byte[] KEEP_ALIVE = ": still here\n\n".getBytes(StandardCharsets.UTF_8);

  private final Response response;
  private final Callback callback;
  private final StreamingConnections streams;
  private final EndPoint endPoint;
  private final boolean sharesConnection;
  private Owner owner;
  private boolean isWriting;
  private boolean isClosed;

  /** Receives the callbacks of an event stream. It is called on any thread and must not block. */
  public interface Owner {
    /** The last write has finished. */
    void written();

    /** The client has disconnected, or the stream was closed. */
    void closed();
  }

  private EventStream(Response response, Callback callback) {
    this.response = response;
    this.callback = callback;
    this.streams = StreamingConnections.of(response.getRequest());
    this.endPoint = StreamingConnections.endPointOf(response.getRequest());
    this.sharesConnection =
        response.getRequest().getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_2;
  }

  static void open(Response response, Callback callback, Consumer<EventStream> opened) {
    EventStream stream = new EventStream(response, callback);
    stream.streams.add(stream.endPoint);
    try {
      opened.accept(stream);
    } catch (RuntimeException e) {
      stream.failed(e);
    }
  }

  @Override
  public void own(Owner newOwner) {
    owner = newOwner;
  }

  /**
   * @param data one line
   */
  public void send(String id, String event, byte[] data) {
    byte[] head = ("id: " + id + "\nevent: " + event + "\ndata: ").getBytes(StandardCharsets.UTF_8);
    ByteBuffer frame = ByteBuffer.allocate(head.length + data.length + 2);
    write(frame.put(head).put(data).put((byte) '\n').put((byte) '\n').flip());
  }

  @Override
  public void send(byte[] events) {
    write(ByteBuffer.wrap(events));
  }

  // Over HTTP/1, Jetty does not read while it answers. Over HTTP/2, it fails the next write.
  @Override
  public void closeIfLeft() {
    if (!sharesConnection && isLeft()) {
      close();
    }
  }

  private synchronized boolean isLeft() {
    if (isClosed) {
      return false; // The connection may serve another request by now.
    }
    try {
      EndPoint plain = response.getRequest().getConnectionMetaData().getConnection().getEndPoint();
      return plain.fill(BufferUtil.allocate(1)) < 0;
    } catch (IOException reset) {
      return true;
    }
  }

  @Override
  public void sendKeepAlive() {
    write(ByteBuffer.wrap(KEEP_ALIVE));
  }

  @Override
  public synchronized boolean isWriting() {
    return isWriting;
  }

  @Override
  public void close() {
    boolean isCut;
    synchronized (this) {
      if (isClosed) {
        return;
      }
      isClosed = true;
      isCut = isWriting;
    }
    streams.remove(endPoint);
    if (isCut && sharesConnection) {
      // Resets only this stream of HTTP/2: the client's other requests go on.
      callback.failed(new EofException("the client does not read its event stream"));
    } else if (isCut) {
      endPoint.close();
    } else {
      response.write(true, null, callback);
    }
    owner.closed();
  }

  private void write(ByteBuffer frame) {
    synchronized (this) {
      if (isClosed) {
        return;
      }
      if (isWriting) {
        throw new IllegalStateException("a write is still running");
      }
      isWriting = true;
    }
    response.write(false, frame, Callback.from(this::written, this::failed));
  }

  private void written() {
    synchronized (this) {
      isWriting = false;
    }
    owner.written();
  }

  private void failed(Throwable cause) {
    boolean isFirst;
    synchronized (this) {
      isFirst = !isClosed;
      isClosed = true;
      isWriting = false;
    }
    if (isFirst) {
      streams.remove(endPoint);
    }
    // Over HTTP/2, close() has done this if it came first.
    if (isFirst || !sharesConnection) {
      callback.failed(cause);
    }
    if (isFirst && owner != null) {
      owner.closed();
    }
  }
}

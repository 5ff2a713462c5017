package grapevine.frontend.http;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.thread.Scheduler;

/**
 * Reads a body without blocking and keeps a limited number of bytes, whether the body is chunked or
 * not. Up to 1 MiB more is read and discarded, so that a client that is still sending can receive
 * the 413.
 */
final class BodyReader implements Runnable {
  /** For all bodies except files. */
  static final int BYTES_MAX = 64 * 1024;

  private static final long DISCARD_BYTES_MAX = 1 << 20;
  private static final long BODY_SECONDS_MAX = 30;

  private final Request request;
  private final int bytesMax;
  private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
  private final CompletableFuture<byte[]> body = new CompletableFuture<>();
  private long bytesRead;

  private BodyReader(Request request, int bytesMax) {
    this.request = request;
    this.bytesMax = bytesMax;
  }

  static CompletableFuture<byte[]> read(Request request, int bytesMax) {
    BodyReader reader = new BodyReader(request, bytesMax);
    if (request.getHeaders().getLongField(HttpHeader.CONTENT_LENGTH)
        > bytesMax + DISCARD_BYTES_MAX) {
      reader.body.completeExceptionally(ProblemCode.BODY_TOO_LARGE.refused());
    } else {
      reader.run();
      reader.limitTime();
    }
    return reader.body;
  }

  /**
   * Over HTTP/1.1, {@link SlowClients} disconnects who sends a few bytes at a time. It cannot judge
   * one of many requests on a connection of HTTP/2.
   */
  private void limitTime() {
    if (body.isDone() || request.getConnectionMetaData().getHttpVersion() != HttpVersion.HTTP_2) {
      return;
    }
    Scheduler.Task end =
        request
            .getComponents()
            .getScheduler()
            .schedule(
                () -> body.completeExceptionally(new TimeoutException()),
                BODY_SECONDS_MAX,
                TimeUnit.SECONDS);
    var unused = body.whenComplete((bytes, failure) -> end.cancel());
  }

  @Override
  public void run() {
    while (true) {
      Content.Chunk chunk = request.read();
      if (chunk == null) {
        request.demand(this);
        return;
      }
      if (Content.Chunk.isFailure(chunk)) {
        body.completeExceptionally(chunk.getFailure());
        return;
      }
      boolean isLast = chunk.isLast();
      keep(chunk.getByteBuffer());
      chunk.release();
      if (isLast || bytesRead > bytesMax + DISCARD_BYTES_MAX) {
        end();
        return;
      }
    }
  }

  private void keep(ByteBuffer bytes) {
    bytesRead += bytes.remaining();
    if (bytesRead <= bytesMax) {
      byte[] copy = new byte[bytes.remaining()];
      bytes.get(copy);
      kept.write(copy, 0, copy.length);
    }
  }

  private void end() {
    if (bytesRead > bytesMax) {
      body.completeExceptionally(ProblemCode.BODY_TOO_LARGE.refused());
    } else {
      body.complete(kept.toByteArray());
    }
  }
}

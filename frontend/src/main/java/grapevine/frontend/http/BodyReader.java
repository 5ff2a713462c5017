package grapevine.frontend.http;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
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
 * not. Up to 1 MiB beyond the size limit is read and discarded, so that a client that is still
 * sending can receive the 413 response.
 */
final class BodyReader implements Runnable {
  /** For all bodies except files. */
  static final int BYTES_MAX = 64 * 1024;

  private static final long DISCARD_BYTES_MAX = 1 << 20;
  private static final long CHECK_SECONDS = 30;

  private static final String PROGRESS = Progress.class.getName();

  private final Request request;
  private final int bytesMax;
  private final long readBytesMax;
  private final CompletableFuture<byte[]> body = new CompletableFuture<>();
  private byte[] kept;
  private volatile long bytesRead;

  /** How far the body of a request has been read. */
  enum Progress {
    NOT_BEGUN,
    BEGUN,
    FINISHED
  }

  private BodyReader(Request request, int bytesMax, long readBytesMax, int expectedBytes) {
    this.request = request;
    this.bytesMax = bytesMax;
    this.readBytesMax = readBytesMax;
    this.kept = new byte[expectedBytes];
  }

  /** Takes memory only for the bytes that have arrived. */
  static CompletableFuture<byte[]> read(Request request, int bytesMax) {
    return new BodyReader(request, bytesMax, bytesMax + DISCARD_BYTES_MAX, 0).start();
  }

  /** Takes the memory for the declared length at once, so that a large body is never copied. */
  static CompletableFuture<byte[]> readExpected(Request request, int bytesMax) {
    int expectedBytes = (int) Math.max(0, Math.min(bytesMax, declaredBytes(request)));
    return new BodyReader(request, bytesMax, bytesMax + DISCARD_BYTES_MAX, expectedBytes).start();
  }

  /** Keeps nothing. Completes, perhaps with a failure, when the body has ended or is too long. */
  static CompletableFuture<?> discard(Request request, int bytesMax) {
    return new BodyReader(request, 0, bytesMax, 0).start();
  }

  static Progress progressOf(Request request) {
    return request.getAttribute(PROGRESS) instanceof Progress known ? known : Progress.NOT_BEGUN;
  }

  private static long declaredBytes(Request request) {
    return request.getHeaders().getLongField(HttpHeader.CONTENT_LENGTH);
  }

  private CompletableFuture<byte[]> start() {
    if (declaredBytes(request) > readBytesMax) {
      body.completeExceptionally(ProblemCode.BODY_TOO_LARGE.refused());
    } else {
      request.setAttribute(PROGRESS, Progress.BEGUN);
      run();
      if (!body.isDone()
          && request.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_2) {
        limitTime(request.getComponents().getScheduler());
      }
    }
    return body;
  }

  /**
   * Over HTTP/1.1, {@link SlowClientGuard} disconnects who sends a few bytes at a time. It cannot
   * judge one of many requests on a connection of HTTP/2.
   */
  private void limitTime(Scheduler scheduler) {
    long dueBytes = bytesRead + CHECK_SECONDS * SlowClientGuard.STEADY_BYTES_PER_SECOND;
    Scheduler.Task check =
        scheduler.schedule(
            () -> {
              if (bytesRead < dueBytes) {
                body.completeExceptionally(new TimeoutException());
              } else {
                limitTime(scheduler);
              }
            },
            CHECK_SECONDS,
            TimeUnit.SECONDS);
    var unused = body.whenComplete((bytes, failure) -> check.cancel());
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
        // A client that goes away in the middle of a photo is no fault of ours.
        Throwable failure = chunk.getFailure();
        body.completeExceptionally(
            failure instanceof IOException ? ProblemCode.BAD_REQUEST.refused() : failure);
        return;
      }
      boolean isLast = chunk.isLast();
      keep(chunk.getByteBuffer());
      chunk.release();
      if (isLast) {
        request.setAttribute(PROGRESS, Progress.FINISHED);
      }
      if (isLast || bytesRead > readBytesMax) {
        end();
        return;
      }
    }
  }

  private void keep(ByteBuffer bytes) {
    long before = bytesRead;
    long after = before + bytes.remaining();
    bytesRead = after;
    if (after <= bytesMax) {
      if (after > kept.length) {
        kept = Arrays.copyOf(kept, (int) Math.min(bytesMax, Math.max(after, 2L * kept.length)));
      }
      bytes.get(kept, (int) before, bytes.remaining());
    }
  }

  private void end() {

    if (bytesRead > bytesMax) {
      body.completeExceptionally(ProblemCode.BODY_TOO_LARGE.refused());
    } else {
      body.complete(bytesRead == kept.length ? kept : Arrays.copyOf(kept, (int) bytesRead));
    }
  }
}

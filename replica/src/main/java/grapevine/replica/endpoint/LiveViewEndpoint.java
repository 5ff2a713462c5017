package grapevine.replica.endpoint;

import grapevine.common.Json;
import grapevine.common.JsonRefused;
import grapevine.protocol.CallId;
import grapevine.replica.chaos.Chaos;
import grapevine.replica.chaos.ChaosOrder;
import grapevine.replica.loop.CallPage;
import grapevine.replica.loop.CallTracer;
import grapevine.replica.process.Problem;
import grapevine.replica.repair.OperationSource;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Serves the front ends' live view: it reports how far an update has come and what happened last,
 * and takes instructions to inject faults.
 */
public final class LiveViewEndpoint {
  public static final String CALLS = "/internal/calls/";
  public static final String CHAOS = "/admin/chaos";
  public static final String STEPS = "/internal/steps";
  private static final long ANSWER_MILLIS_MAX = 1_000;

  private final String name;
  private final Chaos chaos;
  private final CallTracer tracer;

  public LiveViewEndpoint(String name, Chaos chaos, CallTracer tracer) {
    this.name = name;
    this.chaos = chaos;
    this.tracer = tracer;
  }

  public void find(String path, Response response, Callback callback) {
    Optional<CallId> callId = OperationSource.callIdOf(path);
    if (callId.isEmpty()) {
      Problem.of(400, "PARAMETER_INVALID", "the path ends with 32 hexadecimal digits")
          .write(response, callback);
      return;
    }
    Optional<CompletableFuture<CallPage>> found = tracer.find(callId.get());
    if (found.isEmpty()) {
      busy(response, callback);
      return;
    }
    var unused =
        found
            .get()
            .orTimeout(ANSWER_MILLIS_MAX, TimeUnit.MILLISECONDS)
            .whenComplete(
                (page, failure) -> {
                  if (failure == null) {
                    give(page, response, callback);
                  } else {
                    busy(response, callback);
                  }
                });
  }

  void steps(Response response, Callback callback) {
    give(tracer.steps(name), response, callback);
  }

  private static void busy(Response response, Callback callback) {
    response.getHeaders().put(HttpHeader.RETRY_AFTER, 1);
    Problem.of(503, "BUSY", "too much is asked at once, or the disk is full; ask again")
        .write(response, callback);
  }

  public void order(byte[] body, Response response, Callback callback) {
    if (!chaos.isAllowed()) {
      Problem.of(
              403,
              "CHAOS_OFF",
              "this process was not started with --chaos; start it so to break it on purpose")
          .write(response, callback);
      return;
    }
    try {
      chaos.order(Json.read(body, ChaosOrder.class));
    } catch (JsonRefused e) {
      Problem.of(400, e.code(), (e.pointer() + " " + e.getMessage()).strip())
          .write(response, callback);
      return;
    }
    give(chaos.order(), response, new HaltAfter(callback));
  }

  private static void give(Object page, Response response, Callback callback) {
    response.setStatus(200);
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, "application/json");
    response.write(true, ByteBuffer.wrap(Json.bytes(page)), callback);
  }

  /** Ends the process, if that was the instruction, after the answer is sent. */
  private final class HaltAfter extends Callback.Nested {
    HaltAfter(Callback callback) {
      super(callback);
    }

    @Override
    public void succeeded() {
      super.succeeded();
      chaos.haltIfKilled();
    }

    @Override
    public void failed(Throwable cause) {
      super.failed(cause);
      chaos.haltIfKilled();
    }
  }

  /** Somebody looks, so calls are traced for a while. */
  void watch() {
    tracer.watch();
  }
}

package grapevine.frontend.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import grapevine.common.metrics.ProcessMetrics;
import grapevine.common.time.VirtualTime;
import grapevine.frontend.fake.TestAuthority;
import grapevine.ordering.outbox.Task;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import okio.BufferedSink;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients that waste connections or frames over TLS. */
class SlowHttpsClientsTest {
  private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
  private static final byte SETTINGS = 4;
  private static final byte PING = 6;

  @TempDir Path directory;
  private final TestAuthority authority = new TestAuthority();
  private final Server server = new Server(null, new Hasty(), null);
  private final BlockingQueue<EventStream> opened = new LinkedBlockingQueue<>();
  private ServerConnector connector;
  private SlowClientGuard slowClients;

  /** Does at once what is due in half a minute. */
  private static final class Hasty extends ScheduledExecutorScheduler {
    @Override
    public Task schedule(Runnable task, long delay, TimeUnit unit) {
      return super.schedule(task, unit.toSeconds(delay) == 30 ? 0 : delay, unit);
    }
  }

  @BeforeEach
  void start() throws Exception {
    connector =
        new ServerConnector(
            server, null, null, null, 1, 1, HttpProtocols.withTls(authority.serve(directory)));
    connector.setHost("127.0.0.1");
    connector.setIdleTimeout(TimeUnit.MINUTES.toMillis(5));
    server.addConnector(connector);
    StreamingConnections streams = new StreamingConnections();
    connector.addBean(streams);
    slowClients = new SlowClientGuard(connector, streams);
    Map<String, OpenApiRoute> routes =
        Map.of(
            "post",
            new OpenApiRoute("POST", "/", List.of()),
            "stream",
            new OpenApiRoute("GET", "/", List.of()));
    Router router =
        new Router(new RequestMetrics(new ProcessMetrics()), routes)
            .bind("post", request -> CompletableFuture.completedFuture(Reply.json(200, Map.of())))
            .bindStream(
                "stream", request -> CompletableFuture.completedFuture(Reply.stream(this::opened)));
    server.setHandler(
        new ApiHandler(router, new AdmissionControl(new VirtualTime()), CorsPolicy.NONE));
    server.start();
  }

  @AfterEach
  void stop() throws Exception {
    server.stop();
  }

  @Test
  void a_client_that_sends_its_header_byte_by_byte_is_disconnected() throws IOException {
    try (Socket socket = connect("http/1.1")) {
      socket.getOutputStream().write("GET / HTTP/1.1\r\nX: ".getBytes(StandardCharsets.US_ASCII));
      await().until(() -> dripAndCheck(socket));
    }
  }

  @Test
  void a_client_that_begins_tls_byte_by_byte_is_disconnected() throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), connector.getLocalPort())) {
      // A handshake record of 16 KiB.
      socket.getOutputStream().write(new byte[] {22, 3, 1, 64, 0, 1});
      await().until(() -> !connector.getConnectedEndPoints().isEmpty());
      await().until(() -> dripAndCheck(socket));
    }
  }

  @Test
  void a_client_with_many_requests_over_http_2_is_not_slow() throws IOException {
    OkHttpClient http = authority.client().build();
    for (int i = 0; i < 5; i++) {
      try (Response answer = http.newCall(post(RequestBody.create(new byte[9]))).execute()) {
        assertThat(answer.code()).isEqualTo(200);
      }
      slowClients.check();
      slowClients.check();
    }
    assertThat(connector.getConnectedEndPoints()).hasSize(1);
    http.connectionPool().evictAll();
  }

  /** Bytes move on its connection, but its answer is never complete. */
  @Test
  void a_client_with_an_event_stream_is_not_slow() throws Exception {
    for (Protocol protocol : new Protocol[] {Protocol.HTTP_2, Protocol.HTTP_1_1}) {
      OkHttpClient http =
          authority
              .client()
              .protocols(Stream.of(protocol, Protocol.HTTP_1_1).distinct().toList())
              .build();
      Request request = post(RequestBody.create(new byte[0])).newBuilder().get().build();
      try (Response answer = http.newCall(request).execute()) {
        assertThat(answer.protocol()).isEqualTo(protocol);
        EventStream stream = opened.take();
        for (int i = 0; i < 5; i++) {
          await().until(() -> !stream.isWriting());
          slowClients.check();
          stream.sendKeepAlive();
        }
        await().until(() -> !stream.isWriting());
        stream.close();
        assertThat(answer.body().string()).hasSize(6 * ": still here\n\n".length());
      }
      http.connectionPool().evictAll();
    }
  }

  private void opened(EventStream stream) {
    stream.own(
        new EventStream.Owner() {
          @Override
          public void written() {}

          @Override
          public void closed() {}
        });
    opened.add(stream);
    stream.sendKeepAlive();
  }

  @Test
  void a_body_over_http_2_has_to_arrive_in_time() throws IOException {
    OkHttpClient http = authority.client().build();
    try (Response answer = http.newCall(post(unfinished())).execute()) {
      assertThat(answer.code()).isEqualTo(408);
      assertThat(answer.body().string()).contains("REQUEST_TIMEOUT");
    }
    http.connectionPool().evictAll();
  }

  @Test
  void a_flood_of_frames_ends_the_connection() throws IOException {
    try (Socket socket = connect("h2")) {
      OutputStream out = socket.getOutputStream();
      out.write(PREFACE.getBytes(StandardCharsets.US_ASCII));
      out.write(frame(SETTINGS, 0));
      ByteBuffer pings = ByteBuffer.allocate(500 * 17);
      while (pings.hasRemaining()) {
        pings.put(frame(PING, Long.BYTES));
      }
      await()
          .until(
              () -> {
                try {
                  out.write(pings.array());
                } catch (IOException e) {
                  return true; // already disconnected
                }
                return connector.getConnectedEndPoints().isEmpty();
              });
    }
  }

  private static byte[] frame(byte type, int length) {
    return ByteBuffer.allocate(9 + length).putShort((short) 0).put((byte) length).put(type).array();
  }

  private static RequestBody unfinished() {
    return new RequestBody() {
      @Override
      public MediaType contentType() {
        return null;
      }

      @Override
      public boolean isDuplex() {
        return true;
      }

      @Override
      public void writeTo(BufferedSink sink) throws IOException {
        sink.writeByte('{').flush();
      }
    };
  }

  private Request post(RequestBody body) {
    return new Request.Builder()
        .url("https://127.0.0.1:" + connector.getLocalPort() + "/")
        .post(body)
        .build();
  }

  private boolean dripAndCheck(Socket socket) {
    try {
      socket.getOutputStream().write('x');
    } catch (IOException e) {
      return true; // already disconnected
    }
    slowClients.check();
    return connector.getConnectedEndPoints().isEmpty();
  }

  private SSLSocket connect(String protocol) throws IOException {
    SSLSocket socket =
        (SSLSocket)
            authority
                .trusting()
                .getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), connector.getLocalPort());
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setApplicationProtocols(new String[] {protocol});
    socket.setSSLParameters(parameters);
    socket.startHandshake();
    return socket;
  }
}

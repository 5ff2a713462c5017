package grapevine.launcher;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Sends HTTP requests to processes on this machine. This class avoids the JDK's {@code HttpClient},
 * which takes longer to load than a request takes.
 */
final class LocalHttp {
  static final int PATIENT_MILLIS = 10_000;
  private static final int QUICK_MILLIS = 2_000;
  private static final int ANSWER_BYTES_MAX = 16 << 20;

  private static final int UNPROCESSABLE = 422;

  private LocalHttp() {}

  static boolean isListening(int port) {
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(
          new InetSocketAddress(InetAddress.getAllByName(ClusterConfig.HOST)[0], port),
          QUICK_MILLIS);
      return true;
    } catch (IOException refused) {
      return false;
    }
  }

  /** The body of a successful answer. */
  static Optional<String> get(String url) {
    return get(url, QUICK_MILLIS, Map.of());
  }

  static Optional<String> get(String url, int millis, Map<String, String> headers) {
    return attempt("GET", url, null, millis, headers);
  }

  /** Whether the process has answered the request, or has found a mistake in it. */
  static boolean isAnswered(String url) {
    try {
      HttpURLConnection connection = open(url, PATIENT_MILLIS);
      int status = connection.getResponseCode();
      connection.disconnect();
      return status == HttpURLConnection.HTTP_OK || status == UNPROCESSABLE;
    } catch (IOException refused) {
      return false;
    }
  }

  static Optional<String> post(String url, String json, Map<String, String> headers) {
    Map<String, String> typed = new HashMap<>(headers);
    typed.put("Content-Type", "application/json");
    return attempt("POST", url, json, PATIENT_MILLIS, typed);
  }

  /** Returns the body of a successful answer, and throws for any other. */
  static String send(String method, String url, @Nullable String body, Map<String, String> headers)
      throws IOException {
    return read(request(method, url, body, PATIENT_MILLIS, headers));
  }

  /** For an answer that has no end. */
  static InputStream stream(String url, Map<String, String> headers) throws IOException {
    return request("GET", url, null, PATIENT_MILLIS, headers);
  }

  private static HttpURLConnection open(String url, int millis) throws IOException {
    HttpURLConnection connection =
        (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
    connection.setConnectTimeout(millis);
    connection.setReadTimeout(millis);
    connection.setRequestProperty("Accept", "*/*");
    // An idle connection would delay the stop of a process.
    connection.setRequestProperty("Connection", "close");
    return connection;
  }

  private static Optional<String> attempt(
      String method, String url, String body, int millis, Map<String, String> headers) {
    try {
      return Optional.of(read(request(method, url, body, millis, headers)));
    } catch (IOException refused) {
      return Optional.empty();
    }
  }

  private static InputStream request(
      String method, String url, String body, int millis, Map<String, String> headers)
      throws IOException {
    HttpURLConnection connection = open(url, millis);
    connection.setRequestMethod(method);
    headers.forEach(connection::setRequestProperty);
    if (body != null) {
      connection.setDoOutput(true);
      connection.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
    }
    return connection.getInputStream();
  }

  private static String read(InputStream answer) throws IOException {
    try (answer) {
      return new String(answer.readNBytes(ANSWER_BYTES_MAX), StandardCharsets.UTF_8);
    }
  }
}

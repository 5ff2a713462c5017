package grapevine.faults.requests;

import grapevine.protocol.Payload;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * One HTTP/1.1 connection to a front end, which sends raw bytes without validating them. Not
 * thread-safe.
 */
final class RawHttpConnection implements Closeable {
  private static final int LINE_BYTES_MAX = 64 * 1024;
  private static final int BODY_BYTES_MAX = 64 << 20;
  private static final int HEX = 16;

  private final Socket socket = new Socket();
  private final InputStream in;
  private boolean isAnswerBegun;

  RawHttpConnection(InetSocketAddress address, int patienceMillis) throws IOException {
    socket.connect(address, patienceMillis);
    socket.setSoTimeout(patienceMillis);
    socket.setTcpNoDelay(true);
    in = new BufferedInputStream(socket.getInputStream());
  }

  /**
   * @param headers by their names in lower case
   * @param isLast whether the connection cannot be used again
   */
  record Answer(int status, Map<String, String> headers, Payload body, boolean isLast) {}

  Answer ask(byte[] request) throws IOException {
    isAnswerBegun = false;
    socket.getOutputStream().write(request);
    String[] status = line().split(" ", 3);
    if (status.length < 2 || !status[0].equals("HTTP/1.1") || !status[1].matches("[1-5][0-9]{2}")) {
      throw new IOException("not an answer: " + String.join(" ", status));
    }
    Map<String, String> headers = new TreeMap<>();
    for (String line = line(); !line.isEmpty(); line = line()) {
      int colon = Math.max(0, line.indexOf(':'));
      headers.put(
          line.substring(0, colon).toLowerCase(Locale.ROOT), line.substring(colon + 1).strip());
    }
    // A stream of events has no end.
    boolean isStream = headers.getOrDefault("content-type", "").startsWith("text/event-stream");
    byte[] body = isStream ? new byte[0] : body(headers);
    boolean isLast = isStream || headers.getOrDefault("connection", "").equalsIgnoreCase("close");
    return new Answer(Integer.parseInt(status[1]), headers, Payload.of(body), isLast);
  }

  /** Whether any byte has arrived in answer to the last request. */
  boolean isAnswerBegun() {
    return isAnswerBegun;
  }

  private byte[] body(Map<String, String> headers) throws IOException {
    if (!headers.getOrDefault("transfer-encoding", "").equalsIgnoreCase("chunked")) {
      return bytes(Integer.parseInt(headers.getOrDefault("content-length", "0")));
    }
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    while (true) {
      byte[] chunk = bytes(Integer.parseInt(line(), HEX));
      body.writeBytes(chunk);
      line();
      if (chunk.length == 0) {
        return body.toByteArray();
      }
    }
  }

  private byte[] bytes(int length) throws IOException {
    if (length > BODY_BYTES_MAX) {
      throw new IOException("a body of " + length + " bytes");
    }
    byte[] bytes = in.readNBytes(length);
    if (bytes.length < length) {
      throw new EOFException("the body ends after " + bytes.length + " of " + length + " bytes");
    }
    return bytes;
  }

  private String line() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0 || line.size() > LINE_BYTES_MAX) {
        throw new EOFException("closed without a whole answer");
      }
      isAnswerBegun = true;
      line.write(next);
    }
    return line.toString(StandardCharsets.ISO_8859_1).stripTrailing();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}

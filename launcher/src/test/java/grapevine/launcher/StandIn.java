package grapevine.launcher;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Stands in for the three parts. It answers what the launcher asks, and starts in an instant. */
final class StandIn {
  static final int CLIENT_EXIT_CODE = 5;

  private StandIn() {}

  public static void main(String[] arguments) throws IOException {
    List<String> words = List.of(arguments);
    System.out.println("started with " + String.join(" ", words));
    if (words.contains("--listen")) {
      serve(words);
    } else if (words.get(0).equals("order")) {
      System.exit(CLIENT_EXIT_CODE);
    }
  }

  private static void serve(List<String> words) throws IOException {
    String replicas =
        words.contains("--replicas") ? words.get(words.indexOf("--replicas") + 1) : "";
    String entries =
        replicas.replaceAll("(rm\\d+)=[^,]*", "{\"name\":\"$1\",\"status\":\"ACTIVE\"}");
    String body = "{\"leader\":\"rm1\",\"replicaManagers\":[" + entries + "]}";
    String answer = "HTTP/1.0 200 OK\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
    int port = URI.create("http://" + words.get(words.indexOf("--listen") + 1)).getPort();
    ServerSocket server = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
    // At its exit, the JVM would wait 300 ms for a thread that is still in accept.
    Runtime.getRuntime().addShutdownHook(new Thread(() -> close(server)));
    while (!server.isClosed()) {
      try (Socket socket = server.accept()) {
        skipRequest(socket);
        socket.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));
      } catch (SocketException gone) {
        // The launcher has only tried the port, or this process is ending.
      }
    }
  }

  private static void skipRequest(Socket socket) throws IOException {
    BufferedReader request =
        new BufferedReader(
            new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
    String line = request.readLine();
    while (line != null && !line.isEmpty()) {
      line = request.readLine();
    }
  }

  private static void close(ServerSocket server) {
    try {
      server.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

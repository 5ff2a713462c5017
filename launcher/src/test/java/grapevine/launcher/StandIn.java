package grapevine.launcher;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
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
    byte[] answer =
        ("{\"leader\":\"rm1\",\"replicaManagers\":[" + entries + "]}")
            .getBytes(StandardCharsets.UTF_8);
    URI address = URI.create("http://" + words.get(words.indexOf("--listen") + 1));
    HttpServer server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), address.getPort()), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, answer.length);
          exchange.getResponseBody().write(answer);
          exchange.close();
        });
    server.start();
  }
}

package grapevine.serve;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.sun.net.httpserver.HttpServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.NullMarked;

/** Receives a shop's webhooks, push messages and emails, and counts them by their address. */
@NullMarked
final class Outside implements AutoCloseable {
  private static final InetAddress HERE = InetAddress.getLoopbackAddress();

  private final HttpServer web = HttpServer.create(new InetSocketAddress(HERE, 0), 0);
  private final ServerSocket mail = new ServerSocket(0, 0, HERE);
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<String> received = new CopyOnWriteArrayList<>();

  Outside() throws IOException {
    web.createContext(
        "/",
        exchange -> {
          exchange.getRequestBody().readAllBytes();
          received.add(url(exchange.getRequestURI().getPath().substring(1)));
          exchange.sendResponseHeaders(201, -1);
          exchange.close();
        });
    web.start();
    threads.execute(this::acceptMail);
  }

  String webAddress() {
    return HERE.getHostAddress() + ":" + web.getAddress().getPort();
  }

  String url(String name) {
    return "http://" + webAddress() + "/" + name;
  }

  void becomeMailServer(Caller operator) throws Exception {
    String server = "{'host':'%s','port':%d,'encryption':'NONE'}";
    operator.done("PUT /v1/office/mail-server", server, HERE.getHostAddress(), mail.getLocalPort());
    operator.done(
        "PUT /v1/settings", "{'publicUrl':'https://example.org','mailFrom':'shop@example.org'}");
  }

  /**
   * @param address a {@link #url} or an email address
   */
  int count(String address) {
    return Collections.frequency(received, address);
  }

  @Override
  public void close() throws IOException {
    web.stop(0);
    mail.close();
    threads.shutdownNow();
  }

  private void acceptMail() {
    try {
      while (true) {
        Socket socket = mail.accept();
        threads.execute(() -> takeMail(socket));
      }
    } catch (IOException e) {
      // The test has closed the socket.
    }
  }

  private void takeMail(Socket socket) {
    try (socket) {
      BufferedReader in =
          new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
      PrintStream out = new PrintStream(socket.getOutputStream(), true, US_ASCII);
      out.print("220 ready\r\n");
      String recipient = "";
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        if (line.startsWith("RCPT")) {
          recipient = line.replaceAll(".*<|>.*", "");
        } else if (line.equals("DATA")) {
          out.print("354 go on\r\n");
          while (line != null && !line.equals(".")) {
            line = in.readLine();
          }
          received.add(recipient);
        }
        out.print("QUIT".equals(line) ? "221 bye\r\n" : "250 ok\r\n");
      }
    } catch (IOException e) {
      // The test has stopped the shop.
    }
  }
}

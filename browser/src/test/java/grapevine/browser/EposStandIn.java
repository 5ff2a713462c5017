package grapevine.browser;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.jspecify.annotations.NullMarked;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/**
 * An Epson on the shop's network, written from the ePOS-Print XML User's Manual: its elements
 * image, pulse, cut and response. It turns what it receives back into pictures.
 */
@NullMarked
final class EposStandIn implements AutoCloseable {
  /** With the manual's error code and status bits. */
  enum State {
    READY("", 0x2),
    OFF("", 0),
    COVER_OPEN("EPTR_COVER_OPEN", 0x28),
    NO_PAPER("EPTR_REC_EMPTY", 0x80008);

    private final String code;
    private final int status;

    State(String code, int status) {
      this.code = code;
      this.status = status;
    }
  }

  private static final String EPOS = "http://www.epson-pos.com/schemas/2011/03/epos-print";
  private static final String SOAP = "http://schemas.xmlsoap.org/soap/envelope/";
  private static final String ANSWER =
      """
      <?xml version="1.0" encoding="utf-8"?><s:Envelope xmlns:s="%s"><s:Body>\
      <response success="%s" code="%s" status="%d" battery="0" xmlns="%s"/></s:Body></s:Envelope>""";

  /** A TM-T88 on paper of 80 mm, which is narrower than most. */
  private static final int DOTS_MAX = 512;

  final List<Paper> tickets = new CopyOnWriteArrayList<>();

  /** How many of the next tickets are printed without an answer. */
  final AtomicInteger answersToLose = new AtomicInteger();

  volatile State state = State.READY;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

  EposStandIn() throws IOException {
    server.createContext("/cgi-bin/epos/service.cgi", this::handle);
    // A browser that tries https holds a thread until it gives up.
    server.setExecutor(threads);
    server.start();
  }

  String address() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  /** Closing an exchange without an answer drops the connection. */
  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      State now = state;
      if (now == State.OFF) {
        return;
      }
      exchange.getResponseHeaders().add("Access-Control-Allow-Origin", "*");
      // A browser silently repeats a request that gets no answer on a connection that it has used
      // before.
      exchange.getResponseHeaders().add("Connection", "close");
      if (exchange.getRequestMethod().equals("OPTIONS")) {
        exchange
            .getResponseHeaders()
            .add("Access-Control-Allow-Headers", "Content-Type, If-Modified-Since, SOAPAction");
        exchange.sendResponseHeaders(200, -1);
        return;
      }
      int before = tickets.size();
      String code =
          !String.valueOf(exchange.getRequestURI().getQuery()).contains("devid=local_printer")
              ? "DeviceNotFound"
              : now == State.READY ? print(exchange) : now.code;
      if (tickets.size() > before
          && answersToLose.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
        return;
      }
      byte[] answer =
          ANSWER.formatted(SOAP, code.isEmpty(), code, now.status, EPOS).getBytes(UTF_8);
      exchange.getResponseHeaders().add("Content-Type", "text/xml; charset=utf-8");
      exchange.sendResponseHeaders(200, answer.length);
      exchange.getResponseBody().write(answer);
    }
  }

  /** Returns the error code, which is empty after a success. */
  private String print(HttpExchange exchange) throws IOException {
    try {
      Element envelope =
          DocumentBuilderFactory.newDefaultNSInstance()
              .newDocumentBuilder()
              .parse(exchange.getRequestBody())
              .getDocumentElement();
      Node document = envelope.getElementsByTagNameNS(EPOS, "epos-print").item(0);
      require(SOAP.equals(envelope.getNamespaceURI()) && document != null);
      boolean opensDrawer = false;
      Paper uncut = null;
      for (Node node = document.getFirstChild();
          node instanceof Element command;
          node = node.getNextSibling()) {
        switch (command.getLocalName()) {
          case "pulse" -> opensDrawer = true;
          case "image" -> uncut = image(command, opensDrawer);
          case "cut" -> {
            if (uncut != null) {
              tickets.add(uncut);
            }
          }
          default -> require(false);
        }
      }
      return "";
    } catch (SAXException | ParserConfigurationException | IllegalArgumentException e) {
      return "SchemaError";
    }
  }

  private static Paper image(Element image, boolean opensDrawer) {
    int width = Integer.parseInt(image.getAttribute("width"));
    int height = Integer.parseInt(image.getAttribute("height"));
    byte[] bits = Base64.getDecoder().decode(image.getTextContent());
    require(
        width % 8 == 0
            && width <= DOTS_MAX
            && height <= 65_535
            && bits.length == width / 8 * height);
    return new Paper(width, bits, opensDrawer);
  }

  private static void require(boolean isValid) {
    if (!isValid) {
      throw new IllegalArgumentException("not valid ePOS-Print XML");
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}

package grapevine.client.ticket;

import grapevine.common.HostPort;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** The destination of printed tickets: a network printer, a printer device or a file. */
public interface PrinterPort {
  /** Hands one ticket over. After a failure, the printer may have a part of it. */
  void send(byte[] ticket) throws IOException;

  /** As in "the printer at 192.168.1.50:9100". */
  String name();

  /**
   * Reads HOST:PORT or a path. A mistyped address is refused, because it would become a file.
   *
   * @throws IllegalArgumentException with advice
   */
  static PrinterPort of(String text) {
    if (text.matches("[^/\\\\]*:[^/\\\\]*|[0-9]+(\\.[0-9]+){3}|[a-z]+://.*")) {
      return new Network(address(text), Duration.ofSeconds(2));
    }
    Path path = Path.of(text);
    boolean isFine =
        Files.exists(path)
            ? Files.isWritable(path) && !Files.isDirectory(path)
            : !Local.isDevice(path) && Files.isDirectory(path.toAbsolutePath().getParent());
    if (!isFine) {
      throw new IllegalArgumentException(
          "cannot write to " + text + ": name the printer's device, its HOST:9100, or a file");
    }
    return new Local(path);
  }

  private static HostPort address(String text) {
    String advice = text + " is not a printer's address: write it like 192.168.1.50:9100";
    HostPort address;
    try {
      address = HostPort.parse(text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(advice, e);
    }
    if (address.port() == 0) {
      throw new IllegalArgumentException(advice);
    }
    return address;
  }

  /**
   * Thrown when the printer resets the connection after the whole ticket was sent. The ticket may
   * have been printed.
   */
  final class ConnectionReset extends IOException {
    private static final long serialVersionUID = 1L;

    ConnectionReset(IOException cause) {
      super("it closed the connection", cause);
    }
  }

  /**
   * A network printer. Each ticket uses a new connection, because many printers accept only one
   * connection and a till may share the printer.
   *
   * @param closeMax how long to wait for the printer to close its end
   */
  record Network(HostPort address, Duration closeMax) implements PrinterPort {
    private static final int CONNECT_MILLIS = 5_000;

    private static final int ANSWER_BYTES_MAX = 1_024;

    @Override
    public void send(byte[] ticket) throws IOException {
      try (Socket socket = new Socket()) {
        socket.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_MILLIS);
        socket.getOutputStream().write(ticket);
        awaitEnd(socket);
      } catch (UnknownHostException e) {
        throw new IOException("unknown host name", e);
      }
    }

    /** A printer that drops the ticket resets the connection, and only a read shows that. */
    private void awaitEnd(Socket socket) throws IOException {
      socket.setSoTimeout((int) closeMax.toMillis());
      try {
        socket.shutdownOutput();
        socket.getInputStream().readNBytes(ANSWER_BYTES_MAX);
      } catch (SocketTimeoutException e) {
        // Some printers never close their end.
      } catch (IOException e) {
        throw new ConnectionReset(e);
      }
    }

    @Override
    public String name() {
      return "the printer at " + address;
    }
  }

  /** A printer device, or a file that tickets are written to. */
  record Local(Path path) implements PrinterPort {
    @Override
    public void send(byte[] ticket) throws IOException {
      // The device of an unplugged printer is gone, and a file must not take its place.
      if (isDevice(path) && !Files.exists(path)) {
        throw new IOException("it is unplugged or switched off");
      }
      try (OutputStream out = new FileOutputStream(path.toFile(), true)) {
        out.write(ticket);
      }
    }

    @Override
    public String name() {
      return (isDevice(path) ? "the printer " : "the file ") + path;
    }

    private static boolean isDevice(Path path) {
      Path whole = path.toAbsolutePath().normalize();
      return whole.startsWith("/dev") && !whole.startsWith("/dev/shm");
    }
  }
}

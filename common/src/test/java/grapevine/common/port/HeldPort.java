package grapevine.common.port;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;

/**
 * A port of 127.0.0.1 at which nobody listens. The system gives it to no other program until this
 * is closed.
 */
public final class HeldPort implements AutoCloseable {
  private final Socket socket = new Socket();

  /** Holds any free port. */
  public HeldPort() {
    this(0);
  }

  /** Holds the port of a server that has just stopped. */
  public HeldPort(int port) {
    try {
      // The server's last connections may still have the port.
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    } catch (IOException e) {
      close();
      throw new UncheckedIOException(e);
    }
  }

  public int number() {
    return socket.getLocalPort();
  }

  public String address() {
    return "127.0.0.1:" + number();
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

package grapevine.common.port;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.SocketFactory;

/** Makes sockets that can reach one port on loopback and nothing else, whatever a client asks. */
public final class OnePort extends SocketFactory {
  private final InetSocketAddress allowed;
  private final List<SocketAddress> asked = new CopyOnWriteArrayList<>();

  public OnePort(int port) {
    allowed = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  /** All that a client has tried to connect to. */
  public List<SocketAddress> asked() {
    return List.copyOf(asked);
  }

  @Override
  public Socket createSocket() {
    return new Socket() {
      @Override
      public void connect(SocketAddress target, int timeoutMillis) throws IOException {
        asked.add(target);
        if (!target.equals(allowed)) {
          throw new ConnectException("a test may only call " + allowed);
        }
        super.connect(target, timeoutMillis);
      }
    };
  }

  @Override
  public Socket createSocket(String host, int port) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress local, int localPort) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Socket createSocket(InetAddress host, int port) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
    throw new UnsupportedOperationException();
  }
}

package grapevine.replica.mail;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;
import okio.AsyncTimeout;

/**
 * Gives Angus Mail one socket, and closes it when an overall deadline passes. The library's own
 * timeouts apply to each read separately, so a slow mail server could block a delivery attempt
 * forever.
 */
final class DeadlineSocket extends SocketFactory implements AutoCloseable {
  private final Socket socket = new Socket();
  private volatile boolean isOver;
  private final AsyncTimeout timeout =
      new AsyncTimeout() {
        @Override
        protected void timedOut() {
          isOver = true;
          closeSocket();
        }
      };

  DeadlineSocket(Duration patience) {
    timeout.timeout(patience.toMillis(), TimeUnit.MILLISECONDS);
    timeout.enter();
  }

  boolean isOver() {
    return isOver;
  }

  boolean hasConnected() {
    return socket.isConnected();
  }

  @Override
  public Socket createSocket() {
    return socket;
  }

  @Override
  public Socket createSocket(String host, int port) {
    throw connectsItself();
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress from, int fromPort) {
    throw connectsItself();
  }

  @Override
  public Socket createSocket(InetAddress host, int port) {
    throw connectsItself();
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress from, int fromPort) {
    throw connectsItself();
  }

  @Override
  public void close() {
    timeout.exit();
    closeSocket();
  }

  private void closeSocket() {
    try {
      socket.close();
    } catch (IOException e) {
      // Nothing more is read from it.
    }
  }

  private static UnsupportedOperationException connectsItself() {
    return new UnsupportedOperationException("Angus Mail connects the socket itself");
  }
}

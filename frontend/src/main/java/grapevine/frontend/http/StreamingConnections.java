package grapevine.frontend.http;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.ServerConnector;

/**
 * Counts the open event streams of each connection; an HTTP/2 connection can have several.
 * Thread-safe.
 */
final class StreamingConnections {
  private final Map<EndPoint, Integer> open = new ConcurrentHashMap<>();

  /** The open streams of the server that received the request. */
  static StreamingConnections of(Request request) {
    ServerConnector connector = (ServerConnector) request.getConnectionMetaData().getConnector();
    return connector.getBean(StreamingConnections.class);
  }

  /** The end of the connection that a request came by, below TLS. */
  static EndPoint endPointOf(Request request) {
    EndPoint endPoint = request.getConnectionMetaData().getConnection().getEndPoint();
    return endPoint instanceof EndPoint.Wrapper tls ? tls.unwrap() : endPoint;
  }

  void add(EndPoint endPoint) {
    open.merge(endPoint, 1, Integer::sum);
  }

  void remove(EndPoint endPoint) {
    open.computeIfPresent(endPoint, (same, streams) -> streams == 1 ? null : streams - 1);
  }

  boolean has(EndPoint endPoint) {
    return open.containsKey(endPoint);
  }
}

package grapevine.client.endtoend;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * Ports for processes that cannot choose their own. The system gives other tests higher ports, so
 * none of them takes these before the processes do.
 */
final class FreePorts {
  private FreePorts() {}

  /** Returns a port to which each of these offsets can be added to get a free one. */
  static int base(int... offsets) {
    return IntStream.generate(() -> ThreadLocalRandom.current().nextInt(14_000, 18_000))
        .filter(base -> IntStream.of(offsets).allMatch(offset -> isFree(base + offset)))
        .findFirst()
        .orElseThrow();
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }
}

package grapevine.client.endtoend;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A proxy between the members and a mail server. It stalls the first mail just before its final
 * dot, and reports which member was sending it.
 */
final class SmtpRelay implements Closeable {
  private final int serverPort;
  private final CompletableFuture<StalledMail> held = new CompletableFuture<>();
  private final List<Closeable> sockets = new CopyOnWriteArrayList<>();

  /**
   * @param text all that the member has sent
   */
  record StalledMail(String member, String text) {}

  private interface IoAction {
    void run() throws IOException;
  }

  SmtpRelay(int serverPort) {
    this.serverPort = serverPort;
  }

  CompletableFuture<StalledMail> held() {
    return held;
  }

  int portFor(String member) {
    try {
      ServerSocket listening = kept(new ServerSocket(0, 10, InetAddress.getLoopbackAddress()));
      inThread(
          () -> {
            while (!listening.isClosed()) {
              Socket client = kept(listening.accept());
              Socket server = kept(new Socket(listening.getInetAddress(), serverPort));
              inThread(() -> server.getInputStream().transferTo(client.getOutputStream()));
              inThread(() -> pass(member, client, server));
            }
          });
      return listening.getLocalPort();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    for (Closeable socket : sockets) {
      socket.close();
    }
  }

  private void pass(String member, Socket client, Socket server) throws IOException {
    BufferedReader in =
        new BufferedReader(
            new InputStreamReader(client.getInputStream(), StandardCharsets.ISO_8859_1));
    StringBuilder text = new StringBuilder();
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      if (line.equals(".") && held.complete(new StalledMail(member, text.toString()))) {
        return;
      }
      text.append(line).append('\n');
      server.getOutputStream().write((line + "\r\n").getBytes(StandardCharsets.ISO_8859_1));
    }
  }

  private <T extends Closeable> T kept(T socket) {
    sockets.add(socket);
    return socket;
  }

  private static void inThread(IoAction work) {
    RunningCluster.OWN_THREAD.execute(
        () -> {
          try {
            work.run();
          } catch (IOException e) {
            // One side has closed its socket.
          }
        });
  }
}

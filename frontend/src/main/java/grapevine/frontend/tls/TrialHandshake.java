package grapevine.frontend.tls;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/**
 * Starts a TLS handshake in memory to check that Java will serve a certificate; Java refuses if the
 * key is too weak. The trial handshake also loads the classes that the first customer would
 * otherwise wait for.
 */
final class TrialHandshake {
  private static final int STEPS_MAX = 1_000;
  private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

  private final SSLEngine client;
  private final SSLEngine server;
  private final ByteBuffer toServer;
  private final ByteBuffer toClient;

  private TrialHandshake(SSLEngine client, SSLEngine server) {
    this.client = client;
    this.server = server;
    toServer = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
    toClient = ByteBuffer.allocate(server.getSession().getPacketBufferSize());
  }

  static void with(SslContextFactory.Server contexts)
      throws GeneralSecurityException, SSLException {
    SSLContext trusting = SSLContext.getInstance("TLS");
    trusting.init(null, SslContextFactory.TRUST_ALL_CERTS, null);
    SSLEngine client = trusting.createSSLEngine();
    client.setUseClientMode(true);
    SSLEngine server = contexts.newSSLEngine();
    server.setUseClientMode(false);
    new TrialHandshake(client, server).run();
  }

  private void run() throws SSLException {
    client.beginHandshake();
    server.beginHandshake();
    for (int step = 0; step < STEPS_MAX; step++) {
      boolean isClientDone = isDone(client, toClient, toServer);
      if (isDone(server, toServer, toClient) && isClientDone) {
        return;
      }
    }
    throw new SSLException("the test TLS handshake did not finish");
  }

  /** Takes one step, if there is one. */
  private static boolean isDone(SSLEngine engine, ByteBuffer in, ByteBuffer out)
      throws SSLException {
    HandshakeStatus status = engine.getHandshakeStatus();
    if (status == HandshakeStatus.NEED_TASK) {
      engine.getDelegatedTask().run();
    } else if (status == HandshakeStatus.NEED_WRAP) {
      engine.wrap(NOTHING, out);
    } else if (status == HandshakeStatus.NEED_UNWRAP
        || status == HandshakeStatus.NEED_UNWRAP_AGAIN
        // A client that is done must still read the session tickets, or the server cannot finish.
        || in.position() > 0) {
      in.flip();
      engine.unwrap(in, ByteBuffer.allocate(engine.getSession().getApplicationBufferSize()));
      in.compact();
    }
    return status == HandshakeStatus.NOT_HANDSHAKING;
  }
}

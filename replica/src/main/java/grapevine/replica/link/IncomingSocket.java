package grapevine.replica.link;

import grapevine.common.codec.MalformedMessageException;
import grapevine.common.link.LinkCodec;
import grapevine.common.link.LinkCounters;
import grapevine.common.link.LinkMessage;
import grapevine.common.link.LinkSender;
import grapevine.common.tls.ProcessIdentity;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.eclipse.jetty.websocket.api.Callback;
import org.eclipse.jetty.websocket.api.Session;
import org.eclipse.jetty.websocket.api.StatusCode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The WebSocket of an {@link IncomingLink}. If the other end reads so slowly that {@link
 * #WAITING_BYTES_MAX} bytes are queued for it, the link is closed. The front end or peer then
 * reconnects and repeats its calls.
 */
@NullMarked
public final class IncomingSocket
    implements Session.Listener.AutoDemanding, LinkSender.Listener, IncomingLink.Transport {
  static final int WAITING_BYTES_MAX = 32 << 20;
  private static final Logger LOG = LoggerFactory.getLogger(IncomingSocket.class);

  private record Open(Session session, LinkSender sender) {}

  private final LinkCounters counters;
  private final IncomingLink link;
  private volatile @Nullable Open open;

  /**
   * @param level the feature level that the other end knows
   * @param identity whom its certificate names; empty if the link is not encrypted
   */
  public IncomingSocket(
      IncomingLinks owner,
      IncomingLink.Listener listener,
      int level,
      Optional<ProcessIdentity> identity) {
    counters = owner.counters();
    link = new IncomingLink(this, owner, listener, level, identity);
  }

  @Override
  public void onWebSocketOpen(Session session) {
    open = new Open(session, new LinkSender(session, counters, WAITING_BYTES_MAX, this));
    link.opened();
  }

  @Override
  public void onWebSocketBinary(ByteBuffer frame, Callback callback) {
    counters.received(frame.remaining());
    try {
      link.received(LinkCodec.decode(frame));
      callback.succeed(); // Asks for the next frame: not before this one is queued.
    } catch (MalformedMessageException e) {
      LOG.warn("link from {} sent a malformed frame and is closed: {}", remote(), e.getMessage());
      callback.succeed();
      link.close(StatusCode.BAD_PAYLOAD, "malformed frame");
    }
  }

  @Override
  public void onWebSocketText(String text) {
    LOG.warn("link from {} sent text and is closed", remote());
    link.close(StatusCode.BAD_DATA, "binary frames only");
  }

  @Override
  public void onWebSocketError(Throwable cause) {
    LOG.debug("link from {} failed: {}", remote(), cause.toString());
  }

  @Override
  public void onWebSocketClose(int status, String reason, Callback callback) {
    open().sender.close();
    link.ended();
    callback.succeed();
  }

  @Override
  public void overflowed() {
    LOG.warn("link from {} reads too slowly and was disconnected", remote());
    link.cut();
  }

  @Override
  public void failed(Throwable cause) {
    LOG.debug("cannot send a frame on the link from {}: {}", remote(), cause.toString());
    link.cut();
  }

  @Override
  public void send(List<? extends LinkMessage> messages) {
    open().sender.send(messages);
  }

  @Override
  public void close(int status, String reason) {
    open().sender.close();
    open().session.close(status, reason, Callback.NOOP);
  }

  @Override
  public void cut() {
    open().sender.close();
    open().session.disconnect();
  }

  @Override
  public String remote() {
    return String.valueOf(open().session.getRemoteSocketAddress());
  }

  private Open open() {
    return Objects.requireNonNull(open);
  }
}

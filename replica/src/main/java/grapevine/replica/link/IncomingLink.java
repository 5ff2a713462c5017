package grapevine.replica.link;

import grapevine.common.link.LinkMessage;
import grapevine.common.tls.ProcessIdentity;
import grapevine.replica.input.Caller;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import org.eclipse.jetty.websocket.api.StatusCode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A link that a front end or a peer has opened to this replica manager. */
public final class IncomingLink implements Caller {
  private static final Logger LOG = LoggerFactory.getLogger(IncomingLink.class);

  /** Gets what arrives on the links. Called on the transports' threads, so it must not block. */
  public interface Listener {
    void opened(IncomingLink connection);

    void received(IncomingLink connection, List<LinkMessage> messages);
  }

  /** Carries the messages to the other end. No method blocks. */
  interface Transport {
    void send(List<? extends LinkMessage> messages);

    /** Drops the messages that wait, as {@link #cut} does. */
    void close(int status, String reason);

    void cut();

    /** Whether the other end is in this process. */
    default boolean isLocal() {
      return false;
    }

    /** For the log. */
    String remote();
  }

  private final Transport transport;
  private final IncomingLinks owner;
  private final Listener listener;
  private final int level;
  private final Optional<ProcessIdentity> identity;
  private volatile boolean isGreeted;
  private volatile boolean isPeer;
  private volatile boolean isWatching;
  private volatile String frontEnd = "";
  private final LongAdder calls = new LongAdder();

  /**
   * @param level the feature level that the other end knows
   * @param identity whom its certificate names; empty if the link is not encrypted
   */
  IncomingLink(
      Transport transport,
      IncomingLinks owner,
      Listener listener,
      int level,
      Optional<ProcessIdentity> identity) {
    this.transport = transport;
    this.owner = owner;
    this.listener = listener;
    this.level = level;
    this.identity = identity;
  }

  /** The transport is ready to send. */
  void opened() {
    if (owner.admit(this)) {
      listener.opened(this);
      isGreeted = true;
    } else {
      close(StatusCode.TRY_AGAIN_LATER, "too many links are open");
    }
  }

  void received(List<LinkMessage> messages) {
    listener.received(this, messages);
  }

  /** The transport has ended by itself. */
  void ended() {
    owner.forget(this);
  }

  /** The feature level that the other end knows. */
  public int level() {
    return level;
  }

  /** Whom the other end's certificate names; empty if the link is not encrypted. */
  public Optional<ProcessIdentity> identity() {
    return identity;
  }

  /** Whether gossip has arrived on this link. Peers get no status. */
  boolean isPeer() {
    return isPeer;
  }

  boolean isLocal() {
    return transport.isLocal();
  }

  /** Whether the listener has sent its first messages. */
  boolean isGreeted() {
    return isGreeted;
  }

  public void markPeer() {
    isPeer = true;
  }

  /** Whether the front end wants to hear of changes. */
  boolean isWatching() {
    return isWatching;
  }

  public void watch(boolean isOn) {
    isWatching = isOn;
  }

  /** The other end is the front end with this name. */
  public void isOf(String name) {
    frontEnd = name;
  }

  /** The name of the front end; empty if it is not known yet, and for a peer. */
  @Override
  public String name() {
    return frontEnd;
  }

  public void countCall() {
    calls.increment();
  }

  /** The number of calls that have arrived on this link. */
  long calls() {
    return calls.sum();
  }

  @Override
  public void send(List<? extends LinkMessage> messages) {
    transport.send(messages);
  }

  /** Closes the link, because the other end has sent what it may not send. */
  public void refuse(String reason) {
    LOG.warn("link from {} is closed: {}", transport.remote(), reason);
    close(StatusCode.POLICY_VIOLATION, reason);
  }

  /** Closes the link with a reason. Messages that wait to be sent are dropped. */
  void close(int status, String reason) {
    ended();
    transport.close(status, reason);
  }

  /** Ends the connection without a reason. */
  void cut() {
    ended();
    transport.cut();
  }
}

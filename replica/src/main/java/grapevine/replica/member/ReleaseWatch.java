package grapevine.replica.member;

import grapevine.common.link.LinkMessage;
import grapevine.common.release.ClusterLevel;
import grapevine.common.release.FeatureLevel;
import grapevine.common.release.LevelRise;
import grapevine.common.release.ProcessRelease;
import grapevine.common.tls.ClusterTls;
import grapevine.ordering.cluster.RaiseLevel;
import grapevine.protocol.Member;
import grapevine.protocol.ReplicaReport;
import grapevine.replica.input.Arrival;
import grapevine.replica.input.CoreView;
import grapevine.replica.input.InputQueue;
import grapevine.replica.link.FrontEndDirectory;
import grapevine.replica.link.IncomingLinks;
import grapevine.replica.link.PeerLinks;
import grapevine.replica.process.Stopping;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends this process's release to peers and front ends once a second, and receives theirs. Raises
 * the cluster's feature level as soon as all of them know the higher one (R26). Closes the links of
 * processes that may no longer take part.
 */
public final class ReleaseWatch implements AutoCloseable {
  private static final long INTERVAL_MILLIS = 1000;

  private static final Logger LOG = LoggerFactory.getLogger(ReleaseWatch.class);

  private final ProcessRelease mine;
  private final ClusterTls tls;
  private final ClusterLevel level;
  private final IntSupplier executed;
  private final CoreView view;
  private final InputQueue queue;
  private final PeerLinks peers;
  private final FrontEndDirectory frontEnds;
  private final IncomingLinks connections;
  private final Retirement retirement;
  private final LevelRise rise = new LevelRise();
  private final Thread thread;
  private int told = FeatureLevel.FIRST;
  private volatile boolean isStopping;

  /**
   * @param executed returns the agreed level that the database here has
   */
  public ReleaseWatch(
      ClusterTls tls,
      IntSupplier executed,
      CoreView view,
      InputQueue queue,
      PeerLinks peers,
      FrontEndDirectory frontEnds,
      IncomingLinks connections,
      Retirement retirement) {
    this.tls = tls;
    this.level = tls.level();
    String name = tls.me().name();
    this.mine = new ProcessRelease(name, ProcessRelease.HERE, level.known());
    this.executed = executed;
    this.view = view;
    this.queue = queue;
    this.peers = peers;
    this.frontEnds = frontEnds;
    this.connections = connections;
    this.retirement = retirement;
    this.thread = new Thread(this::run, name + "-releases");
    thread.setDaemon(true);
  }

  public void start() {
    thread.start();
  }

  @Override
  public void close() {
    isStopping = true;
    thread.interrupt();
    Stopping.await(thread);
  }

  public LinkMessage.Releases message() {
    return new LinkMessage.Releases(
        mine, executed.getAsInt(), frontEnds.releases(System.nanoTime()));
  }

  /** Can be called on any thread. */
  public void heard(LinkMessage.Releases told) {
    if (told.agreed() == 0) {
      frontEnds.runs(told.sender());
    } else {
      level.learn(told.agreed());
      note(told);
    }
  }

  private void run() {
    try {
      while (!isStopping) {
        look();
        TimeUnit.MILLISECONDS.sleep(INTERVAL_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void look() {
    if (level.agreed() > told) {
      told = level.agreed();
      LOG.info("the cluster has agreed on feature level {}", told);
    }
    connections.refuseOutdated(tls);
    retirement.look();
    LinkMessage.Releases message = message();
    peers.tell(message);
    connections.sendToFrontEnds(message, LinkMessage.Releases.LEVEL);
    note(message);
    propose();
  }

  private synchronized void note(LinkMessage.Releases told) {
    int all = told.sender().level();
    for (ProcessRelease frontEnd : told.frontEnds()) {
      all = Math.min(all, frontEnd.level());
    }
    rise.heard(told.sender().process(), all, nowMillis());
  }

  // Only the first active member proposes, so that the forced sequence gets the command only once.
  private synchronized void propose() {
    ReplicaReport report = view.report();
    List<String> taking =
        report.members().stream().filter(Member::isIn).map(each -> each.id().name()).toList();
    boolean isFirst =
        report.members().stream()
            .filter(member -> member.state() == Member.State.ACTIVE)
            .findFirst()
            .filter(member -> member.id().equals(report.member()))
            .isPresent();
    taking.stream()
        .filter(name -> peers.state(name).filter(peer -> !peer.isUp()).isPresent())
        .forEach(rise::gone);
    rise.due(taking, executed.getAsInt(), nowMillis())
        .ifPresent(
            next -> {
              if (isFirst) {
                var unused = queue.offer(Arrival.proposal(new RaiseLevel(next).toUpdate()));
              }
            });
  }

  private static long nowMillis() {
    return System.nanoTime() / 1_000_000;
  }
}

package grapevine.replica.endpoint;

import grapevine.common.link.LinkMessage;
import grapevine.common.time.HostClock;
import grapevine.common.time.Scheduler;
import grapevine.common.tls.ProcessIdentity;
import grapevine.protocol.CallOutcome;
import grapevine.protocol.MemberId;
import grapevine.protocol.ReplicaCall;
import grapevine.protocol.ReplicaManagerInput;
import grapevine.protocol.ReplicaReply;
import grapevine.protocol.ReplicaStatus;
import grapevine.replica.chaos.LinkFaultInjector;
import grapevine.replica.forced.ForcedLogLifecycle;
import grapevine.replica.input.Caller;
import grapevine.replica.input.DiskSpaceMonitor;
import grapevine.replica.input.InputQueue;
import grapevine.replica.input.PublishedCoreState;
import grapevine.replica.input.QueuedInput;
import grapevine.replica.kitchen.KitchenJob;
import grapevine.replica.link.FrontEndDirectory;
import grapevine.replica.link.IncomingLink;
import grapevine.replica.link.PeerLinks;
import grapevine.replica.loop.QueryFastPath;
import grapevine.replica.loop.StandbyQueries;
import grapevine.replica.member.ReleaseMonitor;
import grapevine.replica.member.UpdateResubmission;
import grapevine.replica.status.ReplicaMetrics;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/**
 * Receives the messages that arrive on the links, and queues them for the event loop. Calls are
 * refused while the replica manager is OFFLINE or its queue is full, and updates are also refused
 * while disk space is low. Gossip is still accepted while calls are refused. The dispatcher runs on
 * the thread that reads all links, so it must not block.
 */
public final class LinkMessageDispatcher implements IncomingLink.Listener {
  private final InputQueue queue;
  private final QueryFastPath covered;
  private final StandbyQueries standbys;
  private final PublishedCoreState view;
  private final FrontEndDirectory frontEnds;
  private final ReleaseMonitor releases;
  private final KitchenJob kitchens;
  private final StatusBroadcast status;
  private final PeerLinks peers;
  private final ForcedLogLifecycle forced;
  private final UpdateResubmission resubmission;
  private final ReplicaMetrics metrics;
  private final DiskSpaceMonitor space;
  private final LinkFaultInjector chaos;
  private final HostClock clock;
  private final LongAdder updates = new LongAdder();
  private volatile boolean isOut;

  public LinkMessageDispatcher(
      InputQueue queue,
      QueryFastPath covered,
      PublishedCoreState view,
      FrontEndDirectory frontEnds,
      ReleaseMonitor releases,
      KitchenJob kitchens,
      StatusBroadcast status,
      PeerLinks peers,
      ForcedLogLifecycle forced,
      UpdateResubmission resubmission,
      ReplicaMetrics metrics,
      DiskSpaceMonitor space,
      LinkFaultInjector chaos,
      Scheduler scheduler) {
    this.clock = scheduler.clock();
    this.standbys =
        new StandbyQueries(
            scheduler.executor("standby"), clock, query -> admit(query.caller(), List.of(query)));
    this.queue = queue;
    this.covered = covered;
    this.view = view;
    this.frontEnds = frontEnds;
    this.releases = releases;
    this.kitchens = kitchens;
    this.status = status;
    this.peers = peers;
    this.forced = forced;
    this.resubmission = resubmission;
    this.metrics = metrics;
    this.space = space;
    this.chaos = chaos;
  }

  @Override
  public void opened(IncomingLink connection) {

    // A front end knows the level before it hears that calls are taken.
    LinkMessage current = status.message();
    connection.send(List.of(releases.message()));
    connection.send(List.of(current));
    status.wake();
  }

  /**
   * Called when the others have retired this member. From now on, it handles only the messages that
   * they need to agree on that.
   */
  public void refuseCalls() {
    isOut = true;
  }

  /** How many updates the front ends have sent. */
  public long updateCount() {
    return updates.sum();
  }

  @Override
  public void received(IncomingLink connection, List<LinkMessage> messages) {
    chaos.pass(peerOf(messages), messages, passed -> take(connection, passed));
  }

  // Only gossip and consensus messages name the peer that sent them. For others, this is empty.
  private static String peerOf(List<LinkMessage> messages) {
    for (LinkMessage message : messages) {
      if (message instanceof LinkMessage.PeerGossip gossip) {
        return gossip.gossip().sender().name();
      } else if (message instanceof LinkMessage.Consensus ordering) {
        return ordering.sender().name();
      }
    }
    return "";
  }

  private void take(IncomingLink connection, List<LinkMessage> messages) {
    long nowNanos = clock.nanos();
    List<QueuedInput> arrivals = new ArrayList<>(messages.size());
    // By call. A query that is cancelled in its own frame needs no timer.
    Map<Long, QueuedInput> toHold = new LinkedHashMap<>();
    Optional<ProcessIdentity> sender = connection.identity();
    for (LinkMessage message : messages) {
      if (sender.isPresent() && !LinkPermissions.maySend(sender.get(), message)) {
        connection.refuse(sender.get() + " sent a message that it is not permitted to send");
        return;
      }
      if (message instanceof LinkMessage.Call call) {
        connection.countCall();
        if (!(call.call() instanceof ReplicaCall.QueryCall)) {
          updates.increment();
        }
        arrivals.add(QueuedInput.call(call.call(), connection, nowNanos));
      } else if (message instanceof LinkMessage.Standby standby) {
        connection.countCall();
        QueuedInput query = QueuedInput.call(standby.query(), connection, nowNanos);
        if (covered.isTraced()) {
          arrivals.add(query);
        } else {
          toHold.put(standby.query().call(), query);
        }
      } else if (message instanceof LinkMessage.Cancel cancel) {
        if (toHold.remove(cancel.call()) == null) {
          standbys.cancel(connection, cancel.call());
        }
      } else if (message instanceof LinkMessage.Consensus ordering) {
        if (isKnown(ordering.sender())) {
          forced.received(ordering);
        }
      } else if (message instanceof LinkMessage.PeerGossip gossip && !isOut) {
        connection.markPeer();
        peers.heard(gossip.gossip());
        metrics.gossipReceived(gossip.gossip());
        arrivals.add(QueuedInput.gossip(gossip.gossip(), nowNanos));
      } else if (message instanceof LinkMessage.FrontEndReport report) {
        frontEnds.hear(report, connection.level(), nowNanos);
        connection.isOf(report.name());
      } else if (message instanceof LinkMessage.Releases told) {
        releases.heard(told);
      } else if (message instanceof LinkMessage.Kitchens connected) {
        kitchens.heard(connected);
      } else if (message instanceof LinkMessage.Watch watch) {
        connection.watch(watch.isOn());
      }
      // Only replica managers send replies, statuses and changes. They are ignored here.
    }
    for (QueuedInput query : toHold.values()) {
      if (!standbys.hold(query)) {
        arrivals.add(query);
      }
    }
    if (!arrivals.isEmpty()) {
      admit(connection, arrivals);
    }
  }

  /** Refuses calls, or passes them to the readers or the event loop. Gossip goes to the loop. */
  private void admit(Caller caller, List<QueuedInput> arrivals) {
    boolean isOffline =
        status.reported().current() == ReplicaStatus.OFFLINE
            || resubmission.isPending()
            || releases.isWaitingForFloor()
            || isOut;
    List<QueuedInput> forLoop = new ArrayList<>(arrivals.size());
    List<LinkMessage> replies = new ArrayList<>(0);
    for (QueuedInput arrival : arrivals) {
      if (!arrival.isCall()) {
        forLoop.add(arrival);
      } else if (isOffline) {
        replies.add(refused(arrival.call(), CallOutcome.OFFLINE));
      } else if (space.isShort() && !(arrival.call() instanceof ReplicaCall.QueryCall)) {
        replies.add(refused(arrival.call(), CallOutcome.DISK_FULL));
      } else if (!covered.take(arrival, replies)) {
        forLoop.add(arrival);
      }
    }
    for (QueuedInput arrival : queue.offerAll(forLoop)) {
      // Gossip that finds the queue full is lost; its sender repeats it.
      if (arrival.input() instanceof ReplicaManagerInput.Call call) {
        metrics.countBusy();
        replies.add(refused(call.call(), CallOutcome.BUSY));
      }
    }
    if (!replies.isEmpty()) {
      caller.send(replies);
    }
  }

  // Fenced members are known too, because they must agree to their own removal.
  private boolean isKnown(MemberId sender) {
    return view.report().members().stream().anyMatch(member -> member.id().equals(sender));
  }

  private LinkMessage refused(ReplicaCall call, CallOutcome outcome) {
    long lamport = view.report().lamport();
    ReplicaReply reply = ReplicaReply.refused(call, outcome, lamport);
    metrics.replied(reply);
    return new LinkMessage.Reply(reply);
  }
}

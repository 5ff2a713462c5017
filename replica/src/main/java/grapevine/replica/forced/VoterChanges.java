package grapevine.replica.forced;

import grapevine.protocol.MemberId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;

/**
 * While this member is the Raft leader, adds and removes voters one at a time until they match the
 * desired set. If one change of voters is impossible now, for example because the new member is
 * unreachable, the next change is tried first. Only one thread may call {@link #look}. Any thread
 * may call {@link #want} and {@link #wanted}.
 */
final class VoterChanges {
  private final RaftServer server;
  private final RaftServer.Division division;
  private final ClientId me;
  private final long handOverMillis;
  private volatile Set<RaftPeerId> wanted = Set.of();
  private CompletableFuture<RaftClientReply> underWay = CompletableFuture.completedFuture(null);
  private int turn;

  VoterChanges(
      RaftServer server, RaftServer.Division division, ClientId me, Duration handOverPatience) {
    this.server = server;
    this.division = division;
    this.me = me;
    this.handOverMillis = handOverPatience.toMillis();
  }

  void want(List<MemberId> voters) {
    Set<RaftPeerId> ids = new LinkedHashSet<>();
    voters.forEach(v -> ids.add(RaftPeerIds.id(v)));
    wanted = ids;
  }

  Set<RaftPeerId> wanted() {
    return wanted;
  }

  /** Starts the next change if one is needed. Must be called regularly. */
  void look() throws IOException {
    Set<RaftPeerId> target = wanted;
    if (target.isEmpty() || !division.getInfo().isLeaderReady() || !underWay.isDone()) {
      return;
    }
    RaftConfiguration configuration = division.getRaftConf();
    if (!configuration.getPreviousPeers().isEmpty()) {
      return;
    }
    Collection<RaftPeer> current = configuration.getCurrentPeers();
    List<RaftPeer> additions = new ArrayList<>();
    for (RaftPeerId id : target) {
      if (current.stream().noneMatch(p -> p.getId().equals(id))) {
        additions.add(RaftPeer.newBuilder().setId(id).build());
      }
    }
    List<RaftPeer> surplus = current.stream().filter(p -> !target.contains(p.getId())).toList();
    if (additions.isEmpty() && surplus.isEmpty()) {
      turn = 0;
      return;
    }
    step(current, additions, surplus);
  }

  /** Whether the wanted members are the voters. */
  boolean isSettled() {
    Collection<RaftPeer> current = division.getRaftConf().getCurrentPeers();
    Set<RaftPeerId> target = wanted;
    return current.size() == target.size()
        && current.stream().allMatch(peer -> target.contains(peer.getId()));
  }

  private void step(Collection<RaftPeer> current, List<RaftPeer> additions, List<RaftPeer> surplus)
      throws IOException {
    int choice = turn++ % (additions.size() + surplus.size());
    List<RaftPeer> next = new ArrayList<>(current);
    if (choice < additions.size()) {
      next.add(additions.get(choice));
      change(current, next);
      return;
    }
    RaftPeer leaving = surplus.get(choice - additions.size());
    if (leaving.getId().equals(division.getId())) {
      handOver(current);
    } else {
      next.remove(leaving);
      change(current, next);
    }
  }

  private void change(Collection<RaftPeer> current, List<RaftPeer> next) throws IOException {
    SetConfigurationRequest.Arguments arguments =
        SetConfigurationRequest.Arguments.newBuilder()
            .setServersInCurrentConf(List.copyOf(current))
            .setServersInNewConf(next)
            .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
            .build();
    underWay =
        server.setConfigurationAsync(
            new SetConfigurationRequest(
                me,
                division.getId(),
                division.getGroup().getGroupId(),
                CallId.getAndIncrement(),
                arguments));
  }

  /** A leader that must leave first hands over to another member, which then removes it. */
  private void handOver(Collection<RaftPeer> current) throws IOException {
    Set<RaftPeerId> target = wanted;
    List<RaftPeerId> heirs =
        current.stream().map(RaftPeer::getId).filter(target::contains).toList();
    if (!heirs.isEmpty()) {
      underWay = transferTo(heirs.get(turn % heirs.size()));
    }
  }

  private CompletableFuture<RaftClientReply> transferTo(RaftPeerId heir) throws IOException {
    return server.transferLeadershipAsync(
        new TransferLeadershipRequest(
            me,
            division.getId(),
            division.getGroup().getGroupId(),
            CallId.getAndIncrement(),
            heir,
            handOverMillis));
  }

  /** Gives up the leadership, for example because no majority answers. */
  void stepDown() throws IOException {
    CompletableFuture<?> unused = transferTo(null);
  }
}

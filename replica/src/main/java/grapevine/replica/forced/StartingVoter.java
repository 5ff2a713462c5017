package grapevine.replica.forced;

import grapevine.protocol.MemberId;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Votes for this member while Ratis refuses to. If a member opens its log in the middle of being
 * added or removed, Ratis keeps it in the state STARTING until a leader calls. But the others may
 * need its vote to elect that leader. In Raft, a member votes whatever its own configuration says.
 *
 * <p>The vote is kept in Ratis's own state and under its lock, so the two never vote differently in
 * one term. Ratis has no public methods for that.
 */
@NullMarked
final class StartingVoter {
  private static final int WAITING_MAX = 16;

  private record Request(MemberId from, RaftMessage message) {}

  private final RaftServer.Division division;
  private final RpcClient rpcClient;
  private final RaftTransport transport;
  private final Queue<Request> waiting = new ArrayBlockingQueue<>(WAITING_MAX);

  StartingVoter(RaftServer.Division division, RpcClient rpcClient, RaftTransport transport) {
    this.division = division;
    this.rpcClient = rpcClient;
    this.transport = transport;
  }

  /** Takes the message if it asks for a vote that Ratis would refuse. Never blocks. */
  boolean take(MemberId from, byte[] bytes) {
    if (!isStarting()) {
      return false;
    }
    try {
      RaftMessage message = RaftMessage.decode(bytes);
      return message.kind() == RaftMessage.Kind.VOTE && waiting.offer(new Request(from, message));
    } catch (IllegalArgumentException e) {
      // RpcDispatcher reports it.
      return false;
    }
  }

  /** Answers the requests that were taken. Waits for the disk. */
  void answer() throws IOException {
    for (Request next = waiting.poll(); next != null; next = waiting.poll()) {
      RequestVoteRequestProto request = RequestVoteRequestProto.parseFrom(next.message().body());
      RequestVoteReplyProto reply = vote(RaftPeerIds.id(next.from()), request);
      if (reply != null) {
        rpcClient.keepVote();
        transport.send(
            next.from(),
            RaftMessage.encode(
                RaftMessage.Kind.ANSWER, next.message().number(), reply.toByteArray()));
      }
    }
  }

  private boolean isStarting() {
    return division.getInfo().getLifeCycleState() == LifeCycle.State.STARTING;
  }

  private @Nullable RequestVoteReplyProto vote(
      RaftPeerId candidate, RequestVoteRequestProto request) throws IOException {
    RaftRpcRequestProto header = request.getServerRequest();
    if (!header.getRequestorId().equals(candidate.toByteString())
        || !header
            .getRaftGroupId()
            .getId()
            .equals(division.getGroup().getGroupId().toByteString())) {
      return null;
    }
    synchronized (division) {
      Object state = call(division, "getState");
      TermIndex last = (TermIndex) call(state, "getLastEntry");
      // Nobody becomes a voter with an empty log, so this one is either not needed or was lost.
      if (!isStarting() || last == null) {
        return null;
      }
      boolean isGranted =
          TermIndex.valueOf(request.getCandidateLastEntry()).compareTo(last) >= 0
              && request.getCandidateTerm() >= division.getInfo().getCurrentTerm()
              && (request.getPreVote() || grant(state, candidate, request.getCandidateTerm()));
      return RequestVoteReplyProto.newBuilder()
          .setServerReply(
              RaftRpcReplyProto.newBuilder()
                  .setRequestorId(header.getRequestorId())
                  .setReplyId(division.getId().toByteString())
                  .setRaftGroupId(header.getRaftGroupId())
                  .setSuccess(isGranted))
          .setTerm(division.getInfo().getCurrentTerm())
          .setLastEntry(last.toProto())
          .build();
    }
  }

  private static boolean grant(Object state, RaftPeerId candidate, long term) throws IOException {
    call(state, "updateCurrentTerm", term);
    Object votedFor = call(state, "getVotedFor");
    // Ratis reads "no vote" from its file as an empty id.
    if (votedFor != null && !votedFor.toString().isEmpty() && !votedFor.equals(candidate)) {
      return false;
    }
    call(state, "grantVote", candidate);
    call(state, "persistMetadata");
    return true;
  }

  private static Object call(Object target, String name, Object... arguments) throws IOException {
    Method method =
        Arrays.stream(target.getClass().getDeclaredMethods())
            .filter(m -> m.getName().equals(name) && m.getParameterCount() == arguments.length)
            .findFirst()
            .orElseThrow();
    method.setAccessible(true);
    try {
      return method.invoke(target, arguments);
    } catch (ReflectiveOperationException e) {
      throw new IOException("cannot vote: " + e.getCause(), e);
    }
  }
}

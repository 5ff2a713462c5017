package grapevine.replica.forced;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.NullMarked;

/**
 * Hands a leader's requests for a snapshot to Ratis. Each names the voters, because the entries
 * that the member skips may have changed them. Ratis stores those voters last, and does so even if
 * they are outdated. Only one thread may use this at a time, and no entries may be written
 * meanwhile.
 */
@NullMarked
record SnapshotRequests(RaftServer.Division division, RatisStateMachine machine) {
  InstallSnapshotReplyProto handle(InstallSnapshotRequestProto request) throws IOException {
    long voters = request.getLastRaftConfigurationLogEntryProto().getIndex();
    boolean isLate = isLate(request.getLeaderTerm(), voters);
    boolean isKnown =
        voters == division.getRaftConf().getLogEntryIndex() && machine.hasStoredVoters(voters);
    // The leader repeats its request, so the first stores the voters and the second skips entries.
    machine.allowJump(isKnown);
    return division
        .getRaftServer()
        .installSnapshot(
            isLate || isKnown
                ? request.toBuilder().clearLastRaftConfigurationLogEntryProto().build()
                : request);
  }

  /** Whether that leader has been replaced, or has sent newer voters since. */
  private boolean isLate(long leaderTerm, long votersIndex) {
    TermIndex last = division.getRaftLog().getLastEntryTermIndex();
    return leaderTerm < division.getInfo().getCurrentTerm()
        || (last != null
            && last.getTerm() == leaderTerm
            && votersIndex < division.getRaftConf().getLogEntryIndex());
  }
}

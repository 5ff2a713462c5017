package grapevine.simulator.world;

import grapevine.protocol.Effect;
import grapevine.protocol.ForcedCommand;
import grapevine.protocol.MemberId;
import grapevine.protocol.ReplicaCall;
import grapevine.protocol.ReplicaReply;
import grapevine.protocol.ReplicaReport;
import grapevine.protocol.ReplicaStatus;
import grapevine.protocol.Update;
import java.util.List;

/** What a machine sends: messages to other machines, and events to the forced log and operator. */
interface Transport {
  void gossip(String from, Effect.Send send);

  void call(FrontEndMachine from, String replica, ReplicaCall call);

  void reply(String from, PendingCalls.Origin to, ReplicaReply reply);

  void propose(String from, ForcedCommand command);

  /** A replica manager's process has started. Its disk has the forced log up to this index. */
  void started(String name, long executedIndex);

  void committed(ReplicaReport state);

  /** A replica manager's process has stopped because it is no longer a member. */
  void fenced(MemberId member, List<Update> own);

  /** Sends a report to every front end. */
  void report(String from, ReplicaStatus status, ReplicaReport report);
}

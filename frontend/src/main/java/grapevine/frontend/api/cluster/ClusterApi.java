package grapevine.frontend.api.cluster;

import grapevine.common.kitchen.Side;
import grapevine.common.link.LinkMessage.FrontEndReport;
import grapevine.frontend.api.TimestampsByMemberName;
import grapevine.frontend.api.WaitForFloor;
import grapevine.frontend.cluster.ClusterView;
import grapevine.frontend.cluster.FrontEndLoop;
import grapevine.frontend.http.ApiRequest;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.protocol.LastKnownReplicaState;
import grapevine.protocol.ReplicaStateReport;
import grapevine.protocol.ReplicaStatus;
import grapevine.protocol.VectorTimestamp;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/**
 * Reports the state of the cluster as this front end sees it, and whether this front end is ready
 * to serve requests. Operators, scripts and load balancers use these endpoints.
 */
record ClusterApi(
    FrontEndLoop loop, UnaryOperator<String> urlOfReplica, ClusterVisibility visibility) {
  private static final HexFormat HEX = HexFormat.of();

  /**
   * @param level the feature level that all processes have agreed on
   * @param answeredBy the name of this front end
   */
  record ClusterDocument(
      boolean converged,
      int level,
      String answeredBy,
      Machines machines,
      List<FrontEndDocument> frontEnds,
      List<ReplicaDocument> replicaManagers) {}

  /**
   * @param release null if the process has not reported it
   * @param level the highest feature level that it supports; null if not reported
   */
  record FrontEndDocument(
      String name, String url, Map<String, Long> timestamp, String release, Integer level) {}

  /** The state of one replica manager. The numbers are null if it has never reported. */
  record ReplicaDocument(
      String name,
      String url,
      ReplicaStatus status,
      Map<String, Long> valueTimestamp,
      Map<String, Long> replicaTimestamp,
      Integer logLength,
      Integer heldUpdates,
      Integer heldQueries,
      Long lastHeardMillis,
      String stateDigest,
      String release,
      Integer level) {}

  /** What a page needs to find another front end, and all that a real shop tells the public. */
  record FailOverDocument(
      int level, String answeredBy, List<FrontEnd> frontEnds, List<Replica> replicaManagers) {
    record FrontEnd(String name, String url) {}

    record Replica(String name, ReplicaStatus status) {}

    static FailOverDocument of(ClusterView view, String answeredBy) {
      return new FailOverDocument(
          view.level(),
          answeredBy,
          view.frontEnds().stream().map(each -> new FrontEnd(each.name(), each.url())).toList(),
          view.replicas().stream()
              .map(each -> new Replica(each.name(), ClusterView.statusOf(each)))
              .toList());
    }
  }

  void addTo(Router router) {
    router
        .bindOpen("getCluster", this::cluster)
        .bindOpen(
            "getHealth",
            request -> CompletableFuture.completedFuture(Reply.json(200, Map.of("status", "ok"))))
        .bindOpen("getReadiness", this::ready)
        .bindOpen("getMajorityReadiness", this::readyWithMajority);
  }

  private CompletableFuture<Reply> cluster(ApiRequest request) {
    return visibility
        .maySee(request)
        .thenCompose(
            maySee ->
                loop.view()
                    .thenApply(
                        view ->
                            Reply.json(
                                200,
                                maySee
                                    ? document(view, loop.name(), urlOfReplica)
                                    : FailOverDocument.of(view, loop.name()))));
  }

  private CompletableFuture<Reply> ready(ApiRequest request) {
    return loop.view()
        .thenApply(
            view -> {
              if (!view.isReady()) {
                return WaitForFloor.problem(view)
                    .orElseGet(() -> Problem.of(ProblemCode.NO_REPLICA_AVAILABLE))
                    .toReply(request);
              }
              // While one disk has room, this front end takes orders, even if its own is full.
              return loop.areDisksFull(view)
                  ? Problem.of(
                          ProblemCode.NO_REPLICA_AVAILABLE,
                          "Orders are refused, because every disk in reach is full. Free some space.")
                      .toReply(request)
                  : Reply.json(200, Map.of("status", "ready"));
            });
  }

  private CompletableFuture<Reply> readyWithMajority(ApiRequest request) {
    return loop.view()
        .thenCompose(
            view ->
                view.isReady() && !Side.of(view.replicas()).hasMajority()
                    ? CompletableFuture.completedFuture(
                        Problem.of(
                                ProblemCode.NO_MAJORITY,
                                "This front end is cut off from most replica managers.")
                            .toReply(request))
                    : ready(request));
  }

  static ClusterDocument document(
      ClusterView view, String answeredBy, UnaryOperator<String> urlOfReplica) {
    return new ClusterDocument(
        view.isConverged(),
        view.level(),
        answeredBy,
        Machines.of(view, urlOfReplica),
        view.frontEnds().stream().map(frontEnd -> document(frontEnd, view)).toList(),
        view.replicas().stream().map(replica -> document(replica, view, urlOfReplica)).toList());
  }

  private static FrontEndDocument document(FrontEndReport frontEnd, ClusterView view) {
    return new FrontEndDocument(
        frontEnd.name(),
        frontEnd.url(),
        TimestampsByMemberName.of(frontEnd.timestamp()),
        view.releaseOf(frontEnd.name()).orElse(null),
        view.levelOf(frontEnd.name()).orElse(null));
  }

  private static ReplicaDocument document(
      LastKnownReplicaState replica, ClusterView view, UnaryOperator<String> urlOfReplica) {
    Optional<ReplicaStateReport> report = replica.report();
    return new ReplicaDocument(
        replica.name(),
        urlOfReplica.apply(replica.name()),
        ClusterView.statusOf(replica),
        TimestampsByMemberName.of(
            report.map(ReplicaStateReport::valueTimestamp).orElse(VectorTimestamp.ZERO)),
        TimestampsByMemberName.of(
            report.map(ReplicaStateReport::replicaTimestamp).orElse(VectorTimestamp.ZERO)),
        report.map(ReplicaStateReport::logLength).orElse(null),
        report.map(ReplicaStateReport::heldUpdates).orElse(null),
        report.map(ReplicaStateReport::heldQueries).orElse(null),
        report.isPresent() ? replica.ticksSinceHeard() * FrontEndLoop.TICK_MILLIS : null,
        report.map(ReplicaStateReport::digest).map(HEX::toHexDigits).orElse(null),
        view.releaseOf(replica.name()).orElse(null),
        view.levelOf(replica.name()).orElse(null));
  }
}

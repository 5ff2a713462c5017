package grapevine.frontend.api;

import grapevine.common.Json;
import grapevine.frontend.cluster.ClusterView;
import grapevine.frontend.cluster.FrontEndLoop;
import grapevine.protocol.FrontEndEffect.Acknowledged;
import grapevine.protocol.FrontEndEffect.Answered;
import grapevine.protocol.FrontEndEffect.CallTrace;
import grapevine.protocol.FrontEndEffect.Completion;
import grapevine.protocol.FrontEndEffect.Decided;
import grapevine.protocol.ReplicaStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Collects the traces of the cluster calls of one request and summarises them in the
 * X-Grapevine-Trace header.
 */
final class CallTraces {
  static final String HEADER = "X-Grapevine-Trace";

  /** An export makes hundreds of calls, and proxies refuse long headers. */
  private static final int CALLS_MAX = 8;

  private enum Kind {
    QUERY,
    UPDATE,
    FORCED_UPDATE,
    REFUSED
  }

  private record Call(
      Kind kind, List<String> asked, List<String> answered, List<RecordName> records) {}

  private final List<CallTrace> steps = new ArrayList<>();
  private final List<Kind> kinds = new ArrayList<>();

  void add(Completion completion) {
    steps.add(completion.trace());
    kinds.add(kindOf(completion));
  }

  boolean isEmpty() {
    return steps.isEmpty();
  }

  String toJson(ClusterView cluster) {
    Set<String> asked = new LinkedHashSet<>();
    Set<String> answered = new LinkedHashSet<>();
    long ticks = 0;
    for (CallTrace step : steps) {
      asked.addAll(step.asked());
      answered.addAll(step.answered());
      ticks += step.ticks();
    }
    Map<String, Object> trace = new LinkedHashMap<>();
    trace.put("asked", asked);
    trace.put("answered", answered);
    trace.put("before", TimestampsByMemberName.of(steps.get(0).before()));
    trace.put("after", TimestampsByMemberName.of(steps.get(steps.size() - 1).after()));
    trace.put("waitedMillis", ticks * FrontEndLoop.TICK_MILLIS);
    trace.put("statuses", statuses(cluster));
    trace.put("calls", lastCalls());
    return Json.text(trace);
  }

  private static Kind kindOf(Completion completion) {
    if (completion instanceof Answered) {
      return Kind.QUERY;
    }
    if (completion instanceof Acknowledged) {
      return Kind.UPDATE;
    }
    return completion instanceof Decided ? Kind.FORCED_UPDATE : Kind.REFUSED;
  }

  private static Map<String, ReplicaStatus> statuses(ClusterView cluster) {
    Map<String, ReplicaStatus> statuses = new LinkedHashMap<>();
    cluster.replicas().forEach(each -> statuses.put(each.name(), ClusterView.statusOf(each)));
    return statuses;
  }

  private List<Call> lastCalls() {
    List<Call> calls = new ArrayList<>();
    for (int i = Math.max(0, steps.size() - CALLS_MAX); i < steps.size(); i++) {
      CallTrace step = steps.get(i);
      List<RecordName> records = step.records().stream().map(RecordName::of).toList();
      calls.add(new Call(kinds.get(i), step.asked(), step.answered(), records));
    }
    return calls;
  }
}

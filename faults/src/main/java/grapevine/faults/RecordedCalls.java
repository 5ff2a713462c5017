package grapevine.faults;

import grapevine.faults.storm.History;
import grapevine.faults.storm.Line;
import grapevine.faults.storm.Machines;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Sends calls to the machines of a storm, and writes each into the history under the name of its
 * thread. A front end is named by its machine's number, because a replacement changes the address.
 */
@NullMarked
final class RecordedCalls extends FrontEndCalls {
  static final List<String> MACHINES = List.of("1", "2", "3");

  /** In a long outage, quick retries would take the processor from the machines that restart. */
  private static final Duration BACK_OFF_MAX = Duration.ofSeconds(3);

  private final Machines machines;
  private final History history;

  RecordedCalls(Duration timeout, Machines machines, History history) {
    super(timeout, BACK_OFF_MAX);
    this.machines = machines;
    this.history = history;
  }

  static Line.Result result(AttemptOutcome outcome) {
    return switch (outcome.kind()) {
      case DONE -> Line.Result.DONE;
      case REFUSED -> Line.Result.REFUSED;
      case NOT_TAKEN -> Line.Result.NOT_TAKEN;
      case UNKNOWN -> Line.Result.UNKNOWN;
    };
  }

  @Override
  AttemptOutcome send(String frontEnd, FrontEndRequest call) throws InterruptedException {
    int machine = Integer.parseInt(frontEnd);
    long start = history.now();
    AttemptOutcome outcome = super.send(machines.url(machine), call);
    history.add(
        new Line.Call(
            Thread.currentThread().getName(),
            machine,
            call.method() + " " + call.path(),
            call.headers().getOrDefault(FrontEndRequest.KEY, ""),
            start,
            history.now(),
            result(outcome),
            outcome.status(),
            outcome.isDone() ? "" : outcome.code()));
    return outcome;
  }
}

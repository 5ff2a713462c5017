package grapevine.faults.storm;

import grapevine.faults.storm.Line.Call;
import grapevine.faults.storm.Line.Fault;
import java.util.List;

/**
 * How many calls that placed an order were confirmed or refused for good within a second. It counts
 * the calls to a machine that was running for that second, even if it was cut off or its disk was
 * slow or full.
 */
public record Availability(long orders, long quick) {
  private static final long QUICK_MILLIS = 1_000;

  public static Availability of(List<Call> calls, List<Fault> faults) {
    List<Call> orders =
        calls.stream()
            .filter(call -> call.request().equals("POST /v1/orders"))
            .filter(call -> faults.stream().noneMatch(fault -> stops(fault, call)))
            .toList();
    return new Availability(orders.size(), orders.stream().filter(Availability::isQuick).count());
  }

  public double percent() {
    return orders == 0 ? 0 : 100.0 * quick / orders;
  }

  private static boolean stops(Fault fault, Call call) {
    return fault.kind().harm == FaultKind.Harm.STOPS
        && fault.machine() == call.machine()
        && fault.start() < call.start() + QUICK_MILLIS
        && fault.end() > call.start();
  }

  private static boolean isQuick(Call call) {
    boolean isAnswered = call.result() == Line.Result.DONE || call.result() == Line.Result.REFUSED;
    return isAnswered && call.end() - call.start() <= QUICK_MILLIS;
  }
}

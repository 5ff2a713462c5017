package grapevine.faults.storm;

import grapevine.faults.storm.Line.Fault;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Checks that a forced update succeeds at least every ten seconds while two machines can talk,
 * whatever happens to the third.
 */
public final class Liveness {
  public static final long LIMIT_MILLIS = 10_000;

  /** A time in which these two machines were well, and no forced update succeeded. */
  public record Wait(int machine, int peer, long start, long end) {
    public long millis() {
      return end - start;
    }
  }

  private final List<Wait> waits = new ArrayList<>();

  public Liveness(List<Fault> faults, List<Line.Forced> updates, long loadEnd) {
    NavigableSet<Long> successes = new TreeSet<>();
    updates.stream()
        .filter(update -> update.result() == Line.Result.DONE)
        .forEach(update -> successes.add(update.end()));
    List<Fault> sorted = faults.stream().sorted(Comparator.comparingLong(Fault::start)).toList();
    long loadStart = updates.stream().mapToLong(Line.Forced::start).min().orElse(0);
    for (int machine = 1; machine < FaultSchedule.MACHINES; machine++) {
      for (int peer = machine + 1; peer <= FaultSchedule.MACHINES; peer++) {
        long wellSince = loadStart;
        for (Fault fault : sorted) {
          if (separates(fault, machine, peer)) {
            addWaits(new Wait(machine, peer, wellSince, fault.start()), successes);
            wellSince = Math.max(wellSince, fault.end());
          }
        }
        addWaits(new Wait(machine, peer, wellSince, loadEnd), successes);
      }
    }
  }

  public long longestWaitMillis() {
    return waits.stream().mapToLong(Wait::millis).max().orElse(0);
  }

  public List<String> violations() {
    return waits.stream()
        .filter(wait -> wait.millis() > LIMIT_MILLIS)
        .map(
            wait ->
                "no forced update succeeded from %d to %d ms, although machines %d and %d were well"
                    .formatted(wait.start, wait.end, wait.machine, wait.peer))
        .toList();
  }

  private static boolean separates(Fault fault, int machine, int peer) {
    boolean isHit = fault.machine() == machine || fault.machine() == peer;
    return switch (fault.kind().harm) {
      case STOPS, HINDERS -> isHit;
      case CUTS_LINK -> isHit && (fault.peer() == machine || fault.peer() == peer);
      case NONE -> false;
    };
  }

  /** Splits a time in which two machines were well at each success. */
  private void addWaits(Wait well, NavigableSet<Long> successes) {
    for (long start = well.start; start < well.end; ) {
      Long success = successes.higher(start);
      long end = success == null ? well.end : Math.min(success, well.end);
      waits.add(new Wait(well.machine, well.peer, start, end));
      start = end;
    }
  }
}

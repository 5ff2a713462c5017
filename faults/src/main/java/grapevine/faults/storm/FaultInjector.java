package grapevine.faults.storm;

import grapevine.faults.storm.FaultSchedule.Burst;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Carries out the schedule's bursts on real machines, and records each fault. Not thread-safe. */
public final class FaultInjector {
  private final FaultSchedule schedule;
  private final Machines machines;
  private final History history;
  private final Consumer<String> progress;
  private int upgraded;

  public FaultInjector(
      FaultSchedule schedule, Machines machines, History history, Consumer<String> progress) {
    this.schedule = schedule;
    this.machines = machines;
    this.history = history;
    this.progress = progress;
  }

  /**
   * Returns when all faults of the next burst have ended, and its calm is over.
   *
   * @throws Machines.Failure if a machine does not come back
   */
  public void burst() throws InterruptedException {
    Burst burst = schedule.next();
    boolean isUpgrade = burst.faults().stream().anyMatch(it -> it.kind() == FaultKind.UPGRADE);
    int first = isUpgrade ? ++upgraded : Integer.parseInt(machines.run("leader"));
    List<Callable<Boolean>> tasks = new ArrayList<>();
    for (PlannedFault planned : burst.faults()) {
      Injection fault = new Injection(planned, first);
      // A disk is destroyed only while it holds no order that the others lack, and that takes a
      // network without faults.
      boolean isEarly = planned.kind().changesMembers();
      if (isEarly) {
        fault.begin();
      }
      tasks.add(
          () -> {
            if (!isEarly) {
              fault.begin();
            }
            fault.end();
            return true;
          });
    }
    runTogether(tasks);
    calm(burst.calmMillis());
  }

  /**
   * Lets time pass without faults, and then looks whether all machines still run.
   *
   * @throws Machines.Failure if one has stopped, and does not come back
   */
  public void calm(long millis) throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(millis);
    for (int machine = 1; machine <= FaultSchedule.MACHINES; machine++) {
      String lastWords = machines.run("revive", machine);
      if (!lastWords.isEmpty()) {
        history.finding("machine " + machine + " stopped by itself: " + lastWords);
      }
    }
  }

  private static void runTogether(List<Callable<Boolean>> tasks) throws InterruptedException {
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      for (Future<Boolean> task : threads.invokeAll(tasks)) {
        task.get();
      }
    } catch (ExecutionException e) {
      throw e.getCause() instanceof Machines.Failure failure
          ? failure
          : new IllegalStateException(e);
    } finally {
      threads.shutdownNow();
    }
  }

  private final class Injection {
    private final PlannedFault planned;
    private final int machine;
    private final int peer;
    private long start;

    Injection(PlannedFault planned, int first) {
      this.planned = planned;
      this.machine = (first - 1 + planned.role()) % FaultSchedule.MACHINES + 1;
      this.peer = (first - 1 + planned.peerRole()) % FaultSchedule.MACHINES + 1;
    }

    void begin() throws InterruptedException {
      TimeUnit.MILLISECONDS.sleep(planned.delayMillis());
      start = history.now();
      run("begin");
    }

    /** A machine that was stopped answers again when this returns. */
    void end() throws InterruptedException {
      TimeUnit.MILLISECONDS.sleep(planned.lengthMillis());
      try {
        run("end");
      } finally {
        Line.Fault fault =
            new Line.Fault(planned.kind(), machine, peer, planned.amount(), start, history.now());
        history.add(fault);
        progress.accept(fault.text());
      }
    }

    private void run(String step) throws InterruptedException {
      String function = step + "_" + planned.kind().toString().replace('-', '_');
      machines.run(function, machine, peer, planned.amount());
    }
  }
}

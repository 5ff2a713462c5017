package grapevine.simulator.client;

import grapevine.ordering.answer.QueryResult;
import grapevine.simulator.check.InvariantViolated;
import grapevine.simulator.history.HistoryEvent;
import grapevine.simulator.history.SeenOrder;
import grapevine.simulator.world.Dice;
import grapevine.simulator.world.FrontEndMachine;
import grapevine.simulator.world.Timeline;
import grapevine.simulator.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** All clients of a run that place, move and read orders. */
public final class OrderWorkload {
  private final World world;
  private final Consumer<HistoryEvent> history;
  private final AttemptLog attemptLog = new AttemptLog();
  private final List<Session> sessions = new ArrayList<>();
  private final long thinkMicros;
  private final boolean isOneDiskEnough;
  private boolean isOver;
  private boolean isHealed;

  /**
   * @param isOneDiskEnough whether no disk is lost in this run. Otherwise a write on one disk may
   *     be lost
   * @param history gets every event that the clients see
   */
  public OrderWorkload(
      World world, Dice dice, boolean isOneDiskEnough, Consumer<HistoryEvent> history) {
    this.world = world;
    this.isOneDiskEnough = isOneDiskEnough;
    this.history = history;
    this.thinkMicros = dice.between(20, 250) * Timeline.MILLI;
    int count = dice.between(2, 6);
    for (int i = 1; i <= count; i++) {
      sessions.add(new Session("c" + i, this, dice.fork("session " + i)));
    }
  }

  public void begin() {
    sessions.forEach(Session::think);
  }

  /** Lets nobody begin a new operation. Those under way still end. */
  public void end() {
    isOver = true;
  }

  public boolean isIdle() {
    return sessions.stream().allMatch(Session::isIdle);
  }

  /**
   * Called after the faults: every session reads all orders that it knows, and no read may fail.
   * They do so one after the other, because all at once could overload a front end.
   */
  public void readEverything() {
    isHealed = true;
    readEverythingFrom(0);
  }

  private void readEverythingFrom(int session) {
    if (session < sessions.size()) {
      sessions.get(session).readEverything(() -> readEverythingFrom(session + 1));
    }
  }

  /** Records the final state of each replica manager as a client would see it. */
  public void inspect() {
    for (String replica : world.replicaNames()) {
      List<SeenOrder> seen = new ArrayList<>();
      for (Session session : sessions) {
        for (Write.KnownOrder order : session.placedOrders()) {
          QueryResult result = world.answer(replica, Attempt.question(order));
          Attempt.answered(result.answer(), attemptLog).ifPresent(seen::add);
        }
      }
      record(new HistoryEvent.AtTheEnd(replica, seen));
    }
  }

  Timeline timeline() {
    return world.timeline();
  }

  List<FrontEndMachine> frontEnds() {
    return world.frontEnds();
  }

  List<Session> sessions() {
    return sessions;
  }

  AttemptLog attemptLog() {
    return attemptLog;
  }

  /** Whether a write on this many disks can no longer be lost. */
  boolean isPromised(int durability) {
    return durability >= 2 || isOneDiskEnough;
  }

  boolean isOver() {
    return isOver;
  }

  long thinkMicros() {
    return thinkMicros;
  }

  boolean repeatsCalls() {
    return world.settings().repeatsCalls();
  }

  /** Called when a read failed. After the faults that means that the session's token is stuck. */
  void refused(String session, List<String> orders, FrontEndMachine.Outcome outcome) {
    if (isHealed) {
      throw new InvariantViolated("stuck-token", session + " reads " + orders + ": " + outcome);
    }
  }

  void record(HistoryEvent event) {
    history.accept(event);
  }
}

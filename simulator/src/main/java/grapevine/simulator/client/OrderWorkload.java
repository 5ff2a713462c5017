package grapevine.simulator.client;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.answer.QueryResult;
import grapevine.simulator.check.InvariantViolated;
import grapevine.simulator.check.Mark;
import grapevine.simulator.history.HistoryEvent;
import grapevine.simulator.history.SeenOrder;
import grapevine.simulator.world.Dice;
import grapevine.simulator.world.FrontEndMachine;
import grapevine.simulator.world.Timeline;
import grapevine.simulator.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** All simulated clients that place orders, change their status and read them. */
public final class OrderWorkload extends Workload {
  private final Consumer<HistoryEvent> history;
  final AttemptLog attemptLog = new AttemptLog();
  final List<Session> sessions = new ArrayList<>();
  final long thinkMicros;
  private final boolean isRestaurantRun;
  int telephoneOrders;

  /**
   * @param isRestaurantRun as for {@link FeatureWorkloads}
   * @param history gets every event that the clients see
   */
  public OrderWorkload(
      World world,
      Dice dice,
      boolean isOneDiskEnough,
      boolean isRestaurantRun,
      Consumer<HistoryEvent> history) {
    super(world, dice, isOneDiskEnough);
    this.history = history;
    this.isRestaurantRun = isRestaurantRun;
    this.thinkMicros = dice.between(20, 250) * Timeline.MILLI;
    int count = dice.between(2, 6);
    for (int i = 1; i <= count; i++) {
      sessions.add(new Session("c" + i, this, dice.fork("session " + i)));
    }
  }

  @Override
  public void begin() {
    sessions.forEach(Session::think);
  }

  @Override
  public boolean isIdle() {
    return sessions.stream().allMatch(Session::isIdle);
  }

  /** Every session reads all orders that it knows. */
  @Override
  void readEverything(Runnable whenDone) {
    inTurn(sessions, Session::readEverything, whenDone);
  }

  /** Records the final state of each replica manager as a client would see it. */
  @Override
  public void inspect() {
    for (String replica : world.replicaNames()) {
      List<SeenOrder> seen = new ArrayList<>();
      for (Session session : sessions) {
        for (Write.KnownOrder order : session.placedOrders()) {
          QueryResult result = world.replica(replica).answer(Attempt.question(order));
          Attempt.answered(result.answer(), attemptLog).ifPresent(seen::add);
        }
      }
      record(new HistoryEvent.AtTheEnd(replica, seen));
    }
  }

  @Override
  public Map<Mark, Integer> marks() {
    return Map.of(Mark.ORDERED_BY_TELEPHONE, telephoneOrders);
  }

  boolean takesTelephoneOrders() {
    return isRestaurantRun && isAgreed(FeatureLevel.SIXTH);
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

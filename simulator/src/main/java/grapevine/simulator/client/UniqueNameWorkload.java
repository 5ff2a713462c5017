package grapevine.simulator.client;

import grapevine.common.Json;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.Operation;
import grapevine.ordering.accounts.NameKind;
import grapevine.ordering.accounts.RegisterName;
import grapevine.protocol.CallId;
import grapevine.protocol.FrontEndEffect.Decided;
import grapevine.protocol.FrontEndEffect.Refusal;
import grapevine.protocol.FrontEndEffect.Refused;
import grapevine.protocol.FrontEndInput;
import grapevine.protocol.Payload;
import grapevine.protocol.Token;
import grapevine.simulator.check.InvariantViolated;
import grapevine.simulator.world.FrontEndMachine;
import grapevine.simulator.world.SeededRandom;
import grapevine.simulator.world.VirtualTimeScheduler;
import grapevine.simulator.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Simulates clients that compete to register the same unique names. Each name must have one winner,
 * and all other clients must be rejected. A retry with the same idempotency key must get the same
 * answer. A rejected call must have no effect.
 */
public final class UniqueNameWorkload extends Workload {
  private static final int TRIES_MAX = 3;
  private static final long PAUSE_MICROS = 400 * VirtualTimeScheduler.MILLI;

  private final int names;
  // The winner of each name.
  private final TreeMap<String, String> winners = new TreeMap<>();
  // The first result that each key got.
  private final TreeMap<String, ForcedResult> results = new TreeMap<>();
  private final List<Race> open = new ArrayList<>();
  private final TreeMap<String, Token> tokens = new TreeMap<>();
  private int lastRace;
  private Runnable whenSettled;

  private record Race(String name, String racer) {
    String key() {
      return racer + " for " + name;
    }

    CallId callId() {
      return DerivedIds.callId(racer, key()).toCallId();
    }
  }

  public UniqueNameWorkload(World world, SeededRandom random) {
    super(world, random, false);
    this.names = random.between(2, 4);
  }

  @Override
  public void begin() {
    if (isOver) {
      return;
    }
    String name = "prize " + ++lastRace;
    for (int i = 1; i <= names; i++) {
      Race race = new Race(name, "r" + i);
      world.after(random.around(PAUSE_MICROS / 20), () -> run(race, 1));
    }
    world.after(random.around(PAUSE_MICROS), this::begin);
  }

  /**
   * Called after the faults: every racer without an answer asks again. They do so one after the
   * other, because all at once could overload a front end.
   */
  @Override
  void readEverything(Runnable whenDone) {
    whenSettled = whenDone;
    askAgain();
  }

  private void askAgain() {
    if (open.isEmpty()) {
      whenSettled.run();
    } else {
      run(open.remove(0), TRIES_MAX);
    }
  }

  private void run(Race race, int attempt) {
    underWay++;
    Operation operation = new RegisterName(NameKind.ACCOUNT, race.name, race.name, race.racer);
    Payload payload = Payload.of(Json.bytes(operation));
    // Some calls depend on what the racer has seen, others on nothing.
    Token token = random.chance(0.7) ? tokens.getOrDefault(race.racer, Token.EMPTY) : Token.EMPTY;
    random
        .pick(world.frontEnds())
        .call(
            call ->
                new FrontEndInput.Forced(
                    call, race.callId(), token, payload.fingerprint(0), payload),
            outcome -> ended(race, attempt, outcome));
  }

  private void ended(Race race, int attempt, FrontEndMachine.Outcome outcome) {
    underWay--;
    if (outcome.completion() instanceof Decided decided) {
      decided(race, decided);
      if (isHealed) {
        askAgain();
      }
      return;
    }
    if (outcome.completion() instanceof Refused refused && refused.refusal() == Refusal.CONFLICT) {
      throw new InvariantViolated("race", race + " conflicts with itself");
    }
    if (isHealed) {
      throw new InvariantViolated("race", race + " ends with " + outcome + " after the faults");
    }
    if (attempt < TRIES_MAX && !isOver) {
      world.after(random.around(PAUSE_MICROS), () -> run(race, attempt + 1));
    } else {
      open.add(race);
    }
  }

  private void decided(Race race, Decided decided) {
    tokens.merge(race.racer, decided.token(), Token::merge);
    ForcedResult result = Json.read(decided.result().bytes(), ForcedResult.class);
    ForcedResult before = results.putIfAbsent(race.key(), result);
    if (before != null && !before.equals(result)) {
      throw new InvariantViolated("race", race + " got " + before + " and later " + result);
    }
    if (result instanceof ForcedResult.Done) {
      String winner = winners.putIfAbsent(race.name, race.racer);
      if (winner != null && !winner.equals(race.racer)) {
        throw new InvariantViolated("race", race + " wins, and so did " + winner);
      }
    } else if (!(result instanceof ForcedResult.NameTaken)) {
      throw new InvariantViolated("race", race + " got " + result);
    }
    if (!isHealed && random.chance(0.1)) {
      run(race, TRIES_MAX); // again, with the same key
    }
  }

  /** Checks that every race with an answer has a winner. All racers have their answers by now. */
  @Override
  public void inspect() {
    for (String key : results.keySet()) {
      String name = key.substring(key.indexOf(" for ") + " for ".length());
      if (!winners.containsKey(name)) {
        throw new InvariantViolated("race", "nobody won " + name);
      }
    }
  }
}

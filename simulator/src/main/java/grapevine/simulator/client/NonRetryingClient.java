package grapevine.simulator.client;

import grapevine.ordering.orders.Channel;
import grapevine.protocol.FrontEndEffect.Acknowledged;
import grapevine.protocol.FrontEndEffect.Answered;
import grapevine.protocol.FrontEndInput;
import grapevine.protocol.Token;
import grapevine.simulator.world.FrontEndMachine;
import grapevine.simulator.world.SeededRandom;
import grapevine.simulator.world.VirtualTimeScheduler;
import grapevine.simulator.world.World;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * A client that places an order, reads it back, places the next one, and so on. The client never
 * retries, so every failed call shows in the results.
 */
public final class NonRetryingClient {
  private static final long PAUSE_MICROS = 20 * VirtualTimeScheduler.MILLI;

  private final String name;
  private final World world;
  private final SeededRandom random;
  private final Consumer<Call> onCall;
  private final AttemptLog attemptLog = new AttemptLog();
  private Token token = Token.EMPTY;
  private int writes;
  private Optional<Call> open = Optional.empty();

  /**
   * A call that has ended.
   *
   * @param durability on how many disks the write or the shown data is, according to the answer; 0
   *     without an answer
   */
  public record Call(boolean isUpdate, int durability, long startMicros, long micros) {
    public boolean isAnswered() {
      return durability > 0;
    }
  }

  public NonRetryingClient(String name, World world, SeededRandom random, Consumer<Call> onCall) {
    this.name = name;
    this.world = world;
    this.random = random;
    this.onCall = onCall;
  }

  public void begin() {
    world.after(random.between(0, PAUSE_MICROS), this::write);
  }

  /** The call that has not ended yet, with its time so far. */
  public Optional<Call> underWay() {
    long now = world.timeline().nowMicros();
    return open.map(call -> new Call(call.isUpdate, 0, call.startMicros, now - call.startMicros));
  }

  private void write() {
    ClientWrite write =
        ClientWrite.placing(name, name + "-" + writes++, "one burger", Channel.ONLINE);
    call(true, attemptLog.newTry(write, token, world.timeline().nowMicros()), () -> read(write));
  }

  private void read(ClientWrite write) {
    call(false, WriteAttempt.query(token, WriteAttempt.question(write.order())), this::write);
  }

  private void call(boolean isUpdate, LongFunction<FrontEndInput> input, Runnable next) {
    long start = world.timeline().nowMicros();
    open = Optional.of(new Call(isUpdate, 0, start, 0));
    random
        .pick(world.frontEnds())
        .call(
            input,
            outcome -> {
              open = Optional.empty();
              long micros = world.timeline().nowMicros() - start;
              onCall.accept(new Call(isUpdate, take(outcome), start, micros));
              world.after(random.around(PAUSE_MICROS), next);
            });
  }

  /** Keeps the new token and returns the durability. */
  private int take(FrontEndMachine.Outcome outcome) {
    if (outcome.completion() instanceof Acknowledged acknowledged) {
      token = acknowledged.token();
      return acknowledged.durability();
    }
    if (outcome.completion() instanceof Answered answered) {
      token = answered.token();
      return answered.durability();
    }
    return 0;
  }
}

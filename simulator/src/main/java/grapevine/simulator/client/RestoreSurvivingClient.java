package grapevine.simulator.client;

import grapevine.common.Json;
import grapevine.ordering.Answer;
import grapevine.ordering.orders.Channel;
import grapevine.ordering.orders.OrderQuery;
import grapevine.protocol.FrontEndEffect.Acknowledged;
import grapevine.protocol.FrontEndEffect.Answered;
import grapevine.protocol.FrontEndEffect.Completion;
import grapevine.protocol.FrontEndEffect.Refusal;
import grapevine.protocol.FrontEndEffect.Refused;
import grapevine.protocol.FrontEndInput;
import grapevine.protocol.Payload;
import grapevine.protocol.Token;
import grapevine.simulator.check.InvariantViolated;
import grapevine.simulator.world.SeededRandom;
import grapevine.simulator.world.VirtualTimeScheduler;
import grapevine.simulator.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * A simulated client that places orders and reads each one back. The client retries an order with
 * the same idempotency key until it gets an answer. When the cluster is lost and restored from a
 * backup, the client continues on the new cluster with its old token.
 */
public final class RestoreSurvivingClient {
  private static final long PAUSE_MICROS = 30 * VirtualTimeScheduler.MILLI;

  private final String name;
  private final SeededRandom random;
  private final AttemptLog attemptLog = new AttemptLog();
  private final List<Payload> placed = new ArrayList<>();
  private World world;
  private Token token = Token.EMPTY;
  private int writes;
  private int placedHere;
  private int losses;

  public RestoreSurvivingClient(String name, SeededRandom random) {
    this.name = name;
    this.random = random;
  }

  /** Starts, or goes on in another cluster. Drops the call under way in the old one. */
  public void enter(World next) {
    world = next;
    placedHere = 0;
    losses = 0;
    next.timeline().after(random.around(PAUSE_MICROS), () -> write(next));
  }

  /** The current token. */
  public Token token() {
    return token;
  }

  /** Queries for all acknowledged orders, in this cluster and in earlier ones. */
  public List<Payload> placed() {
    return List.copyOf(placed);
  }

  /** The number of orders acknowledged and read back in this cluster. */
  public int placedHere() {
    return placedHere;
  }

  /** How often this cluster answered that something the client had seen is lost. */
  public int losses() {
    return losses;
  }

  private void write(World in) {
    place(in, ClientWrite.placing(name, name + "-" + writes++, "one burger", Channel.ONLINE));
  }

  private void place(World in, ClientWrite write) {
    call(
        in,
        attemptLog.newTry(write, token, in.timeline().nowMicros()),
        completion -> {
          if (completion instanceof Acknowledged acknowledged) {
            token = acknowledged.token();
            placed.add(WriteAttempt.question(write.order()));
            read(in, write);
          } else {
            place(in, write);
          }
        });
  }

  private void read(World in, ClientWrite write) {
    call(
        in,
        WriteAttempt.query(token, WriteAttempt.question(write.order())),
        completion -> {
          if (!(completion instanceof Answered answered)) {
            read(in, write);
            return;
          }
          token = answered.token();
          if (!isFound(answered.answer())) {
            throw new InvariantViolated("read-your-writes", name + " does not see " + write.id());
          }
          placedHere++;
          write(in);
        });
  }

  public static boolean isFound(Payload answer) {
    return Json.read(answer.bytes(), Answer.class) instanceof OrderQuery.FoundOrder;
  }

  /**
   * @param next gets the completion, or null if there was no answer
   */
  private void call(World in, LongFunction<FrontEndInput> input, Consumer<Completion> next) {
    random
        .pick(in.frontEnds())
        .call(
            input,
            outcome -> {
              if (in != world) {
                return;
              }
              Completion completion = outcome.completion();
              if (completion instanceof Refused refused && refused.refusal() == Refusal.PAST_LOST) {
                losses++;
                token = Token.EMPTY;
              }
              in.timeline().after(random.around(PAUSE_MICROS), () -> next.accept(completion));
            });
  }
}

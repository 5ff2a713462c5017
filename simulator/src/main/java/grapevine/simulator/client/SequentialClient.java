package grapevine.simulator.client;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.ordering.Answer;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.Operation;
import grapevine.ordering.Query;
import grapevine.protocol.CallId;
import grapevine.protocol.FrontEndEffect.Acknowledged;
import grapevine.protocol.FrontEndEffect.Answered;
import grapevine.protocol.FrontEndEffect.Completion;
import grapevine.protocol.FrontEndEffect.Decided;
import grapevine.protocol.FrontEndEffect.Refusal;
import grapevine.protocol.FrontEndEffect.Refused;
import grapevine.protocol.FrontEndInput;
import grapevine.protocol.Payload;
import grapevine.protocol.Token;
import grapevine.simulator.check.InvariantViolated;
import grapevine.simulator.world.Dice;
import grapevine.simulator.world.FrontEndMachine;
import grapevine.simulator.world.Timeline;
import grapevine.simulator.world.World;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * A client who makes one call after the other, through any front end, and carries the token from
 * one call to the next. It retries an update with the same call id but new facts.
 */
final class SequentialClient {
  private static final int TRIES_MAX = 3;
  private static final long RETRY_MICROS = 100 * Timeline.MILLI;
  private static final long FIRST_MILLIS = 1_700_000_000_000L;

  final String name;
  private final World world;
  private final Dice dice;
  private final boolean isOneDiskEnough;
  private Token token = Token.EMPTY;
  private boolean isOver;
  private boolean isHealed;

  /** An update with its call id. Each try creates new facts, but the request stays the same. */
  record Request(Hash128 hash, LongFunction<Operation> facts) {
    CallId callId() {
      return hash.toCallId();
    }
  }

  SequentialClient(String name, World world, Dice dice, boolean isOneDiskEnough) {
    this.name = name;
    this.world = world;
    this.dice = dice;
    this.isOneDiskEnough = isOneDiskEnough;
  }

  Dice dice() {
    return dice;
  }

  /** Stops retrying. */
  void end() {
    isOver = true;
  }

  boolean isOver() {
    return isOver;
  }

  /** Called after the faults: from now on every query must be answered. */
  void healed() {
    isHealed = true;
  }

  void after(long meanMicros, Runnable action) {
    world.timeline().after(dice.around(meanMicros), action);
  }

  /** Sends an update. Passes on true if it was acknowledged and can no longer be lost. */
  void update(Request request, Consumer<Boolean> whenDone) {
    if (dice.chance(0.1)) {
      // A double click: two records with one call id, and perhaps with different facts (R10).
      call(call -> asUpdate(call, request), completion -> {});
    }
    update(request, 1, whenDone);
  }

  private void update(Request request, int attempt, Consumer<Boolean> whenDone) {
    call(
        call -> asUpdate(call, request),
        completion -> {
          if (completion.orElse(null) instanceof Acknowledged acknowledged) {
            Dependencies.requireKept(token, acknowledged.token());
            token = acknowledged.token();
            whenDone.accept(isPromised(acknowledged.durability()));
          } else if (isToTryAgain(attempt)) {
            after(RETRY_MICROS, () -> update(request, attempt + 1, whenDone));
          } else {
            whenDone.accept(false);
          }
        });
  }

  private FrontEndInput asUpdate(long call, Request request) {
    return new FrontEndInput.Update(
        call, request.callId(), token, request.hash.low(), payload(request));
  }

  /** Sends a forced update. Passes on its result, or empty if the outcome is unknown. */
  void force(Request request, Consumer<Optional<ForcedResult>> whenDone) {
    force(request, 1, whenDone);
  }

  private void force(Request request, int attempt, Consumer<Optional<ForcedResult>> whenDone) {
    Payload payload = payload(request);
    call(
        call ->
            new FrontEndInput.Forced(call, request.callId(), token, request.hash.low(), payload),
        completion -> {
          if (completion.orElse(null) instanceof Decided decided) {
            token = token.merge(decided.token());
            whenDone.accept(Optional.of(Json.read(decided.result().bytes(), ForcedResult.class)));
          } else if (isToTryAgain(attempt)) {
            after(RETRY_MICROS, () -> force(request, attempt + 1, whenDone));
          } else {
            whenDone.accept(Optional.empty());
          }
        });
  }

  private boolean isToTryAgain(int attempt) {
    return attempt < TRIES_MAX && !isOver;
  }

  private Payload payload(Request request) {
    return Payload.of(Json.bytes(request.facts.apply(nowMillis())));
  }

  long nowMillis() {
    return FIRST_MILLIS + world.timeline().nowMicros() / 1000;
  }

  /** Sends a query. Passes on the answer, or empty if there was no reliable one. */
  void ask(Query<?> query, Consumer<Optional<Answer>> whenDone) {
    Token carried = token;
    Payload question = Payload.of(Json.bytes(query));
    call(
        call -> new FrontEndInput.Query(call, Optional.of(carried), question),
        completion -> {
          if (completion.orElse(null) instanceof Answered answered
              && isPromised(answered.durability())) {
            token = answered.token();
            whenDone.accept(Optional.of(Json.read(answered.answer().bytes(), Answer.class)));
          } else if (isHealed) {
            throw new InvariantViolated("stuck-token", name + " sent " + query + ": " + completion);
          } else {
            whenDone.accept(Optional.empty());
          }
        });
  }

  /** Sends a query without a token. The answer may come from any state. */
  void look(Query<?> query, Consumer<Answer> whenAnswered, Runnable then) {
    Payload question = Payload.of(Json.bytes(query));
    call(
        call -> new FrontEndInput.Query(call, Optional.empty(), question),
        completion -> {
          if (completion.orElse(null) instanceof Answered answered) {
            whenAnswered.accept(Json.read(answered.answer().bytes(), Answer.class));
          }
          then.run();
        });
  }

  /** Merges this token into another client's, as when one tells the other about an order. */
  void shareToken(SequentialClient other) {
    other.token = other.token.merge(token);
  }

  private boolean isPromised(int durability) {
    return durability >= 2 || isOneDiskEnough;
  }

  private void call(LongFunction<FrontEndInput> input, Consumer<Optional<Completion>> whenDone) {
    boolean[] isOver = {false};
    Consumer<Optional<Completion>> once =
        completion -> {
          if (!isOver[0]) {
            isOver[0] = true;
            whenDone.accept(completion);
          }
        };
    dice.pick(world.frontEnds()).call(input, outcome -> once.accept(completion(outcome)));
    world.timeline().after(Attempt.CLIENT_LIMIT_MICROS, () -> once.accept(Optional.empty()));
  }

  private Optional<Completion> completion(FrontEndMachine.Outcome outcome) {
    if (!(outcome instanceof FrontEndMachine.Completed completed)) {
      return Optional.empty();
    }
    if (completed.completion() instanceof Refused refused
        && refused.refusal() == Refusal.CONFLICT) {
      throw new InvariantViolated("same-result", "a call of " + name + " conflicts with itself");
    }
    return Optional.of(completed.completion());
  }
}

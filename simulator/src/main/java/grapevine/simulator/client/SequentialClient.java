package grapevine.simulator.client;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.ordering.Answer;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.Operation;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.PostAuthor;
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
import grapevine.simulator.world.FrontEndMachine;
import grapevine.simulator.world.SeededRandom;
import grapevine.simulator.world.VirtualTimeScheduler;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * A simulated client that makes one call at a time, through any front end, and passes the token
 * from each call to the next. The client retries an update with the same call id, but generates the
 * update's other values again.
 */
final class SequentialClient {
  private static final int TRIES_MAX = 3;
  private static final long RETRY_MICROS = 100 * VirtualTimeScheduler.MILLI;
  private static final long FIRST_MILLIS = 1_700_000_000_000L;

  final String name;
  final Workload workload;
  private final SeededRandom random;
  private Token token = Token.EMPTY;
  private boolean retriesAfterTheEnd;
  private boolean lacksMajority;

  /** An update with its call id. Each attempt creates new facts, but the request stays the same. */
  record Request(Hash128 hash, LongFunction<Operation> facts) {
    CallId callId() {
      return hash.toCallId();
    }
  }

  SequentialClient(String name, Workload workload, SeededRandom random) {
    this.name = name;
    this.workload = workload;
    this.random = random;
  }

  SeededRandom random() {
    return random;
  }

  PostAuthor author() {
    return new PostAuthor(name, name, name);
  }

  /** Other clients stop retrying when their workload ends. */
  void retryAfterTheEnd() {
    retriesAfterTheEnd = true;
  }

  void after(long meanMicros, Runnable action) {
    workload.world.after(random.around(meanMicros), action);
  }

  /** Sends an update. Passes on true if it was acknowledged and can no longer be lost. */
  void update(Request request, Consumer<Boolean> whenDone) {
    if (random.chance(0.1)) {
      // A double click: two records with one call id, and perhaps with different facts (R10).
      call(call -> asUpdate(call, request), completion -> {});
    }
    update(request, 1, counted(whenDone));
  }

  /**
   * Sends an update. Runs {@code ifDone} only if it can no longer be lost, and {@code then} always.
   */
  void update(Request request, Runnable ifDone, Runnable then) {
    update(
        request,
        isDone -> {
          if (isDone) {
            ifDone.run();
          }
          then.run();
        });
  }

  /** Sends an update once, through this front end, and does not wait for the answer. */
  void sendThrough(FrontEndMachine frontEnd, Request request) {
    frontEnd.call(call -> asUpdate(call, request), outcome -> {});
  }

  private void update(Request request, int attempt, Consumer<Boolean> whenDone) {
    call(
        call -> asUpdate(call, request),
        completion -> {
          if (completion.orElse(null) instanceof Acknowledged acknowledged) {
            TokenCoverageChecker.requireKept(token, acknowledged.token());
            token = acknowledged.token();
            whenDone.accept(workload.isPromised(acknowledged.durability()));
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
    force(request, 1, counted(whenDone));
  }

  private void force(Request request, int attempt, Consumer<Optional<ForcedResult>> whenDone) {
    Payload payload = payload(request);
    call(
        call ->
            new FrontEndInput.Forced(call, request.callId(), token, request.hash.low(), payload),
        completion -> {
          lacksMajority =
              completion.orElse(null) instanceof Refused refused
                  && refused.refusal() == Refusal.NO_MAJORITY;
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

  /** Whether the last try of a forced update was refused because there was no majority. */
  boolean lacksMajority() {
    return lacksMajority;
  }

  private boolean isToTryAgain(int attempt) {
    return attempt < TRIES_MAX && (retriesAfterTheEnd || !workload.isOver);
  }

  private Payload payload(Request request) {
    return Payload.of(Json.bytes(request.facts.apply(nowMillis())));
  }

  long nowMillis() {
    return FIRST_MILLIS + workload.world.timeline().nowMicros() / 1000;
  }

  /** Sends a query. Passes on the answer, or empty if there was no reliable one. */
  void ask(Query<?> query, Consumer<Optional<Answer>> whenDone) {
    call(
        WriteAttempt.query(token, Payload.of(Json.bytes(query))),
        counted(
            completion -> {
              if (completion.orElse(null) instanceof Answered answered
                  && workload.isPromised(answered.durability())) {
                token = answered.token();
                whenDone.accept(Optional.of(Json.read(answered.answer().bytes(), Answer.class)));
              } else if (workload.isHealed) {
                throw new InvariantViolated(
                    "stuck-token", name + " sent " + query + ": " + completion);
              } else {
                whenDone.accept(Optional.empty());
              }
            }));
  }

  /** Sends a query, checks the answer if there is a reliable one, and goes on. */
  void check(Query<?> query, Consumer<Answer> check, Runnable then) {
    ask(
        query,
        answer -> {
          answer.ifPresent(check);
          then.run();
        });
  }

  /** Sends a query without a token. The answer may come from any state. */
  void look(Query<?> query, Consumer<Answer> whenAnswered, Runnable then) {
    Payload question = Payload.of(Json.bytes(query));
    call(
        call -> new FrontEndInput.Query(call, Optional.empty(), question),
        counted(
            completion -> {
              if (completion.orElse(null) instanceof Answered answered) {
                whenAnswered.accept(Json.read(answered.answer().bytes(), Answer.class));
              }
              then.run();
            }));
  }

  /** Merges this token into another client's, as when one tells the other about an order. */
  void shareToken(SequentialClient other) {
    other.token = other.token.merge(token);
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
    random
        .pick(workload.world.frontEnds())
        .call(
            input,
            outcome -> {
              if (outcome.completion() instanceof Refused refused
                  && refused.refusal() == Refusal.CONFLICT) {
                workload.conflicts(name);
              }
              once.accept(Optional.ofNullable(outcome.completion()));
            });
    workload.world.after(WriteAttempt.CLIENT_LIMIT_MICROS, () -> once.accept(Optional.empty()));
  }

  /** Counts an operation as under way until it has its result. */
  private <T> Consumer<T> counted(Consumer<T> whenDone) {
    workload.underWay++;
    return result -> {
      workload.underWay--;
      whenDone.accept(result);
    };
  }
}

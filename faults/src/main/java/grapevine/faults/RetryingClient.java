package grapevine.faults;

import grapevine.faults.AttemptOutcome.Kind;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Sends a call to each front end in turn, until one responds or the time limit is reached. Every
 * attempt of a write has the same idempotency key. Each session has its own client.
 */
final class RetryingClient {
  private final FrontEndCalls calls;
  private final List<String> frontEnds;
  private final Duration patience;
  private final ResponseTimes times;
  private int preferred;

  /** The last attempt at a call, and whether an earlier one may have had an effect. */
  record Answer(AttemptOutcome outcome, int retries, long millis, boolean mayHaveHappened) {}

  /** Creates a client whose calls are not part of the measurement. */
  RetryingClient(FrontEndCalls calls, List<String> frontEnds, int preferred, Duration patience) {
    this(calls, frontEnds, preferred, patience, new ResponseTimes());
  }

  RetryingClient(
      FrontEndCalls calls,
      List<String> frontEnds,
      int preferred,
      Duration patience,
      ResponseTimes times) {
    this.calls = calls;
    this.frontEnds = frontEnds;
    this.preferred = preferred % frontEnds.size();
    this.patience = patience;
    this.times = times;
  }

  void goToNext() {
    preferred = (preferred + 1) % frontEnds.size();
  }

  AttemptOutcome call(FrontEndRequest call) throws InterruptedException {
    Answer answer = ask(call, calls);
    // If an earlier try may have had an effect, a refusal does not prove that it had none.
    return answer.mayHaveHappened && !answer.outcome.isDone()
        ? answer.outcome.as(Kind.UNKNOWN)
        : answer.outcome;
  }

  Answer ask(FrontEndRequest call, FrontEndCalls by) throws InterruptedException {
    long began = System.nanoTime();
    boolean mayHaveHappened = false;
    for (int tries = 1; ; tries++) {
      AttemptOutcome outcome = by.send(frontEnds.get(preferred), call);
      long nanos = System.nanoTime() - began;
      Answer answer = new Answer(outcome, tries - 1, nanos / 1_000_000, mayHaveHappened);
      if (outcome.isKnown()) {
        times.answered(began, began + nanos);
        return answer;
      }
      times.tryFailed(outcome.code());
      mayHaveHappened |= outcome.kind() == Kind.UNKNOWN;
      if (nanos > patience.toNanos()) {
        times.unanswered();
        return answer;
      }
      goToNext();
      if (tries % frontEnds.size() == 0) {
        TimeUnit.MILLISECONDS.sleep(by.backOffMillis(nanos));
      }
    }
  }
}

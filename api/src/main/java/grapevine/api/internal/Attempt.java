package grapevine.api.internal;

import java.time.Duration;

/** The result of sending a call to one front end once. */
sealed interface Attempt {
  /** Any attempt that was not answered. */
  sealed interface Failed extends Attempt {
    Problem problem();
  }

  /** A 2xx answer. */
  record Answered(Answer answer) implements Attempt {}

  /** The call was refused for good; another front end would refuse it too, so none is asked. */
  record Refused(Problem problem) implements Failed {}

  /** The call certainly changed nothing; another front end may answer it. */
  record NotTaken(Problem problem, Duration retryAfter) implements Failed {}

  /** The connection was lost during a write, which may or may not have been carried out. */
  record Lost(Problem problem) implements Failed {}
}
